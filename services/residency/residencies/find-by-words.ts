/** Finds flats by their people, and by words of which some name a person, some the building and some the flat. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { filterByName } from "#shared/text/spellings";
import { buildings, contacts, residencies, units } from "../repository.ts";
import { isInHouse, isNumber, scoreHousehold, splitParts } from "./match-household.ts";
import { JOINED } from "./view-person.ts";

export interface Search {
  db: Db;
  call: Call;
  scope: { buildingId: { $in: string[] } };
  /** The logins of these buildings. undefined: all. */
  userIds: string[] | undefined;
}

/** For one word, so that a common name is still found in its street. */
const MAX_CANDIDATES = 1_000;
/** The limits of `iam.findAmong`. */
const [MAX_ACCOUNTS, MAX_TEXT] = [100, 80];

/** Looks at the contact list, and at the accounts, whose names are known to iam only. @returns the ids of units */
export async function findByPerson(
  { db, call, scope, userIds }: Search,
  text: string,
  limit: number,
): Promise<string[]> {
  const listed = await contacts(db)
    .find({ ...scope, ...filterByName(text, ["name", "email"], "phone") })
    .limit(limit)
    .toArray();
  const found = await call("iam.findAmong", {
    q: text.slice(0, MAX_TEXT),
    limit: Math.min(limit, MAX_ACCOUNTS),
    ...(userIds && { userIds }),
  });
  const joined = { ...scope, status: JOINED, userId: { $in: found.userIds } };
  const unitIds = await residencies(db).distinct("unitId", joined);
  return [...listed.map(({ unitId }) => unitId), ...unitIds];
}

/** "Weber Linden 12", "Weber 3" or "Birch 3". @returns the ids of units, the best first */
export async function findByWords(search: Search, words: string[]): Promise<string[]> {
  const { db, scope } = search;
  const names = words.filter((word) => word.length > 1 && !/\d/.test(word));
  const ofNames = await Promise.all(
    names.map(async (name) => new Set(await findByPerson(search, name, MAX_CANDIDATES))),
  );
  const all = await buildings(db).find({ _id: scope.buildingId }).toArray();
  const houses = new Map(
    all.map(({ _id, name, address }) => [_id, splitParts(`${name} ${address}`)]),
  );
  const parts = words.flatMap(splitParts);
  const named = [...houses].filter(([, house]) =>
    parts.some((part) => !isNumber(part) && isInHouse(part, house)),
  );
  const filters: object[] = [{ _id: { $in: ofNames.flatMap((ids) => [...ids]) } }];
  if (named.length > 0)
    filters.push({
      buildingId: { $in: named.map(([id]) => id) },
      $or: parts.map((part) => filterByName(part, ["name"])),
    });
  const candidates = await units(db)
    .find({ $or: filters, retiredAt: null }, { projection: { name: 1, buildingId: 1 } })
    .limit(MAX_CANDIDATES * words.length)
    .toArray();
  return candidates
    .map(({ _id: id, name: unitName, buildingId }) => {
      const ofPeople = names.filter((_, at) => ofNames[at]?.has(id));
      const house = houses.get(buildingId) ?? [];
      return { id, score: scoreHousehold(words, { unitName, ofPeople, house }) };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ id }) => id);
}
