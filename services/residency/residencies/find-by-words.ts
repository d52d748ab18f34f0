/** Finds units by the people who live there, or by a query that mixes words for a person, a building and a unit. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { filterByName } from "#shared/text/spellings";
import { buildings, contacts, residencies, units } from "../repository.ts";
import {
  isNumber,
  matchesBuilding,
  scoreHousehold,
  splitParts,
} from "./match-household.ts";
import { JOINED_STATUS_FILTER } from "./view-person.ts";

export interface SearchContext {
  db: Db;
  call: Call;
  scope: { buildingId: { $in: string[] } };
  /** The ids of the users who live in the searched buildings, or undefined to search all accounts. */
  userIds: string[] | undefined;
}

/**
 * The maximum number of candidates that one word of a search query may match. The limit is high, so that a person with
 * a common name is still among the candidates, which the query's other words then narrow down.
 */
const MAX_CANDIDATES = 1_000;
/** The maximum number of results and the maximum query length that the action `iam.findAmong` accepts. */
const [MAX_ACCOUNTS, MAX_QUERY_LENGTH] = [100, 80];

/**
 * Returns the ids of the units in which a person's name, e-mail address or phone number matches the text. It searches
 * the contact list here, and the user accounts in the iam service.
 */
export async function findByPerson(
  { db, call, scope, userIds }: SearchContext,
  text: string,
  limit: number,
): Promise<string[]> {
  const contactDocs = await contacts(db)
    .find({ ...scope, ...filterByName(text, ["name", "email"], "phone") })
    .limit(limit)
    .toArray();
  const matchingAccounts = await call("iam.findAmong", {
    q: text.slice(0, MAX_QUERY_LENGTH),
    limit: Math.min(limit, MAX_ACCOUNTS),
    ...(userIds && { userIds }),
  });
  const residentsFilter = {
    ...scope,
    status: JOINED_STATUS_FILTER,
    userId: { $in: matchingAccounts.userIds },
  };
  const unitIds = await residencies(db).distinct("unitId", residentsFilter);
  return [...contactDocs.map(({ unitId }) => unitId), ...unitIds];
}

/**
 * Returns the ids of the units that match all the words, best match first. For example, "Weber Linden 12" finds a
 * person called Weber at Linden Street 12, and "Birch 3" finds unit 3 of Birch House.
 */
export async function findByWords(
  search: SearchContext,
  words: string[],
): Promise<string[]> {
  const { db, scope } = search;
  const names = words.filter((word) => word.length > 1 && !/\d/.test(word));
  const unitIdsPerName = await Promise.all(
    names.map(async (name) => new Set(await findByPerson(search, name, MAX_CANDIDATES))),
  );
  const buildingDocs = await buildings(db).find({ _id: scope.buildingId }).toArray();
  const partsByBuilding = new Map(
    buildingDocs.map(({ _id, name, address }) => [_id, splitParts(`${name} ${address}`)]),
  );
  const parts = words.flatMap(splitParts);
  const matchingBuildings = [...partsByBuilding].filter(([, buildingParts]) =>
    parts.some((part) => !isNumber(part) && matchesBuilding(part, buildingParts)),
  );
  const filters: object[] = [{ _id: { $in: unitIdsPerName.flatMap((ids) => [...ids]) } }];
  if (matchingBuildings.length > 0)
    filters.push({
      buildingId: { $in: matchingBuildings.map(([id]) => id) },
      $or: parts.map((part) => filterByName(part, ["name"])),
    });
  const candidates = await units(db)
    .find({ $or: filters, retiredAt: null }, { projection: { name: 1, buildingId: 1 } })
    .limit(MAX_CANDIDATES * words.length)
    .toArray();
  return candidates
    .map(({ _id: id, name: unitName, buildingId }) => {
      const personWords = names.filter((_, index) => unitIdsPerName[index]?.has(id));
      const buildingParts = partsByBuilding.get(buildingId) ?? [];
      return {
        id,
        score: scoreHousehold(words, {
          unitName,
          personWords,
          buildingParts,
        }),
      };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ id }) => id);
}
