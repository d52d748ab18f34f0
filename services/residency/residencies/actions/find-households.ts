import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { buildingsOf, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { fold } from "#shared/text/fold";
import { unitKey } from "#shared/text/name-key";
import { filterByName } from "#shared/text/spellings";
import { buildings, contacts, residencies, units } from "../../repository.ts";
import { peopleOf } from "../../spreadsheets/export-rows.ts";
import { accountsOf } from "../claimants.ts";
import { dayOf } from "../stay.ts";
import { JOINED, viewPerson } from "../view-person.ts";

const MOST = 20;
const limit = MOST + 1;

type Scope = { buildingId: { $in: string[] } };

/** "Birch 3" is the flat 3 of Birch House. */
async function findInNamedBuilding(
  db: Db,
  { buildingId }: Scope,
  q: string,
): Promise<string[]> {
  const words = q.split(" ");
  const [first = ""] = words;
  if (words.length < 2 || fold(first).length < 3) return [];
  const named = await buildings(db)
    .find(
      { _id: buildingId, ...filterByName(first, ["name"]) },
      { projection: { _id: 1 }, limit },
    )
    .toArray();
  if (named.length === 0) return [];
  const keys = words.slice(1).map((_, at) => unitKey(words.slice(at + 1).join(" ")));
  return units(db).distinct("_id", {
    buildingId: { $in: named.map(({ _id }) => _id) },
    nameKey: { $in: keys },
  });
}

/** Those with exactly this name come first. */
async function findByUnitName(db: Db, scope: Scope, q: string): Promise<string[]> {
  const key = unitKey(q);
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

/** The names of accounts are known to iam only. */
async function findByAccount(
  db: Db,
  call: Call,
  scope: Scope,
  q: string,
  isAdmin: boolean,
): Promise<string[]> {
  const joined = { ...scope, status: JOINED };
  const among = isAdmin ? undefined : await residencies(db).distinct("userId", joined);
  if (among?.length === 0) return [];
  const { userIds } = await call("iam.findAmong", {
    q,
    limit,
    ...(among && { userIds: among }),
  });
  return userIds.length > 0
    ? residencies(db).distinct("unitId", { ...joined, userId: { $in: userIds } })
    : [];
}

async function findByContact(db: Db, scope: Scope, q: string): Promise<string[]> {
  const found = await contacts(db)
    .find(
      { ...scope, ...filterByName(q, ["name", "email"], "phone") },
      { projection: { unitId: 1 }, limit },
    )
    .toArray();
  return found.map(({ unitId }) => unitId);
}

export const findHouseholds = implement(
  "residency.findHouseholds",
  async ({ params: { q }, actor, call, now, store: { db } }) => {
    const own = buildingsOf(actor, "manage");
    const isAdmin = own === "all";
    const scope = {
      buildingId: { $in: isAdmin ? await buildings(db).distinct("_id") : own },
    };
    const ways = await Promise.all([
      findInNamedBuilding(db, scope, q),
      findByUnitName(db, scope, q),
      findByContact(db, scope, q),
      findByAccount(db, call, scope, q, isAdmin),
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
