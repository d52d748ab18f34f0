/** Stores messages instead of sending them, for development and trials. GET /ops/deliveries shows them. */
import DataLoader from "dataloader";
import type { Db } from "mongodb";
import { newId } from "#backbone/basics";
import { isAllDuplicateKeys } from "#backbone/support";
import { deliveries } from "../repository.ts";
import type { Message, Sender } from "./channel.ts";
import type { OutsideChannel } from "./schemas.ts";

export function embeddedSender(db: Db, channel: OutsideChannel): Sender {
  const delivery = (message: Message) => {
    const {
      notificationId,
      userId,
      namedId,
      address,
      subject,
      text,
      unsubscribeUrl,
      house,
    } = message;
    const { to } = address;
    const about = {
      userId,
      namedId,
      channel,
      subject,
      text,
      unsubscribeUrl,
      senderName: house?.senderName ?? null,
    };
    return { _id: newId(), notificationId, to, ...about, at: new Date() };
  };
  // Combines all messages of one event-loop turn into a single write. Existing ones are skipped.
  const outbox = new DataLoader<Message, void>(
    async (messages) => {
      await deliveries(db)
        .insertMany(messages.map(delivery), { ordered: false })
        .catch((error: unknown) =>
          isAllDuplicateKeys(error) ? undefined : Promise.reject(error),
        );
      return messages.map(() => undefined);
    },
    { cache: false },
  );
  return { channel, perSecond: null, send: (message) => outbox.load(message) };
}
