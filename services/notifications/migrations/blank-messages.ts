import { type Migration, upgradeDocuments } from "#backbone/support";
import { deliveries, notifications } from "../repository.ts";

/** The titles that releases up to 1.9.0 have given to the notifications of private messages. */
const MESSAGE_TITLE = /Message from |Nachricht von |Повідомлення: /;

/**
 * A migration that removes the texts of private messages from stored deliveries. It finds them by their title, because
 * a delivery has no template, and its notification may have been deleted.
 */
export const blankMessages: Migration = (db, logger) =>
  upgradeDocuments(
    deliveries(db).find({ subject: MESSAGE_TITLE, text: { $ne: "" } }),
    async (batch) => {
      const otherIds = await notifications(db).distinct("_id", {
        _id: { $in: batch.map(({ notificationId }) => notificationId) },
        template: { $ne: "message_sent" },
      });
      await deliveries(db).updateMany(
        { _id: { $in: batch.map(({ _id }) => _id) }, notificationId: { $nin: otherIds } },
        { $set: { text: "" } },
      );
    },
    logger,
  );
