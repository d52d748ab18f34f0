/** Files of posts, comments and messages: upload, link, download, delete. */

import type { Db } from "mongodb";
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
import { cases, files, messages, viewerOf } from "../../repository.ts";
import { findComment, findMessage, findPost } from "../../texts/access.ts";
import type { Viewer } from "../../texts/audience.ts";
import {
  contentIdOf,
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

/** A message is private until it has a case, which shows it to the building's moderators. */
async function findModerated(
  db: Db,
  id: string,
  actor: Actor,
): Promise<ContentDoc | null> {
  const found = await cases(db).findOne({ contentId: id });
  return found && isManagerOf(actor, found.buildingId)
    ? messages(db).findOne({ _id: id })
    : null;
}

/**
 * A file is visible to everybody who may read the text it belongs to, and before that to its owner. @throws
 * NotFoundError
 */
async function contentOf(
  db: Db,
  { subject, ownerId }: FileDoc,
  viewer: Viewer,
): Promise<ContentDoc | null> {
  const { actor } = viewer;
  if (!subject) {
    if (ownerId !== actor.userId) throw new NotFoundError("The file");
    return null;
  }
  const { type, id } = subject;
  const found =
    type === "post"
      ? await findPost(db, id, viewer)
      : type === "comment"
        ? (await findComment(db, id, viewer)).comment
        : ((await findModerated(db, id, actor)) ?? (await findMessage(db, id, actor)));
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
      if (current) await drop(tx, current);
    });
    return {};
  },
);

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
