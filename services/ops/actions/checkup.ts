import { NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";

export const startCheckup = implement(
  "ops.startCheckup",
  async ({ params: { greet }, deps, store }) => {
    if (deps.isProduction) throw new NotFoundError("The route");
    const checkupId = newId();
    const eventId = await store.inTransaction(async (tx) => {
      const aggregate = { aggregateId: checkupId, aggregateVersion: 1 };
      return tx.publish("checkup.started", { checkupId, greet }, aggregate);
    });
    return { eventId };
  },
);
