import { gatherFrom } from "#backbone/operations";
import { implement } from "#shared/domain/implement";
import { findBulk } from "../bulk/repository.ts";
import { sumOf } from "../bulk/tally.ts";
import { bulkView } from "../bulk/views.ts";
import { ask } from "../owners.ts";

/** Includes the results of replays, which the owning services know. */
export const showBulk = implement(
  "ops.showBulk",
  async ({ params: { id }, store, ...asking }) => {
    const operation = await findBulk(store.db, id);
    const view = bulkView(operation);
    if (operation.dryRun) return { ...view, became: null };
    const services = operation.shares.map(({ service }) => service);
    const { answers, unavailable } = await gatherFrom(services, (service) =>
      ask(asking, service, "tally", { operationId: id }),
    );
    const became = sumOf(answers);
    return {
      ...view,
      became,
      unavailable: [...new Set([...view.unavailable, ...unavailable])],
    };
  },
);
