import type { Filter } from "mongodb";
import { UUID } from "#backbone/basics";
import { DEFAULT_LIMIT, decodeCursor, encodeCursor } from "#backbone/contracts";
import { loadHomesOrEmpty } from "#shared/access/homes";
import { implement } from "#shared/domain/implement";
import { buildSearchAccess } from "../access.ts";
import { type Candidate, type FullCandidate, loadHitTexts } from "../candidates.ts";
import { find } from "../find.ts";
import type { SearchDoc } from "../model.ts";
import {
  comparePositions,
  listMatchedWords,
  type Ranked,
  type SortPosition,
  toSortPosition,
} from "../ranking.ts";
import { buildSnippet } from "../snippet.ts";
import { loadPendingBuildingIds } from "../unverified.ts";

export const query = implement(
  "search.query",
  async ({ deps: { languages }, params, actor, store, call }) => {
    const { q, type, status, buildingId, cursor, limit = DEFAULT_LIMIT } = params;
    const cursorPosition = cursor === undefined ? undefined : parseCursor(cursor);
    const [residencies, pendingBuildingIds] = await Promise.all([
      loadHomesOrEmpty(call, actor),
      loadPendingBuildingIds(call, actor),
    ]);
    const access = buildSearchAccess(actor, residencies, pendingBuildingIds, buildingId);
    // The status is filtered in the database query. The type is filtered afterwards in memory, because the response
    // also counts the hits of every type (the facet `type`).
    const where: Filter<SearchDoc> = status === undefined ? {} : { status };
    const search = { db: store.db, allowed: access, languages, where };
    const allHits = await find(search, q);
    const typeHits = allHits.filter(({ doc }) => type === undefined || doc.type === type);
    const remainingHits = cursorPosition
      ? typeHits.filter(
          (hit) => comparePositions(cursorPosition, toSortPosition(hit)) < 0,
        )
      : typeHits;
    const page = remainingHits.slice(0, limit);
    const lastHit = page.at(-1);
    return {
      items: (await loadHitTexts(search, page)).map(viewHit),
      facets: {
        type: countBy(allHits, ({ doc }) => doc.type),
        status: countBy(typeHits, ({ doc }) => doc.status),
        buildingId: countBy(typeHits, ({ doc }) => doc.buildingId),
      },
      nextCursor:
        lastHit && remainingHits.length > limit
          ? buildCursor(toSortPosition(lastHit))
          : null,
    };
  },
);

const viewHit = ({ doc, score, matches }: Ranked<FullCandidate>) => ({
  type: doc.type,
  id: doc.refId,
  buildingId: doc.buildingId,
  title: doc.title,
  snippet: buildSnippet(doc.body, listMatchedWords(matches)),
  status: doc.status,
  score,
  rating: doc.rating ?? null,
});

/** Counts the hits for each value of a field, for a facet of the search results. The most frequent value comes first. */
function countBy<V extends string>(
  hits: readonly Ranked<Candidate>[],
  getValue: (hit: Ranked<Candidate>) => V | null,
): { value: V; count: number }[] {
  const values = hits.flatMap((hit) => getValue(hit) ?? []);
  return [...Map.groupBy(values, (value) => value)]
    .map(([value, occurrences]) => ({ value, count: occurrences.length }))
    .sort((a, b) => b.count - a.count || (a.value < b.value ? -1 : 1));
}

const buildCursor = ({ score, at, id }: SortPosition): string =>
  encodeCursor(`${score}|${at}|${id}`);

const CURSOR_PATTERN = new RegExp(
  `^\\d[\\d.e+-]*\\|-?\\d+\\|[a-z]+[:/]${UUID}(?:/(?:${UUID}|\\d+))?$`,
);

/**
 * Decodes a paging cursor into the score, time and id of the previous page's last hit.
 * @throws InvalidInputError if the cursor is malformed
 */
function parseCursor(cursor: string): SortPosition {
  const [score = "", at = "", id = ""] = decodeCursor(cursor, CURSOR_PATTERN).split("|");
  return { score: Number(score), at: Number(at), id };
}
