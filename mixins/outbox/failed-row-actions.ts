/** The actions `{service}.failedRows.<verb>`, for outbox rows that can't be published. */
import {
  type Actions,
  type Called,
  checkedAction,
  operatorOf,
} from "../contracts/schema/checked-action.ts";
import { listFailed, type RowStep, takeStep } from "./failed-rows.ts";
import { DiscardFailedParams, ListFailedParams, OneFailedParams } from "./questions.ts";

export const failedRowActions: Actions = {
  "failedRows.list": checkedAction(
    ListFailedParams,
    async ({ self, service, params }) => ({
      items: await listFailed(self.broker.backbone.database(service), service, params),
    }),
  ),
  "failedRows.retry": checkedAction(OneFailedParams, (called) =>
    stepOf(called, { id: called.params.id, step: "retried", reason: null }),
  ),
  "failedRows.discard": checkedAction(DiscardFailedParams, (called) =>
    stepOf(called, {
      id: called.params.id,
      step: "discarded",
      reason: called.params.reason,
    }),
  ),
};

async function stepOf(
  { self, service, ctx }: Called<unknown>,
  step: Pick<RowStep, "id" | "step" | "reason">,
) {
  const actorId = operatorOf(ctx, "Steps on failed rows require an actor.");
  const { client, clock, database } = self.broker.backbone;
  const taken = { ...step, actorId, now: clock() };
  const row = await takeStep(client, database(service), service, taken);
  self.logger.info(
    `${actorId}: ${step.step} of the failed row ${step.id} (${row.eventType}).`,
  );
  return row;
}
