import type { Filter } from "mongodb";
import type { Call } from "#backbone";
import {
  type Actor,
  buildingsOf,
  isManagerOf,
  isStaffOf,
  visibleTo,
} from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import { RESULT_ID, type ResultDoc, viewResult } from "../model.ts";

const POST_LIKE_TYPES = ["post", "comment", "listing", "review"];
const SUBJECT_TYPES = ["ticket", ...POST_LIKE_TYPES, "message"];

/**
 * Returns the filter for the AI results that the user may see about posts, comments and marketplace texts. These
 * results are visible to the people who can see the text even if it is hidden: the building's managers, and the author
 * while they belong to the building.
 */
function buildPostFilter(actor: Actor): Filter<ResultDoc> {
  const ownBuildingIds = buildingsOf(actor, "visit");
  if (ownBuildingIds === "all") return {};
  const managedBuildingIds = ownBuildingIds.filter((buildingId) =>
    isManagerOf(actor, buildingId),
  );
  return {
    $or: [
      { authorId: actor.userId, buildingId: { $in: ownBuildingIds } },
      { buildingId: { $in: managedBuildingIds } },
    ],
  };
}

/**
 * Returns the filter for the AI results that the user may see. A result is visible to people who can read the analysed
 * text, but a result about a private message is visible only to the message's author.
 * A result's `_id` begins with the text's type, such as `ticket/`. Each alternative of the `$or` selects one type by a
 * range of `_id`, so that MongoDB can use the indexes on author and `_id` or on building and `_id`.
 */
function buildAccessFilter(
  actor: Actor,
  subjectType: string | undefined,
): Filter<ResultDoc> {
  const filterByTypes = (
    types: readonly string[],
    accessFilter: Filter<ResultDoc>,
  ): Filter<ResultDoc>[] =>
    types
      .filter((type) => subjectType === undefined || type === subjectType)
      .flatMap((type) =>
        (accessFilter.$or ?? [accessFilter]).map((branch) => ({
          ...branch,
          _id: { $gt: `${type}/`, $lt: `${type}0` },
        })),
      );
  return {
    $or: [
      ...filterByTypes(["ticket"], visibleTo(actor, "authorId")),
      ...filterByTypes(POST_LIKE_TYPES, buildPostFilter(actor)),
      ...filterByTypes(["message"], { authorId: actor.userId }),
    ],
  };
}

/**
 * Returns whether the caller may still read the result's text. Having written a ticket is not enough, because a ticket
 * that staff have recorded belongs to the building.
 */
async function isReadable(
  call: Call,
  actor: Actor,
  { subject: { type, id }, buildingId }: ResultDoc,
): Promise<boolean> {
  if (type !== "ticket" || isStaffOf(actor, buildingId)) return true;
  try {
    await call("tickets.get", { id });
    return true;
  } catch (error) {
    if (isAppError(error) && error.status === 404) return false;
    throw error;
  }
}

export const listResults = implement(
  "ai.listResults",
  async ({ params, actor, call, reads }) => {
    const { subjectType, subjectId } = params;
    const filter: Filter<ResultDoc> = {
      ...buildAccessFilter(actor, subjectType),
      ...(subjectId !== undefined && {
        "subject.type": {
          $in: subjectType === undefined ? SUBJECT_TYPES : [subjectType],
        },
        "subject.id": subjectId,
      }),
    };
    const page = await reads.page(filter, params, (doc: ResultDoc) => doc, {
      form: RESULT_ID,
    });
    const readable = await Promise.all(
      page.items.map((doc) => isReadable(call, actor, doc)),
    );
    const items = page.items.filter((_, index) => readable[index]).map(viewResult);
    return { ...page, items };
  },
);
