import { hasOutbox } from "#backbone/contracts";
import { gatherFrom } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import type { RetentionReport } from "#shared/operations/retention";

export const retention = implement(
  "ops.retention",
  async ({ params, registry, call }) => {
    const keeping = registry.contracts.filter((one) => one.processing ?? hasOutbox(one));
    const { answers, unavailable } = await gatherFrom(
      keeping.map(({ service }) => service),
      (service) => callInternal<RetentionReport[]>(call, `${service}.retained`, params),
    );
    return { items: answers.flat(), unavailable };
  },
);
