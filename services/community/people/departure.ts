/** Handles people who leave a building or delete their account. */
import type { Tx } from "#backbone";
import { deleteFile } from "../files/files.ts";
import { withoutPerson } from "../messages/conversations.ts";
import type { ContentDoc } from "../model.ts";
import { closeCase } from "../moderation/steps.ts";
import {
  blocks,
  CONTENT,
  cases,
  conversations,
  files,
  flags,
  loadContent,
  messages,
  reads,
  revisions,
  silences,
  voices,
} from "../repository.ts";

type CommunityTx = Tx<"community">;

/** Removes the person from the conversations of a building, or of all buildings. */
async function leave(
  tx: CommunityTx,
  userId: string,
  where: { buildingId?: string },
  forget: boolean,
): Promise<void> {
  const found = await conversations(tx)
    .find({ ...where, "participants.userId": userId })
    .toArray();
  for (const old of found) {
    const { _id, ...fields } = withoutPerson(old, userId, tx.now, { forget });
    await conversations(tx).updateOne({ _id }, { $set: fields, $unset: { pair: "" } });
  }
}

export const leaveBuilding = (
  tx: CommunityTx,
  userId: string,
  buildingId: string,
): Promise<void> => leave(tx, userId, { buildingId }, false);

/** Keeps files of visible texts. Deletes unused files, those of removed texts, and those kept for moderators. */
async function forgetFiles(tx: CommunityTx, userId: string): Promise<void> {
  for (const file of await files(tx).find({ ownerId: userId }).toArray()) {
    const shown =
      file.subject && (await loadContent(tx, file.subject.type, file.subject.id));
    const isShown =
      shown?.status !== "removed" && shown?.files?.some(({ id }) => id === file._id);
    if (!isShown) await deleteFile(tx, file);
  }
  await files(tx).updateMany({ ownerId: userId }, { $set: { ownerId: null } });
}

/** A deleted message that was kept for moderators is erased too, which leaves nothing to decide. */
async function closeKeptCases(tx: CommunityTx, userId: string): Promise<void> {
  const deleted = await messages(tx)
    .find({ authorId: userId, status: "removed" })
    .toArray();
  const ids = deleted.map(({ _id }) => _id);
  const by = { actorId: userId, note: "Removed by its author." };
  const pending = { contentId: { $in: ids }, status: "pending" as const };
  for (const kept of await cases(tx).find(pending).toArray())
    await closeCase(tx, kept, by, "lapsed");
}

/** Texts remain under "former resident". Removed texts and personal data are deleted. */
export async function forget(tx: CommunityTx, userId: string): Promise<void> {
  await leave(tx, userId, {}, true);
  const written = { authorId: userId };
  await forgetFiles(tx, userId);
  await closeKeptCases(tx, userId);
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
  await messages(tx).updateMany(
    { recipientIds: userId },
    { $pull: { recipientIds: userId } },
  );
  await revisions(tx).deleteMany(written);
  await reads(tx).deleteMany({ userId });
  await voices(tx).deleteOne({ _id: userId });
  await silences(tx).deleteMany({ userId });
  await silences(tx).updateMany({ byId: userId }, { $set: { byId: null } });
  await flags(tx).updateMany(
    { reporterId: userId },
    { $set: { reporterId: null }, $unset: { open: "" } },
  );
  await cases(tx).updateMany({ decidedBy: userId }, { $set: { decidedBy: null } });
  await blocks(tx).deleteMany({ $or: [{ blockerId: userId }, { blockedId: userId }] });
}
