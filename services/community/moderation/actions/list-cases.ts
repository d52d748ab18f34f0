import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, buildingsOf, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { toAttached } from "../../files/files.ts";
import type { ContentDoc, PostDoc } from "../../model.ts";
import { viewAuthor } from "../../people/people.ts";
import { CONTENT, cases, directoryOf, files, flags } from "../../repository.ts";
import { type CaseDoc, type FlagDoc, viewCase } from "../moderation.ts";

export const listCases = implement(
  "community.listCases",
  async ({ params, actor, store: { db } }) => {
    const { buildingId, status, ...request } = params;
    const filter = {
      ...managedBy(actor, buildingId),
      ...(status !== undefined && { status }),
    };
    const page = await findPage(cases(db), filter, request, (one) => one);
    const contents = await contentsOf(db, page.items);
    const people = await directoryOf(
      db,
      [...contents.values()].map(({ authorId }) => authorId),
    );
    const keptIds = page.items.flatMap(({ keptFileIds = [] }) => keptFileIds);
    const kept = await files(db)
      .find({ _id: { $in: keptIds } })
      .toArray();
    const pending = page.items.filter((one) => one.status === "pending");
    const openFlags = await flags(db)
      .find({
        contentId: { $in: pending.map(({ contentId }) => contentId) },
        status: "open",
      })
      .toArray();
    const items = page.items.map((one) => {
      const doc = contents.get(one.contentId);
      const isPending = one.status === "pending";
      // A deleted message is evidence only until its case is decided.
      const isErased =
        one.contentType === "message" && doc?.status === "removed" && !isPending;
      // The author may be a manager, and a note could reveal who has reported them.
      const showsNotes = isPending && doc?.authorId !== actor.userId;
      const author = viewAuthor(
        { authorId: doc?.authorId ?? null, buildingId: one.buildingId },
        people,
      );
      const { title = null } = (doc ?? {}) as Partial<PostDoc>;
      return {
        ...viewCase(one),
        ...(showsNotes && { reporterNotes: listNotes(openFlags, one.contentId) }),
        content: {
          ...author,
          title,
          body: doc?.body ?? "",
          files: [
            ...(doc?.files ?? []),
            ...kept
              .filter(({ subject }) => subject?.id === one.contentId)
              .map(toAttached),
          ],
          ...(isErased && { body: "", files: [] }),
          status: doc?.status ?? "removed",
        },
      };
    });
    return { items, nextCursor: page.nextCursor };
  },
);

/** Notes of people who have deleted their account are left out. */
const listNotes = (openFlags: readonly FlagDoc[], contentId: string) =>
  openFlags.flatMap(({ reason, note, ...flag }) =>
    note && flag.reporterId && flag.contentId === contentId ? { reason, note } : [],
  );

/** @throws NotFoundError unless the caller manages the building */
function managedBy(
  actor: Actor,
  buildingId: string | undefined,
): { buildingId?: string | { $in: string[] } } {
  if (buildingId !== undefined) {
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    return { buildingId };
  }
  const mine = buildingsOf(actor);
  return mine === "all"
    ? {}
    : { buildingId: { $in: mine.filter((id) => isManagerOf(actor, id)) } };
}

async function contentsOf(
  db: Db,
  of: readonly CaseDoc[],
): Promise<Map<string, ContentDoc>> {
  const found = await Promise.all(
    Object.entries(CONTENT).map(([contentType, name]) => {
      const ids = of
        .filter((one) => one.contentType === contentType)
        .map(({ contentId }) => contentId);
      if (ids.length === 0) return [];
      return db
        .collection<ContentDoc>(name)
        .find({ _id: { $in: ids } })
        .toArray();
    }),
  );
  return new Map(found.flat().map((doc) => [doc._id, doc]));
}
