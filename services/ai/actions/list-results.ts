import type { Filter } from "mongodb";
import { type Actor, buildingsOf, isManagerOf, visibleTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { RESULT_ID, type ResultDoc, viewResult } from "../model.ts";

const OF_POSTS = ["post", "comment", "listing", "review"];
const TYPES = ["ticket", ...OF_POSTS, "message"];

/**
 * People who can see a post or marketplace text in every state: managers, and the author while they belong to the
 * building.
 */
function ofPosts(actor: Actor): Filter<ResultDoc> {
  const home = buildingsOf(actor, "visit");
  if (home === "all") return {};
  const managed = home.filter((buildingId) => isManagerOf(actor, buildingId));
  return {
    $or: [
      { authorId: actor.userId, buildingId: { $in: home } },
      { buildingId: { $in: managed } },
    ],
  };
}

/**
 * Results are visible to people who can read the text itself, and for private messages only to the author. An id begins
 * with the type of its subject, so each alternative is a range of the index of authors or of buildings.
 */
function readable(actor: Actor, only: string | undefined): Filter<ResultDoc> {
  const of = (types: readonly string[], who: Filter<ResultDoc>): Filter<ResultDoc>[] =>
    types
      .filter((type) => only === undefined || type === only)
      .flatMap((type) =>
        (who.$or ?? [who]).map((one) => ({
          ...one,
          _id: { $gt: `${type}/`, $lt: `${type}0` },
        })),
      );
  return {
    $or: [
      ...of(["ticket"], visibleTo(actor, "authorId")),
      ...of(OF_POSTS, ofPosts(actor)),
      ...of(["message"], { authorId: actor.userId }),
    ],
  };
}

export const listResults = implement("ai.listResults", ({ params, actor, reads }) => {
  const { subjectType, subjectId } = params;
  const filter: Filter<ResultDoc> = {
    ...readable(actor, subjectType),
    ...(subjectId !== undefined && {
      "subject.type": { $in: subjectType === undefined ? TYPES : [subjectType] },
      "subject.id": subjectId,
    }),
  };
  return reads.page(filter, params, viewResult, { form: RESULT_ID });
});
