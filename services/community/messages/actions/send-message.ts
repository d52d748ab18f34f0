import type { Tx } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { publishMessage } from "../../events.ts";
import { attachFiles } from "../../files/files.ts";
import { type MessageDoc, newMessage } from "../../model.ts";
import { blockedAmong, conversations, directoryOf, messages } from "../../repository.ts";
import { findConversation } from "../../texts/access.ts";
import { viewMessage } from "../../views.ts";
import { inVoice, raiseVoice } from "../../writing-limits/speak.ts";
import { recipientsOf, withMessage, withoutGone } from "../conversations.ts";

export const sendMessage = implement(
  "community.sendMessage",
  async ({ params, actor, store, deps }) => {
    const { id, body, fileIds } = params;
    const { userId } = actor;
    const { participants } = await findConversation(store.db, id, actor);
    const others = participants.flatMap((one) => one.userId ?? []);
    const [people, blocked] = await Promise.all([
      directoryOf(store.db, [userId, ...others]),
      blockedAmong(store.db, userId, others),
    ]);
    const work = async (tx: Tx<"community">) => {
      const old = await conversations(tx).findOne({ _id: id });
      if (!old) throw new NotFoundError("The conversation");
      await raiseVoice(tx, { actor, ...deps }, old.buildingId, {
        type: "message",
        text: body,
      });
      const recipientIds = recipientsOf(withoutGone(old, people), userId, blocked);
      const written = newMessage(newId(), old, { body, recipientIds }, actor, tx.now);
      const subject = { type: "message", id: written._id } as const;
      const attached = await attachFiles(tx, { ids: fileIds, ownerId: userId }, subject);
      const message: MessageDoc = {
        ...written,
        ...(attached.length > 0 && { files: attached }),
      };
      await messages(tx).insertOne(message);
      await overwrite(
        tx,
        conversations,
        withMessage(old, message._id, recipientIds, tx.now),
      );
      publishMessage(tx, message, userId);
      return viewMessage(message, people, true);
    };
    // All messages of a conversation update it.
    return inVoice(actor, () => store.inTransaction(work, { group: id }));
  },
);
