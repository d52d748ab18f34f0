import { NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";

export const startCheckup = implement(
  "ops.startCheckup",
  async ({ params: { greet }, deps, store }) => {
    if (deps.isProduction) throw new NotFoundError("The route");
    const checkupId = newId();
    return store.inTransaction(async (tx) => {
      const aggregate = { aggregateId: checkupId, aggregateVersion: 1 };
      return { eventId: tx.publish("checkup.started", { checkupId, greet }, aggregate) };
    });
  },
);
