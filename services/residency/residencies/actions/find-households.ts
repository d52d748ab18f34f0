import { buildingsOf, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { parseCallerWords } from "#shared/text/caller-words";
import { unitKey } from "#shared/text/name-key";
import { parsePhoneDigits } from "#shared/text/spellings";
import { buildings, contacts, residencies, units } from "../../repository.ts";
import { peopleOf } from "../../spreadsheets/export-rows.ts";
import { accountsOf } from "../claimants.ts";
import { findByPerson, findByWords, type Search } from "../find-by-words.ts";
import { dayOf } from "../stay.ts";
import { JOINED, viewPerson } from "../view-person.ts";

const MOST = 20;
const limit = MOST + 1;

/** Those with exactly this name come first. */
async function findByUnitName({ db, scope }: Search, key: string): Promise<string[]> {
  const find = (nameKey: string | object) =>
    units(db)
      .find({ ...scope, retiredAt: null, nameKey } as object, {
        projection: { nameKey: 1 },
        limit,
      })
      .toArray();
  const similar = await find({ $regex: key.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&") });
  const exact =
    similar.length < limit
      ? similar.filter(({ nameKey }) => nameKey === key)
      : await find(key);
  return [...exact, ...similar].map(({ _id }) => _id);
}

export const findHouseholds = implement(
  "residency.findHouseholds",
  async ({ params: { q }, actor, call, now, store: { db } }) => {
    const own = buildingsOf(actor, "manage");
    const isAdmin = own === "all";
    const scope = {
      buildingId: { $in: isAdmin ? await buildings(db).distinct("_id") : own },
    };
    const userIds = isAdmin
      ? undefined
      : await residencies(db).distinct("userId", { ...scope, status: JOINED });
    const search = { db, call, scope, userIds };
    const words = parsePhoneDigits(q) ? [q] : parseCallerWords(q);
    const said = words.join(" ");
    const ways = await Promise.all([
      ...[...new Set([unitKey(q), unitKey(said)])].map((key) =>
        findByUnitName(search, key),
      ),
      findByPerson(search, said, limit),
      words.length > 1 ? findByWords(search, words) : [],
    ]);
    const all = [...new Set(ways.flat())];
    const $in = all.slice(0, MOST);
    if ($in.length === 0) return { items: [], isMore: false };
    const [found, listed, residents] = await Promise.all([
      units(db).find({ _id: { $in }, retiredAt: null }).toArray(),
      contacts(db).find({ unitId: { $in } }).toArray(),
      residencies(db).find({ unitId: { $in }, status: JOINED }).toArray(),
    ]);
    const [houses, accounts] = await Promise.all([
      buildings(db)
        .find({ _id: { $in: found.map(({ buildingId }) => buildingId) } })
        .toArray(),
      accountsOf(
        call,
        residents.map(({ userId }) => userId),
      ),
    ]);
    const items = $in.flatMap((unitId) => {
      const unit = found.find(({ _id }) => _id === unitId);
      const house = houses.find(({ _id }) => _id === unit?.buildingId);
      if (!unit || !house || house.retiredAt || !isManagerOf(actor, house._id)) return [];
      const isHere = (one: { unitId: string }): boolean => one.unitId === unitId;
      const people = peopleOf(listed.filter(isHere), residents.filter(isHere), accounts);
      const today = dayOf(now, house.timeZone);
      return {
        buildingId: house._id,
        unitId,
        unitName: unit.name,
        people: people.map((one) => viewPerson(one, today)),
      };
    });
    return { items, isMore: all.length > MOST };
  },
);
