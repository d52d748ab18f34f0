/** Files of posts, comments and messages: upload, link, download, delete. */

import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { MalformedUploadError, NotFoundError, newId } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { FileLinkError } from "#shared/files/errors";
import { dropFile, storeFile } from "#shared/files/file";
import { fileSecret, linksOf, readFileToken } from "#shared/files/links";
import { serveFile } from "#shared/files/serve";
import { readAll } from "#shared/files/stream";
import { hasRoom } from "#shared/mongo/limits";
import { TooManyFilesError } from "../../errors.ts";
import { type ContentDoc, mayRead } from "../../model.ts";
import { caseKey } from "../../moderation/moderation.ts";
import { cases, files, messages, viewerOf } from "../../repository.ts";
import { findComment, findMessage, findPost } from "../../texts/access.ts";
import type { Viewer } from "../../texts/audience.ts";
import {
  contentIdOf,
  detachFile,
  deleteFile as drop,
  dropUnused,
  type FileDoc,
  LINKS,
} from "../files.ts";

/** Maximum number of unused files per person. */
const MOST_UNUSED = 50;

export const createFile = implement("community.createFile", async (context) => {
  const { params, actor, store, now, upload } = context;
  if (!upload || !params.sha256) throw new MalformedUploadError();
  const ownerId = actor.userId;
  const links = linksOf(LINKS, await fileSecret(store.db), now);
  const _id = newId();
  try {
    const facts = await storeFile(store.db, _id, params.name, await readAll(upload));
    const doc: FileDoc = { _id, ownerId, ...facts, subject: null, createdAt: now };
    return await store.inTransaction(async (tx) => {
      const all = files(tx);
      const limit = {
        collection: files,
        per: { ownerId },
        where: { subject: null },
        most: MOST_UNUSED,
      };
      if (!(await hasRoom(tx, limit))) throw new TooManyFilesError(MOST_UNUSED);
      await all.insertOne(doc);
      await tx.schedule(dropUnused(_id, now));
      const { name, type, bytes } = facts;
      return {
        id: _id,
        name,
        type,
        bytes,
        createdAt: now.toISOString(),
        ...links(_id, facts),
      };
    });
  } catch (error) {
    await dropFile(store.db, _id);
    throw error;
  }
});

/**
 * A message is private until it has a case, which shows it to the building's moderators. Until they decide, they also see
 * what the sender has deleted. @throws NotFoundError
 */
async function findMessageOfFile(
  db: Db,
  id: string,
  fileId: string,
  actor: Actor,
): Promise<ContentDoc> {
  const own = await cases(db).find({ contentId: id }).toArray();
  const isModerator = own.some(({ buildingId }) => isManagerOf(actor, buildingId));
  const moderated = isModerator ? await messages(db).findOne({ _id: id }) : null;
  if (moderated && own.some(({ status }) => status === "pending")) return moderated;
  const message = moderated ?? (await findMessage(db, id, actor));
  if (mayRead(message, actor) && message.files?.some((one) => one.id === fileId))
    return message;
  throw new NotFoundError("The file");
}

/**
 * A file is visible to everybody who may read the text it belongs to, and before that to its owner. @throws
 * NotFoundError
 */
async function contentOf(
  db: Db,
  { _id, subject, ownerId }: FileDoc,
  viewer: Viewer,
): Promise<ContentDoc | null> {
  const { actor } = viewer;
  if (!subject) {
    if (ownerId !== actor.userId) throw new NotFoundError("The file");
    return null;
  }
  const { type, id } = subject;
  if (type === "message") return findMessageOfFile(db, id, _id, actor);
  const found =
    type === "post"
      ? await findPost(db, id, viewer)
      : (await findComment(db, id, viewer)).comment;
  if (!mayRead(found, actor)) throw new NotFoundError("The file");
  return found;
}

export const linkFiles = implement(
  "community.linkFiles",
  async ({ params: { ids }, actor, call, store: { db }, now }) => {
    const viewer = await viewerOf(db, actor, call);
    const links = linksOf(LINKS, await fileSecret(db), now);
    const found = await files(db)
      .find({ _id: { $in: ids } })
      .toArray();
    const seen = await Promise.all(
      found.map((file) =>
        contentOf(db, file, viewer).then(
          () => [{ id: file._id, ...links(file._id, file) }],
          (error: unknown) =>
            error instanceof NotFoundError ? [] : Promise.reject(error),
        ),
      ),
    );
    return { items: seen.flat() };
  },
);

export const deleteFile = implement(
  "community.deleteFile",
  async ({ params: { id }, actor, call, store }) => {
    const file = await files(store.db).findOne({ _id: id });
    if (!file) throw new NotFoundError("The file");
    const content = await contentOf(
      store.db,
      file,
      await viewerOf(store.db, actor, call),
    );
    if (!mayDelete(actor, file, content)) throw new NotFoundError("The file");
    await store.inTransaction(async (tx) => {
      const current = await files(tx).findOne({ _id: id });
      if (current && !(await keepForModerators(tx, current))) await drop(tx, current);
    });
    return {};
  },
);

/** @returns whether the file belongs to a message with an open case, which loses it all the same */
async function keepForModerators(tx: Tx<"community">, file: FileDoc): Promise<boolean> {
  if (file.subject?.type !== "message") return false;
  const open = caseKey({ contentType: "message", contentId: file.subject.id });
  const kept = await cases(tx).findOneAndUpdate(
    { open },
    { $addToSet: { keptFileIds: file._id } },
  );
  if (kept) await detachFile(tx, file);
  return kept !== null;
}

const mayDelete = (
  actor: Actor,
  { ownerId, subject }: FileDoc,
  content: ContentDoc | null,
): boolean =>
  ownerId === actor.userId ||
  (content !== null &&
    subject?.type !== "message" &&
    isManagerOf(actor, content.buildingId));

export const openFile = implement("community.openFile", async (context) => {
  const { params, store, now } = context;
  const { id, small } = readFileToken(await fileSecret(store.db), params.token, now);
  const file = await files(store.db).findOne({ _id: id });
  if (!file) throw new FileLinkError();
  return serveFile(context, contentIdOf(file), file, { small, shared: true });
});
