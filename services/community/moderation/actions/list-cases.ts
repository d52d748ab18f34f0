import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, buildingsOf, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { toAttachedFile } from "../../files/files.ts";
import type { ContentDoc, PostDoc } from "../../model.ts";
import { viewAuthor } from "../../people/people.ts";
import {
  CONTENT_COLLECTIONS,
  cases,
  files,
  flags,
  loadPeopleById,
} from "../../repository.ts";
import { type CaseDoc, type FlagDoc, viewCase } from "../moderation.ts";

export const listCases = implement(
  "community.listCases",
  async ({ params, actor, store: { db } }) => {
    const { buildingId, status, ...request } = params;
    const filter = {
      ...buildManagerFilter(actor, buildingId),
      ...(status !== undefined && { status }),
    };
    const page = await findPage(
      cases(db),
      filter,
      request,
      (moderationCase) => moderationCase,
    );
    const contents = await loadCaseContents(db, page.items);
    const people = await loadPeopleById(
      db,
      [...contents.values()].map(({ authorId }) => authorId),
    );
    const allKeptFileIds = page.items.flatMap(({ keptFileIds = [] }) => keptFileIds);
    const keptFiles = await files(db)
      .find({ _id: { $in: allKeptFileIds } })
      .toArray();
    const pendingCases = page.items.filter(
      (moderationCase) => moderationCase.status === "pending",
    );
    const openFlags = await flags(db)
      .find({
        contentId: { $in: pendingCases.map(({ contentId }) => contentId) },
        status: "open",
      })
      .toArray();
    const items = page.items.map((moderationCase) => {
      const doc = contents.get(moderationCase.contentId);
      const isPending = moderationCase.status === "pending";
      // Moderators may read a deleted private message only as evidence, so its text is left out once the case is
      // decided.
      const isErased =
        moderationCase.contentType === "message" &&
        doc?.status === "removed" &&
        !isPending;
      // The reporters' notes are not shown to a manager who wrote the reported text, because a note could reveal the
      // reporter.
      const showsNotes = isPending && doc?.authorId !== actor.userId;
      const author = viewAuthor(
        { authorId: doc?.authorId ?? null, buildingId: moderationCase.buildingId },
        people,
        actor.locale,
      );
      const { title = null } = (doc ?? {}) as Partial<PostDoc>;
      return {
        ...viewCase(moderationCase),
        ...(showsNotes && {
          reporterNotes: listNotes(openFlags, moderationCase.contentId),
        }),
        content: {
          ...author,
          title,
          body: doc?.body ?? "",
          files: [
            ...(doc?.files ?? []),
            ...keptFiles
              .filter(({ subject }) => subject?.id === moderationCase.contentId)
              .map(toAttachedFile),
          ],
          ...(isErased && { body: "", files: [] }),
          status: doc?.status ?? "removed",
        },
      };
    });
    return { items, nextCursor: page.nextCursor };
  },
);

/**
 * Returns the notes that reporters have written about a text, except those of reporters who have deleted their account.
 */
const listNotes = (openFlags: readonly FlagDoc[], contentId: string) =>
  openFlags.flatMap(({ reason, note, ...flag }) =>
    note && flag.reporterId && flag.contentId === contentId ? { reason, note } : [],
  );

/**
 * Builds a filter for the cases of the given building, or of all buildings that the caller manages.
 * @throws NotFoundError if the caller doesn't manage the given building
 */
function buildManagerFilter(
  actor: Actor,
  buildingId: string | undefined,
): { buildingId?: string | { $in: string[] } } {
  if (buildingId !== undefined) {
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    return { buildingId };
  }
  const buildingIds = buildingsOf(actor);
  return buildingIds === "all"
    ? {}
    : { buildingId: { $in: buildingIds.filter((id) => isManagerOf(actor, id)) } };
}

async function loadCaseContents(
  db: Db,
  moderationCases: readonly CaseDoc[],
): Promise<Map<string, ContentDoc>> {
  const docsByType = await Promise.all(
    Object.entries(CONTENT_COLLECTIONS).map(([contentType, collectionName]) => {
      const ids = moderationCases
        .filter((moderationCase) => moderationCase.contentType === contentType)
        .map(({ contentId }) => contentId);
      if (ids.length === 0) return [];
      return db
        .collection<ContentDoc>(collectionName)
        .find({ _id: { $in: ids } })
        .toArray();
    }),
  );
  return new Map(docsByType.flat().map((doc) => [doc._id, doc]));
}
