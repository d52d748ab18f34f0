import type { Filter } from "mongodb";
import { type Actor, buildingsOf, isManagerOf, visibleTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { RESULT_ID, type ResultDoc, viewResult } from "../model.ts";

/**
 * People who can see a post or marketplace text in every state: managers, and the author while they belong to the
 * building.
 */
function ofPosts(actor: Actor): Filter<ResultDoc> {
  const home = buildingsOf(actor);
  if (home === "all") return {};
  const managed = home.filter((buildingId) => isManagerOf(actor, buildingId));
  return {
    $or: [
      { authorId: actor.userId, buildingId: { $in: home } },
      { buildingId: { $in: managed } },
    ],
  };
}

/** Results are visible to people who can read the text itself, and for private messages only to the author. */
const readable = (actor: Actor): Filter<ResultDoc> => ({
  $or: [
    { $and: [{ "subject.type": "ticket" }, visibleTo(actor, "authorId")] },
    {
      $and: [
        { "subject.type": { $in: ["post", "comment", "listing", "review"] } },
        ofPosts(actor),
      ],
    },
    { "subject.type": "message", authorId: actor.userId },
  ],
});

export const listResults = implement("ai.listResults", ({ params, actor, reads }) => {
  const { subjectType, subjectId } = params;
  const filter: Filter<ResultDoc> = {
    ...readable(actor),
    ...(subjectType !== undefined && { "subject.type": subjectType }),
    ...(subjectId !== undefined && { "subject.id": subjectId }),
  };
  return reads.page(filter, params, viewResult, { form: RESULT_ID });
});
