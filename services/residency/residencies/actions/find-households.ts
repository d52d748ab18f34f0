import { escapeRegExp } from "#backbone/basics";
import { buildingsOf, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { parseCallerWords } from "#shared/text/caller-words";
import { unitKey } from "#shared/text/name-key";
import { parsePhoneDigits } from "#shared/text/spellings";
import { buildings, contacts, residencies, units } from "../../repository.ts";
import { mergePeople } from "../../spreadsheets/export-rows.ts";
import { loadAccounts } from "../claimants.ts";
import { findByPerson, findByWords, type SearchContext } from "../find-by-words.ts";
import { toLocalDay } from "../stay.ts";
import { JOINED_STATUS_FILTER, viewPerson } from "../view-person.ts";

const MAX_RESULTS = 20;
const limit = MAX_RESULTS + 1;

/** Returns the ids of the units whose normalised name contains `key`. Exact matches come first. */
async function findByUnitName(
  { db, scope }: SearchContext,
  key: string,
): Promise<string[]> {
  const find = (nameKey: string | object) =>
    units(db)
      .find({ ...scope, retiredAt: null, nameKey } as object, {
        projection: { nameKey: 1 },
        limit,
      })
      .toArray();
  const partialMatches = await find({
    $regex: escapeRegExp(key),
  });
  const exactMatches =
    partialMatches.length < limit
      ? partialMatches.filter(({ nameKey }) => nameKey === key)
      : await find(key);
  return [...exactMatches, ...partialMatches].map(({ _id }) => _id);
}

export const findHouseholds = implement(
  "residency.findHouseholds",
  async ({ params: { q }, actor, call, now, store: { db } }) => {
    const managedIds = buildingsOf(actor, "manage");
    const isAdmin = managedIds === "all";
    const scope = {
      buildingId: { $in: isAdmin ? await buildings(db).distinct("_id") : managedIds },
    };
    const userIds = isAdmin
      ? undefined
      : await residencies(db).distinct("userId", {
          ...scope,
          status: JOINED_STATUS_FILTER,
        });
    const search = { db, call, scope, userIds };
    const words = parsePhoneDigits(q) ? [q] : parseCallerWords(q);
    const queryText = words.join(" ");
    const idsByStrategy = await Promise.all([
      ...[...new Set([unitKey(q), unitKey(queryText)])].map((key) =>
        findByUnitName(search, key),
      ),
      findByPerson(search, queryText, limit),
      words.length > 1 ? findByWords(search, words) : [],
    ]);
    const matchingIds = [...new Set(idsByStrategy.flat())];
    const $in = matchingIds.slice(0, MAX_RESULTS);
    if ($in.length === 0) return { items: [], isMore: false };
    const [unitDocs, contactDocs, residents] = await Promise.all([
      units(db).find({ _id: { $in }, retiredAt: null }).toArray(),
      contacts(db).find({ unitId: { $in } }).toArray(),
      residencies(db).find({ unitId: { $in }, status: JOINED_STATUS_FILTER }).toArray(),
    ]);
    const [buildingDocs, accounts] = await Promise.all([
      buildings(db)
        .find({ _id: { $in: unitDocs.map(({ buildingId }) => buildingId) } })
        .toArray(),
      loadAccounts(
        call,
        residents.map(({ userId }) => userId),
      ),
    ]);
    const items = $in.flatMap((unitId) => {
      const unit = unitDocs.find(({ _id }) => _id === unitId);
      const building = buildingDocs.find(({ _id }) => _id === unit?.buildingId);
      if (!unit || !building || building.retiredAt || !isManagerOf(actor, building._id))
        return [];
      const isInUnit = (doc: { unitId: string }): boolean => doc.unitId === unitId;
      const people = mergePeople(
        contactDocs.filter(isInUnit),
        residents.filter(isInUnit),
        accounts,
      );
      const today = toLocalDay(now, building.timeZone);
      return {
        buildingId: building._id,
        unitId,
        unitName: unit.name,
        people: people.map((person) => viewPerson(person, today)),
      };
    });
    return { items, isMore: matchingIds.length > MAX_RESULTS };
  },
);
