/** The actions `{service}.failedRows.<verb>`, for outbox rows that can't be published. */
import {
  type ActionCall,
  type Actions,
  checkedAction,
  requireOperator,
} from "../contracts/schema/checked-action.ts";
import {
  DiscardFailedParams,
  ListFailedParams,
  OneFailedParams,
} from "./action-schemas.ts";
import { listFailed, type RowStep, takeStep } from "./failed-rows.ts";

export const failedRowActions: Actions = {
  "failedRows.list": checkedAction(
    ListFailedParams,
    async ({ self, service, params }) => ({
      items: await listFailed(self.broker.backbone.database(service), service, params),
    }),
  ),
  "failedRows.retry": checkedAction(OneFailedParams, (called) =>
    stepOf(called, "retried"),
  ),
  "failedRows.discard": checkedAction(DiscardFailedParams, (called) =>
    stepOf(called, "discarded"),
  ),
};

async function stepOf(
  { self, service, ctx, params }: ActionCall<{ id: string; reason?: string }>,
  step: RowStep["step"],
) {
  const { id, reason = null } = params;
  const actorId = requireOperator(ctx, "Steps on failed rows require an actor.");
  const { client, clock, database } = self.broker.backbone;
  const taken = { id, step, reason, actorId, now: clock() };
  const row = await takeStep(client, database(service), service, taken);
  self.logger.info(`${actorId}: ${step} of the failed row ${id} (${row.eventType}).`);
  return row;
}
