import type { Tx } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { MessageEmptyError } from "../../errors.ts";
import { publishMessage } from "../../events.ts";
import { attachFiles } from "../../files/files.ts";
import { type MessageDoc, newMessage } from "../../model.ts";
import {
  conversations,
  findBlockedIds,
  loadPeopleById,
  messages,
} from "../../repository.ts";
import { findConversation } from "../../texts/access.ts";
import { viewMessage } from "../../views.ts";
import {
  enforceWritingLimits,
  runSeriallyPerAuthor,
} from "../../writing-limits/enforce-limits.ts";
import { selectRecipients, withLeftFlags, withMessage } from "../conversations.ts";

export const sendMessage = implement(
  "community.sendMessage",
  async ({ params, actor, store, deps }) => {
    const { id, body = "", fileIds } = params;
    if (!body && !fileIds) throw new MessageEmptyError();
    const { userId } = actor;
    const { participants } = await findConversation(store.db, id, actor);
    const participantIds = participants.flatMap(
      (participant) => participant.userId ?? [],
    );
    const [people, blockedIds] = await Promise.all([
      loadPeopleById(store.db, [userId, ...participantIds]),
      findBlockedIds(store.db, userId, participantIds),
    ]);
    const storeMessage = async (tx: Tx<"community">) => {
      const conversation = await conversations(tx).findOne({ _id: id });
      if (!conversation) throw new NotFoundError("The conversation");
      await enforceWritingLimits(tx, { actor, ...deps }, conversation.buildingId, {
        type: "message",
        text: body,
      });
      const recipientIds = selectRecipients(
        withLeftFlags(conversation, people),
        userId,
        blockedIds,
      );
      const draft = newMessage(
        newId(),
        conversation,
        { body, recipientIds },
        actor,
        tx.now,
      );
      const subject = { type: "message", id: draft._id } as const;
      const attachedFiles = await attachFiles(
        tx,
        { ids: fileIds, ownerId: userId },
        subject,
      );
      const message: MessageDoc = {
        ...draft,
        ...(attachedFiles.length > 0 && { files: attachedFiles }),
      };
      messages(tx).later.insertOne(message);
      await overwrite(
        tx,
        conversations,
        withMessage(conversation, message._id, recipientIds, tx.now),
      );
      publishMessage(tx, message, userId);
      return viewMessage(message, people, true);
    };
    // Every message updates the conversation's document, so concurrent messages would cause write conflicts. The option
    // `group` makes this node run the transactions for the same conversation one after the other.
    return runSeriallyPerAuthor(actor, () =>
      store.inTransaction(storeMessage, { group: id }),
    );
  },
);
