/**
 * A sender that stores messages in MongoDB instead of sending them, for development and trials. `GET /ops/deliveries`
 * lists the stored messages to administrators, so the text of a private message is not stored.
 */
import DataLoader from "dataloader";
import type { Db } from "mongodb";
import { newId } from "#backbone/basics";
import { isAllDuplicateKeys } from "#backbone/support";
import { deliveries } from "../repository.ts";
import type { Message, Sender } from "./channel.ts";
import type { ExternalChannel } from "./schemas.ts";

export function embeddedSender(db: Db, channel: ExternalChannel): Sender {
  const toDeliveryDoc = (message: Message) => {
    const {
      notificationId,
      userId,
      namedId,
      address,
      subject,
      text,
      unsubscribeUrl,
      house: brand,
    } = message;
    const { to } = address;
    const messageFields = {
      userId,
      namedId,
      channel,
      subject,
      text: message.data.template === "message_sent" ? "" : text,
      unsubscribeUrl,
      senderName: brand?.senderName ?? null,
    };
    return { _id: newId(), notificationId, to, ...messageFields, at: new Date() };
  };
  // Combines all messages of one event-loop turn into a single insert. Duplicate-key errors are ignored, because they
  // mean that an earlier attempt has already stored the message.
  const batchWriter = new DataLoader<Message, void>(
    async (messages) => {
      await deliveries(db)
        .insertMany(messages.map(toDeliveryDoc), { ordered: false })
        .catch((error: unknown) =>
          isAllDuplicateKeys(error) ? undefined : Promise.reject(error),
        );
      return messages.map(() => undefined);
    },
    { cache: false },
  );
  return { channel, perSecond: null, send: (message) => batchWriter.load(message) };
}
