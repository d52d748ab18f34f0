/**
 * Loads the names of people, units and buildings for a whole page of results at once. Each service keeps its own copies
 * of these names, which events keep up to date. A copy is missing if the object was created before the service began to
 * keep copies, or if its event is delayed. A missing name is requested once from the service that owns the object, and
 * is then stored.
 */

import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { matching } from "#backbone/support";
import type { Actor } from "#shared/actor";
import { createIdLoader } from "#shared/mongo/by-id";
import { messages } from "../messages.ts";
import { buildUpsertIfNewer, NAMES, type NameDoc, names } from "./name.ts";

type Ids = readonly (string | null | undefined)[];
export interface NameParams {
  people?: Ids;
  units?: Ids;
  buildings?: Ids;
  /** The ids of objects that this service owns, such as teams, and whose names it has stored with `saveName`. */
  localObjects?: Ids;
  /** Names that the caller has already loaded with `buildNamesQuery`, so that they are not read again. */
  preloaded?: readonly NameDoc[];
}

/** The parts of an action's context that are needed to load names. */
export interface NameContext {
  readonly store: { readonly db: Db };
  readonly call: Call;
  /** The user who will see the names. Their language is used for the placeholder "Former resident". */
  readonly actorOrNull?: Actor | null;
}

export interface Names {
  /** The user who will see the names. */
  readonly reader?: Actor | null | undefined;
  /** The language of the user who will see the names. */
  readonly locale?: string | undefined;
  /**
   * Returns a person's name. It returns "Former resident" if the id is null, or if the account is deleted or unknown.
   * It returns an empty string if the name could not be loaded.
   */
  person(id: string | null): string;
  /** Returns the name of a unit or building, or an empty string if the name could not be loaded. */
  place(id: string | null): string;
}

export const formerResident = (locale = "en"): string =>
  messages(locale).names.formerResident;

/**
 * Loads the names for the given ids, and returns an object that looks them up.
 * @example const names = await loadNames(context, { people: [ticket.reporterId], units: [ticket.unitId] })
 */
export async function loadNames(
  { store: { db }, call, actorOrNull }: NameContext,
  params: NameParams,
): Promise<Names> {
  const people = toUniqueIds(params.people);
  const places = {
    unitIds: toUniqueIds(params.units),
    buildingIds: toUniqueIds(params.buildings),
  };
  const storedNames = await loadStoredNames(
    db,
    [
      ...people,
      ...places.unitIds,
      ...places.buildingIds,
      ...toUniqueIds(params.localObjects),
    ],
    params.preloaded,
  );
  const filterMissing = (ids: readonly string[]): string[] =>
    ids.filter((id) => !storedNames.has(id));
  const fetchedNames = await fetchMissingNames(db, call, {
    people: filterMissing(people),
    units: filterMissing(places.unitIds),
    buildings: filterMissing(places.buildingIds),
  });
  const allNames = new Map([...storedNames, ...fetchedNames]);
  return { ...createNameLookup(allNames, actorOrNull?.locale), reader: actorOrNull };
}

const createNameLookup = (
  namesById: ReadonlyMap<string, string | null>,
  locale?: string,
): Names => ({
  locale,
  person(id) {
    const name = id === null ? null : namesById.get(id);
    return name === null ? formerResident(locale) : (name ?? "");
  },
  place: (id) => (id === null ? "" : (namesById.get(id) ?? "")),
});

const toUniqueIds = (ids: Ids = []): string[] => [
  ...new Set(ids.flatMap((id) => id ?? [])),
];

/** Builds the query for these names. Pass it to `readTogether`, which combines several queries in one round trip. */
export const buildNamesQuery = (ids: Ids) =>
  matching<NameDoc>(NAMES, { _id: { $in: toUniqueIds(ids) } });

async function loadStoredNames(
  db: Db,
  ids: readonly string[],
  preloaded: readonly NameDoc[] = [],
): Promise<Map<string, string | null>> {
  const remainingIds = ids.filter((id) => !preloaded.some(({ _id }) => _id === id));
  const loadedDocs = await Promise.all(remainingIds.map(createIdLoader(names(db))));
  const docs = [...preloaded, ...loadedDocs.filter((doc) => doc !== null)];
  return new Map(docs.map(({ _id, name }) => [_id, name]));
}

/** The maximum number of names that are requested from another service in one call. */
const MAX_NAMES_PER_CALL = 500;

type MissingIds = Readonly<Record<"people" | "units" | "buildings", string[]>>;

/**
 * Requests the missing names from the services that own them, and stores them. A failed call is ignored, because a
 * response without names is better than an error. The next request then asks for those names again.
 */
async function fetchMissingNames(
  db: Db,
  call: Call,
  missingIds: MissingIds,
): Promise<Map<string, string | null>> {
  const calls = [
    ...splitIntoBatches(missingIds.people).map((userIds) =>
      call("iam.displayNames", { userIds }),
    ),
    ...splitIntoBatches(missingIds.units).map((unitIds) =>
      call("residency.placeNames", { unitIds }),
    ),
    ...splitIntoBatches(missingIds.buildings).map((buildingIds) =>
      call("residency.placeNames", { buildingIds }),
    ),
  ];
  if (calls.length === 0) return new Map();
  const results = await Promise.allSettled(calls);
  const fetchedNames = results.flatMap((result) =>
    result.status === "fulfilled" ? result.value.names : [],
  );
  const docs = fetchedNames.map(
    ({ id, name, version }): NameDoc => ({ _id: id, name, version }),
  );
  // A failed write is ignored, because the next request that needs these names fetches them again.
  if (docs.length > 0)
    await names(db)
      .bulkWrite(docs.map(buildUpsertIfNewer), { ordered: false })
      .catch(() => {});
  return new Map(docs.map(({ _id, name }) => [_id, name]));
}

function splitIntoBatches(ids: readonly string[]): string[][] {
  const batches: string[][] = [];
  for (let from = 0; from < ids.length; from += MAX_NAMES_PER_CALL)
    batches.push(ids.slice(from, from + MAX_NAMES_PER_CALL));
  return batches;
}
