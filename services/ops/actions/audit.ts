import { auditPageOf, consumerOf, DEFAULT_LIMIT } from "#backbone/operations";
import { implement } from "#shared/domain/implement";
import { ask, gather } from "../owners.ts";

export const audit = implement("ops.audit", async ({ params, ...asking }) => {
  const only =
    params.consumer ??
    (params.deadLetterId === undefined ? undefined : consumerOf(params.deadLetterId));
  const { answers, unavailable } = await gather(asking, only, (service) =>
    ask(asking, service, "audit", params),
  );
  const sorted = answers
    .flatMap((answer) => answer.items)
    .sort((a, b) => (a.id < b.id ? 1 : -1));
  const more = answers.some((answer) => answer.nextCursor !== null);
  return {
    ...auditPageOf(sorted, params.limit ?? DEFAULT_LIMIT, more),
    unavailable,
  };
});
