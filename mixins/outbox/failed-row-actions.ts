/**
 * Defines the actions `{service}.failedRows.list`, `.retry` and `.discard`, with which operators handle outbox rows
 * that can't be published.
 */
import {
  type ActionCall,
  type Actions,
  checkedAction,
  requireOperator,
} from "../base/contracts/schema/checked-action.ts";
import {
  DiscardFailedParams,
  ListFailedParams,
  RetryFailedParams,
} from "./action-schemas.ts";
import { applyDecision, listFailedRows, type RowDecision } from "./failed-rows.ts";

export const failedRowActions: Actions = {
  "failedRows.list": checkedAction(
    ListFailedParams,
    async ({ self, service, params }) => ({
      items: await listFailedRows(
        self.broker.backbone.database(service),
        service,
        params,
      ),
    }),
  ),
  "failedRows.retry": checkedAction(RetryFailedParams, (actionCall) =>
    handleDecision(actionCall, "retried"),
  ),
  "failedRows.discard": checkedAction(DiscardFailedParams, (actionCall) =>
    handleDecision(actionCall, "discarded"),
  ),
};

async function handleDecision(
  { self, service, ctx, params }: ActionCall<{ id: string; reason?: string }>,
  step: RowDecision["step"],
) {
  const { id, reason = null } = params;
  const actorId = requireOperator(ctx, "Steps on failed rows require an actor.");
  const { client, clock, database } = self.broker.backbone;
  const decision = { id, step, reason, actorId, now: clock() };
  const row = await applyDecision(client, database(service), service, decision);
  self.logger.info(`${actorId}: ${step} of the failed row ${id} (${row.eventType}).`);
  return row;
}
