/**
 * Provides the names for a view, for a whole page at once, from the service's own copy. Missing names (data older than
 * the copy, or a delayed event) are requested from their owner once and stored.
 */

import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { matching } from "#backbone/support";
import type { Actor } from "#shared/actor";
import { byId } from "#shared/mongo/by-id";
import { messages } from "../messages.ts";
import { NAMES, type NameDoc, names, putNewest } from "./name.ts";

type Ids = readonly (string | null | undefined)[];
export interface NameParams {
  people?: Ids;
  units?: Ids;
  buildings?: Ids;
  /** Objects that belong to this service, which has stored their names with `keepName`. */
  own?: Ids;
  /** What the caller has just read with `namesAmong`. */
  atHand?: readonly NameDoc[];
}

/** The part of an action's context that is needed. */
export interface Asking {
  readonly store: { readonly db: Db };
  readonly call: Call;
  /** The reader, whose language is used for "Former resident". */
  readonly actorOrNull?: Actor | null;
}

export interface Names {
  /** The person for whom the view is made. */
  readonly reader?: Actor | null | undefined;
  /** The reader's language. */
  readonly locale?: string | undefined;
  /** `Former resident` for null and deleted accounts. Empty: currently unknown. */
  person(id: string | null): string;
  /** Name of a unit or building. Empty: currently unknown. */
  place(id: string | null): string;
}

export const formerResident = (locale = "en"): string =>
  messages(locale).names.formerResident;

/** @example const names = await namesOf(context, { people: [ticket.reporterId], units: [ticket.unitId] }) */
export async function namesOf(
  { store: { db }, call, actorOrNull }: Asking,
  asked: NameParams,
): Promise<Names> {
  const people = idsIn(asked.people);
  const places = { unitIds: idsIn(asked.units), buildingIds: idsIn(asked.buildings) };
  const known = await read(
    db,
    [...people, ...places.unitIds, ...places.buildingIds, ...idsIn(asked.own)],
    asked.atHand,
  );
  const missing = (ids: readonly string[]): string[] =>
    ids.filter((id) => !known.has(id));
  const learnt = await learn(db, call, {
    people: missing(people),
    units: missing(places.unitIds),
    buildings: missing(places.buildingIds),
  });
  const all = new Map([...known, ...learnt]);
  return { ...namesIn(all, actorOrNull?.locale), reader: actorOrNull };
}

const namesIn = (known: ReadonlyMap<string, string | null>, locale?: string): Names => ({
  locale,
  person(id) {
    const name = id === null ? null : known.get(id);
    return name === null ? formerResident(locale) : (name ?? "");
  },
  place: (id) => (id === null ? "" : (known.get(id) ?? "")),
});

const idsIn = (ids: Ids = []): string[] => [...new Set(ids.flatMap((id) => id ?? []))];

/** For `readTogether`. */
export const namesAmong = (ids: Ids) =>
  matching<NameDoc>(NAMES, { _id: { $in: idsIn(ids) } });

async function read(
  db: Db,
  ids: readonly string[],
  atHand: readonly NameDoc[] = [],
): Promise<Map<string, string | null>> {
  const others = ids.filter((id) => !atHand.some(({ _id }) => _id === id));
  const found = await Promise.all(others.map(byId(names(db))));
  const all = [...atHand, ...found.filter((doc) => doc !== null)];
  return new Map(all.map(({ _id, name }) => [_id, name]));
}

/** Maximum number of names per request to their owner. */
const MOST_NAMES = 500;

type Missing = Readonly<Record<"people" | "units" | "buildings", string[]>>;

/** A view without names is better than none. If the owner is unavailable, the next reader asks again. */
async function learn(
  db: Db,
  call: Call,
  missing: Missing,
): Promise<Map<string, string | null>> {
  const questions = [
    ...inParts(missing.people).map((userIds) => call("iam.displayNames", { userIds })),
    ...inParts(missing.units).map((unitIds) => call("residency.placeNames", { unitIds })),
    ...inParts(missing.buildings).map((buildingIds) =>
      call("residency.placeNames", { buildingIds }),
    ),
  ];
  if (questions.length === 0) return new Map();
  const answers = await Promise.allSettled(questions);
  const found = answers.flatMap((answer) =>
    answer.status === "fulfilled" ? answer.value.names : [],
  );
  const docs = found.map(
    ({ id, name, version }): NameDoc => ({ _id: id, name, version }),
  );
  // If this write fails, the next reader asks again.
  if (docs.length > 0)
    await names(db)
      .bulkWrite(docs.map(putNewest), { ordered: false })
      .catch(() => {});
  return new Map(docs.map(({ _id, name }) => [_id, name]));
}

function inParts(ids: readonly string[]): string[][] {
  const parts: string[][] = [];
  for (let from = 0; from < ids.length; from += MOST_NAMES)
    parts.push(ids.slice(from, from + MOST_NAMES));
  return parts;
}
