import type { JobsOfKind } from "#backbone/operations";
import { gatherFrom } from "#backbone/operations";
import { askInside } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { publishersIn } from "../owners.ts";

const iso = (date: Date | string | null | undefined): string | null =>
  date ? new Date(date).toISOString() : null;

export const jobs = implement("ops.jobs", async ({ registry, call }) => {
  const { answers, unavailable } = await gatherFrom(
    publishersIn(registry),
    async (service) =>
      (await askInside<JobsOfKind[]>(call, `${service}.jobsState`, {})).map(
        ({ nextAt, lastError, ...counts }) => ({
          service,
          ...counts,
          nextAt: iso(nextAt),
          lastError: lastError && { ...lastError, at: iso(lastError.at) ?? "" },
        }),
      ),
  );
  return { items: answers.flat(), unavailable };
});
