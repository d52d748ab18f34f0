import { hasOutbox } from "#backbone/contracts";
import { gatherFrom } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import type { RetentionReport } from "#shared/operations/retention";

export const retention = implement(
  "ops.retention",
  async ({ params, registry, call }) => {
    const storingContracts = registry.contracts.filter(
      (contract) => contract.processing ?? hasOutbox(contract),
    );
    const { answers: responses, unavailable } = await gatherFrom(
      storingContracts.map(({ service }) => service),
      (service) => callInternal<RetentionReport[]>(call, `${service}.retained`, params),
    );
    return { items: responses.flat(), unavailable };
  },
);
