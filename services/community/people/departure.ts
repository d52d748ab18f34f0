/** Updates the community's data when a person leaves a building or deletes their account. */
import type { Tx } from "#backbone";
import { deleteStoredFile } from "../files/files.ts";
import { removeParticipant } from "../messages/conversations.ts";
import type { ContentDoc } from "../model.ts";
import { closeCase } from "../moderation/case-changes.ts";
import {
  blocks,
  CONTENT_COLLECTIONS,
  cases,
  conversations,
  files,
  flags,
  loadContent,
  messages,
  readReceipts,
  revisions,
  silences,
  writingLogs,
} from "../repository.ts";

type CommunityTx = Tx<"community">;

/** Marks the person as having left their conversations in one building, or in all buildings if the filter is empty. */
export async function leaveConversations(
  tx: CommunityTx,
  userId: string,
  buildingFilter: { buildingId?: string },
  isAccountDeleted: boolean,
): Promise<void> {
  const ownConversations = await conversations(tx)
    .find({ ...buildingFilter, "participants.userId": userId })
    .toArray();
  for (const conversation of ownConversations) {
    const { _id, ...fields } = removeParticipant(conversation, userId, tx.now, {
      forget: isAccountDeleted,
    });
    await conversations(tx).updateOne({ _id }, { $set: fields, $unset: { pair: "" } });
  }
}

/**
 * Deletes the files of a deleted account. A file that is still attached to a visible or hidden text is kept, but its
 * `ownerId` is cleared. Files that were kept only as evidence for moderators are deleted.
 */
async function eraseFiles(tx: CommunityTx, userId: string): Promise<void> {
  for (const file of await files(tx).find({ ownerId: userId }).toArray()) {
    const content =
      file.subject && (await loadContent(tx, file.subject.type, file.subject.id));
    const isStillAttached =
      content?.status !== "removed" && content?.files?.some(({ id }) => id === file._id);
    if (!isStillAttached) await deleteStoredFile(tx, file);
  }
  await files(tx).updateMany({ ownerId: userId }, { $set: { ownerId: null } });
}

/**
 * Closes the pending moderation cases about messages that the user has deleted. The text of such a message is erased
 * with the account, so the moderators have nothing left to judge.
 */
async function closeCasesOfDeletedMessages(
  tx: CommunityTx,
  userId: string,
): Promise<void> {
  const deletedMessages = await messages(tx)
    .find({ authorId: userId, status: "removed" })
    .toArray();
  const ids = deletedMessages.map(({ _id }) => _id);
  const decider = { actorId: userId, note: "Removed by its author." };
  const pendingFilter = { contentId: { $in: ids }, status: "pending" as const };
  for (const pendingCase of await cases(tx).find(pendingFilter).toArray())
    await closeCase(tx, pendingCase, decider, "lapsed");
}

/**
 * Erases the personal data of a deleted account. The person's posts, comments and messages stay, and show "Former
 * resident" as their author. Texts that had been removed are blanked.
 */
export async function erasePerson(tx: CommunityTx, userId: string): Promise<void> {
  await leaveConversations(tx, userId, {}, true);
  const byAuthor = { authorId: userId };
  await eraseFiles(tx, userId);
  await closeCasesOfDeletedMessages(tx, userId);
  for (const collectionName of Object.values(CONTENT_COLLECTIONS)) {
    const collection = tx.collection<ContentDoc & { title?: string }>(collectionName);
    await collection.updateMany(
      { ...byAuthor, status: "removed" },
      {
        $set: {
          body: "",
          ...(collectionName === CONTENT_COLLECTIONS.post && { title: "" }),
        },
      },
    );
    await collection.updateMany(byAuthor, {
      $set: { authorId: null },
      $inc: { version: 1 },
    });
    if (collectionName !== CONTENT_COLLECTIONS.message)
      await collection.updateMany(
        { mentions: userId },
        { $pull: { mentions: userId }, $inc: { version: 1 } },
      );
  }
  await messages(tx).updateMany(
    { recipientIds: userId },
    { $pull: { recipientIds: userId } },
  );
  await revisions(tx).deleteMany(byAuthor);
  await readReceipts(tx).deleteMany({ userId });
  await writingLogs(tx).deleteOne({ _id: userId });
  await silences(tx).deleteMany({ userId });
  await silences(tx).updateMany({ byId: userId }, { $set: { byId: null } });
  await flags(tx).updateMany(
    { reporterId: userId },
    { $set: { reporterId: null, note: null }, $unset: { open: "" } },
  );
  await cases(tx).updateMany({ decidedBy: userId }, { $set: { decidedBy: null } });
  await cases(tx).updateMany(byAuthor, { $unset: { authorId: "", noteForAuthor: "" } });
  await blocks(tx).deleteMany({ $or: [{ blockerId: userId }, { blockedId: userId }] });
}
