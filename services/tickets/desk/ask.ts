/** Parses a request to the ticket desk. */
import type { Actor } from "#shared/actor";
import { filterOf, type ListFilter } from "./filter.ts";
import { UNFINISHED } from "./indexes.ts";
import { ownScopesOf, type Scope, scopesOf } from "./scope.ts";
import { saying } from "./words.ts";

/** A question about a building's work in hand leaves its past unread. Only unfinished tickets can be overdue or dangerous. */
function narrowed(
  scope: Scope,
  { status, overdue, danger, awaitsReply }: ListFilter,
): Scope {
  if (awaitsReply) return { ...scope, isAwaiting: true };
  const isInHand = overdue || danger || status?.every((one) => UNFINISHED.includes(one));
  if (scope.by !== "building" || !isInHand) return scope;
  const filter = { ...scope.filter, status: { $in: [...UNFINISHED] } };
  return { ...scope, filter, isUnfinished: true };
}

/** @throws NotFoundError unless it is one of the caller's buildings */
export const questionOf = (
  actor: Actor,
  asked: ListFilter & { buildingId?: string; own?: boolean },
  now: Date,
) => ({
  scopes: (asked.own ? ownScopesOf : scopesOf)(actor, asked.buildingId).map((scope) =>
    narrowed(scope, asked),
  ),
  filter: filterOf(asked, now),
  words: asked.text === undefined ? [] : saying(asked.text),
});
