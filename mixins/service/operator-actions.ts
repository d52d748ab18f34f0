/** Defines the actions with which operators inspect a service's outbox, and publish its events again. */
import Type from "typebox";
import {
  type ActionCall,
  type Actions,
  checkedAction,
  requireOperator,
} from "../base/contracts/schema/checked-action.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import {
  type OutboxState,
  type Republished,
  RepublishParams,
  type RepublishRequest,
} from "../outbox/action-schemas.ts";
import { failedRowActions } from "../outbox/failed-row-actions.ts";
import { OPEN_FAILURE_FILTER } from "../outbox/failed-rows.ts";
import { RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import { checkInterval, republish } from "../outbox/republish.ts";
import { OUTBOX, type OutboxRow, UNROUTABLE_ROWS } from "../outbox/row.ts";
import { countPendingRows, findOldestPendingTime } from "../outbox/waiting-rows.ts";
import { traceActions } from "./trace-actions.ts";

export const outboxActions: Actions = {
  ...failedRowActions,
  ...traceActions,
  outboxState: checkedAction(Type.Object({}), readOutboxState),
  republishOutbox: checkedAction(RepublishParams, republishOutbox),
};

async function republishOutbox(
  actionCall: ActionCall<RepublishRequest>,
): Promise<Republished> {
  const { self, service, params, ctx } = actionCall;
  const operatorId = requireOperator(
    ctx,
    "Republishing requires an actor, who is recorded.",
  );
  const { backbone } = self.broker;
  const now = backbone.clock();
  checkInterval(params, now, backbone.settings.retention.inboxDays);
  const result = {
    service,
    ...(await republish(backbone.database(service), params, operatorId, now)),
  };
  const { from, to, eventType = "any event" } = params;
  if (result.republished > 0)
    self.logger.info(
      `${operatorId} sends again ${result.republished} of ${result.found} rows (${eventType}, ${from} to ${to}).`,
    );
  return result;
}

async function readOutboxState({
  self,
  service,
}: ActionCall<unknown>): Promise<OutboxState> {
  const db = self.broker.backbone.database(service);
  const outbox = libraryCollection<OutboxRow>(db, OUTBOX);
  const [pending, unroutable, failed, oldestPendingAt, latestReceipt] = await Promise.all(
    [
      countPendingRows(db),
      outbox.countDocuments(UNROUTABLE_ROWS),
      outbox.countDocuments(OPEN_FAILURE_FILTER),
      findOldestPendingTime(db),
      libraryCollection<Receipt>(db, RECEIPTS).findOne(
        {},
        { sort: { at: -1 }, projection: { at: 1 } },
      ),
    ],
  );
  return {
    service,
    database: db.databaseName,
    pending,
    unroutable,
    failed,
    oldestPendingAt,
    lastPublishedAt: latestReceipt?.at ?? null,
  };
}
