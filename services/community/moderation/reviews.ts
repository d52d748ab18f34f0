import type { Db } from "mongodb";
import type { Actor } from "#shared/actor";
import { type ContentDoc, mayRead } from "../model.ts";
import { cases } from "../repository.ts";
import type { CaseStatus } from "./moderation.ts";

interface Review {
  caseId: string;
  status: CaseStatus;
  noteForAuthor: string | null;
}

/** Returns the field `review` of each hidden text that the caller may read, by the text's id. */
export async function loadReviews(
  db: Db,
  docs: readonly ContentDoc[],
  actor: Actor,
): Promise<Map<string, { review: Review }>> {
  const ids = docs.flatMap((doc) =>
    doc.status === "hidden" && mayRead(doc, actor) ? doc._id : [],
  );
  if (ids.length === 0) return new Map();
  // The newest case of a text comes last, and so replaces the older ones in the map.
  const foundCases = await cases(db)
    .find({ contentId: { $in: ids } }, { sort: { _id: 1 } })
    .toArray();
  return new Map(
    foundCases.map(({ _id: caseId, contentId, status, noteForAuthor = null }) => [
      contentId,
      { review: { caseId, status, noteForAuthor } },
    ]),
  );
}
