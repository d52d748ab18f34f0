/** Parses a request to the ticket desk. */
import type { Actor } from "#shared/actor";
import { filterOf } from "./filter.ts";
import type { DeskFilter } from "./schemas.ts";
import { ownScopesOf, scopesOf } from "./scope.ts";
import { saying } from "./words.ts";

/** @throws NotFoundError unless it is one of the caller's buildings */
export const questionOf = (
  actor: Actor,
  asked: DeskFilter & { buildingId?: string; own?: boolean },
  now: Date,
) => ({
  scopes: (asked.own ? ownScopesOf : scopesOf)(actor, asked.buildingId),
  filter: filterOf(asked, now),
  words: asked.text === undefined ? [] : saying(asked.text),
});
