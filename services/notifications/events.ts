import type { Tx } from "#backbone";
import type { NotificationDoc } from "./model.ts";

const toPayload = ({
  _id,
  userId,
  channel,
  template,
  causeEventId,
}: NotificationDoc) => ({
  notificationId: _id,
  userId,
  channel,
  template,
  causeEventId,
});

export function publishSent(tx: Tx<"notifications">, doc: NotificationDoc): void {
  tx.publish("notification.sent", toPayload(doc), { aggregateId: doc._id });
}

export function publishFailed(
  tx: Tx<"notifications">,
  doc: NotificationDoc,
  reason: string,
): void {
  tx.publish(
    "notification.failed",
    { ...toPayload(doc), reason },
    { aggregateId: doc._id },
  );
}
