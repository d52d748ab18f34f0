/** Handles people who leave a building or delete their account. */
import type { Tx } from "#backbone";
import { deleteFile, type FileDoc } from "../files/files.ts";
import {
  type BlockDoc,
  type ConversationDoc,
  withoutPerson,
} from "../messages/conversations.ts";
import type { ContentDoc, MessageDoc, RevisionDoc } from "../model.ts";
import type { CaseDoc, FlagDoc } from "../moderation/moderation.ts";
import {
  BLOCKS,
  CASES,
  CONTENT,
  CONVERSATIONS,
  FILES,
  FLAGS,
  loadContent,
  READS,
  REVISIONS,
  type ReadDoc,
  SILENCES,
  VOICES,
} from "../repository.ts";
import type { SilenceDoc, VoiceDoc } from "../writing-limits/voice.ts";

type CommunityTx = Tx<"community">;

/** Removes the person from the conversations of a building, or of all buildings. */
async function leave(
  tx: CommunityTx,
  userId: string,
  where: { buildingId?: string },
  forget: boolean,
): Promise<void> {
  const conversations = tx.collection<ConversationDoc>(CONVERSATIONS);
  const found = await conversations
    .find({ ...where, "participants.userId": userId })
    .toArray();
  for (const old of found) {
    const { _id, ...fields } = withoutPerson(old, userId, tx.now, { forget });
    await conversations.updateOne({ _id }, { $set: fields, $unset: { pair: "" } });
  }
}

export const leaveBuilding = (
  tx: CommunityTx,
  userId: string,
  buildingId: string,
): Promise<void> => leave(tx, userId, { buildingId }, false);

/** Keeps files of visible texts. Deletes unused files and those of removed texts. */
async function forgetFiles(tx: CommunityTx, userId: string): Promise<void> {
  const files = tx.collection<FileDoc>(FILES);
  for (const file of await files.find({ ownerId: userId }).toArray()) {
    const shown =
      file.subject && (await loadContent(tx, file.subject.type, file.subject.id));
    if (!shown || shown.status === "removed") await deleteFile(tx, file);
  }
  await files.updateMany({ ownerId: userId }, { $set: { ownerId: null } });
}

/** Texts remain under "former resident". Removed texts and personal data are deleted. */
export async function forget(tx: CommunityTx, userId: string): Promise<void> {
  await leave(tx, userId, {}, true);
  const written = { authorId: userId };
  await forgetFiles(tx, userId);
  for (const name of Object.values(CONTENT)) {
    const collection = tx.collection<ContentDoc & { title?: string }>(name);
    await collection.updateMany(
      { ...written, status: "removed" },
      { $set: { body: "", ...(name === CONTENT.post && { title: "" }) } },
    );
    await collection.updateMany(written, {
      $set: { authorId: null },
      $inc: { version: 1 },
    });
    if (name !== CONTENT.message)
      await collection.updateMany(
        { mentions: userId },
        { $pull: { mentions: userId }, $inc: { version: 1 } },
      );
  }
  await tx
    .collection<MessageDoc>(CONTENT.message)
    .updateMany({ recipientIds: userId }, { $pull: { recipientIds: userId } });
  await tx.collection<RevisionDoc>(REVISIONS).deleteMany(written);
  await tx.collection<ReadDoc>(READS).deleteMany({ userId });
  await tx.collection<VoiceDoc>(VOICES).deleteOne({ _id: userId });
  const silences = tx.collection<SilenceDoc>(SILENCES);
  await silences.deleteMany({ userId });
  await silences.updateMany({ byId: userId }, { $set: { byId: null } });
  await tx
    .collection<FlagDoc>(FLAGS)
    .updateMany(
      { reporterId: userId },
      { $set: { reporterId: null }, $unset: { open: "" } },
    );
  await tx
    .collection<CaseDoc>(CASES)
    .updateMany({ decidedBy: userId }, { $set: { decidedBy: null } });
  await tx
    .collection<BlockDoc>(BLOCKS)
    .deleteMany({ $or: [{ blockerId: userId }, { blockedId: userId }] });
}
