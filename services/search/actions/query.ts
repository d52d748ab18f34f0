import type { Filter } from "mongodb";
import { UUID } from "#backbone/basics";
import { DEFAULT_LIMIT, decodeCursor, encodeCursor } from "#backbone/contracts";
import { homesOrNone } from "#shared/access/homes";
import { implement } from "#shared/domain/implement";
import { allowedTo } from "../access.ts";
import { type Candidate, type Found, withTexts } from "../candidates.ts";
import { find } from "../find.ts";
import type { SearchDoc } from "../model.ts";
import { before, matchedIn, type Place, placeOf, type Ranked } from "../ranking.ts";
import { snippetOf } from "../snippet.ts";
import { unverifiedBuildings } from "../unverified.ts";

export const query = implement(
  "search.query",
  async ({ deps: { languages }, params, actor, store, call }) => {
    const { q, type, status, buildingId, cursor, limit = DEFAULT_LIMIT } = params;
    const after = cursor === undefined ? undefined : placeFrom(cursor);
    const [homes, waiting] = await Promise.all([
      homesOrNone(call, actor),
      unverifiedBuildings(call),
    ]);
    const allowed = allowedTo(actor, homes, waiting, buildingId);
    // The status filters the whole query; the type does not apply to its own facet, which counts the other types.
    const where: Filter<SearchDoc> = status === undefined ? {} : { status };
    const search = { db: store.db, allowed, languages, where };
    const found = await find(search, q);
    const wanted = found.filter(({ doc }) => type === undefined || doc.type === type);
    const rest = after ? wanted.filter((hit) => before(after, placeOf(hit)) < 0) : wanted;
    const page = rest.slice(0, limit);
    const last = page.at(-1);
    return {
      items: (await withTexts(search, page)).map(viewHit),
      facets: {
        type: countBy(found, ({ doc }) => doc.type),
        status: countBy(wanted, ({ doc }) => doc.status),
        buildingId: countBy(wanted, ({ doc }) => doc.buildingId),
      },
      nextCursor: last && rest.length > limit ? cursorAt(placeOf(last)) : null,
    };
  },
);

const viewHit = ({ doc, score, matches }: Ranked<Found>) => ({
  type: doc.type,
  id: doc.refId,
  buildingId: doc.buildingId,
  title: doc.title,
  snippet: snippetOf(doc.body, matchedIn(matches)),
  status: doc.status,
  score,
  rating: doc.rating ?? null,
});

/** Most frequent first. */
function countBy<V extends string>(
  found: readonly Ranked<Candidate>[],
  of: (hit: Ranked<Candidate>) => V | null,
): { value: V; count: number }[] {
  const values = found.flatMap((hit) => of(hit) ?? []);
  return [...Map.groupBy(values, (value) => value)]
    .map(([value, all]) => ({ value, count: all.length }))
    .sort((a, b) => b.count - a.count || (a.value < b.value ? -1 : 1));
}

const cursorAt = ({ score, at, id }: Place): string =>
  encodeCursor(`${score}|${at}|${id}`);

const PLACE = new RegExp(
  `^\\d[\\d.e+-]*\\|-?\\d+\\|[a-z]+[:/]${UUID}(?:/(?:${UUID}|\\d+))?$`,
);

/** @throws InvalidInputError */
function placeFrom(cursor: string): Place {
  const [score = "", at = "", id = ""] = decodeCursor(cursor, PLACE).split("|");
  return { score: Number(score), at: Number(at), id };
}
