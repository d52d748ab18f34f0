import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { ForbiddenError, inPieces, NotFoundError, PIECE, UUID } from "#backbone/basics";
import { DEFAULT_LIMIT, decodeCursor, toPage } from "#backbone/contracts";
import { isKey, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { readerOf } from "#shared/domain/reader";
import { nameKey, unitKey } from "#shared/text/name-key";
import { matchSpellings } from "#shared/text/spellings";
import type { UnitFigures } from "#shared/unit-figures";
import { awaitedIn } from "../../contacts/invitations.ts";
import type { UnitDoc } from "../../model.ts";
import { contacts, findBuilding, residencies, units } from "../../repository.ts";
import { peopleOf } from "../../spreadsheets/export-rows.ts";
import { findLastDay } from "../../units/days.ts";
import { accountsOf } from "../claimants.ts";
import { findLostPayers } from "../lost-payers.ts";
import { dayOf } from "../stay.ts";
import { JOINED, viewPerson } from "../view-person.ts";

type Unit = Pick<
  UnitDoc,
  "_id" | "name" | "floor" | "share" | "staircase" | "firstDay" | "useChanges"
> & {
  key: string;
  place: string;
};

const LIST = ".people";
const PLACE = new RegExp(`^[^]{0,100} ${UUID}$`);

export const listHouseholds = implement(
  "residency.listHouseholds",
  async ({ params, actor, call, now, store: { db } }) => {
    const { id: buildingId, q, unitId, cursor, limit = DEFAULT_LIMIT } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    // The scopes of this route do not cover money.
    if (params.billing && isKey(actor))
      throw new ForbiddenError("An API key reads balances from the payer accounts.");
    const { timeZone } = await findBuilding(db, buildingId);
    const today = dayOf(now, timeZone);
    const after = cursor === undefined ? "" : decodeCursor(cursor, PLACE, LIST);
    const all = await unitsInOrder(db, buildingId);
    const fits = q === undefined ? () => true : await matcher(db, call, buildingId, q);
    const { items, nextCursor } = toPage(
      all.filter(
        (one) => one.place > after && one._id === (unitId ?? one._id) && fits(one),
      ),
      limit,
      (unit) => unit,
      "place",
      LIST,
    );
    const shown = { unitId: { $in: items.map(({ _id }) => _id) } };
    const [listed, residents, totals, figures, lost] = await Promise.all([
      contacts(db).find(shown).batchSize(PIECE).toArray(),
      residencies(db)
        .find({ ...shown, status: JOINED })
        .batchSize(PIECE)
        .toArray(),
      totalsOf(db, buildingId, today),
      params.billing ? loadFigures(call, buildingId, items, all) : undefined,
      findLostPayers(db, buildingId, timeZone, now),
    ]);
    const accounts = await accountsOf(
      call,
      residents.map(({ userId }) => userId),
    );
    const entriesOf = Map.groupBy(listed, (one) => one.unitId);
    const residentsOf = Map.groupBy(residents, (one) => one.unitId);
    return {
      items: items.map(
        ({ _id, name, floor, share, staircase = null, firstDay = null, ...more }) => ({
          unitId: _id,
          unitName: name,
          floor: floor ?? null,
          staircase,
          firstDay,
          lastDay: findLastDay(more),
          share: share ?? null,
          ...figures?.get(_id),
          people: peopleOf(
            entriesOf.get(_id) ?? [],
            residentsOf.get(_id) ?? [],
            accounts,
          ).map((person) => viewPerson(person, today)),
        }),
      ),
      nextCursor,
      totals: { units: all.length, ...totals },
      lostPayers: lost.flatMap((one) => {
        const unit = all.find(({ _id }) => _id === one.unitId);
        return unit ? { ...one, unitName: unit.name } : [];
      }),
    };
  },
);

/** The people are listed without the figures while billing is unavailable or not installed. */
async function loadFigures(
  call: Call,
  buildingId: string,
  shown: readonly Unit[],
  all: readonly Unit[],
): Promise<Map<string | undefined, { billing: UnitFigures }>> {
  const unitIds = shown.map(({ _id }) => _id);
  const inOrder = all.map(({ _id }) => _id);
  const answer = await readerOf(call).one("billing.listUnitFigures", {
    buildingId,
    unitIds,
    inOrder,
  });
  return new Map(answer?.units.map((billing, at) => [unitIds[at], { billing }]));
}

/** `2` comes before `10`. With a collation that does this, MongoDB could not use the index of the building. */
async function unitsInOrder(db: Db, buildingId: string): Promise<Unit[]> {
  const found = units(db).find(
    { buildingId, retiredAt: null },
    {
      projection: {
        name: 1,
        floor: 1,
        share: 1,
        staircase: 1,
        firstDay: 1,
        useChanges: 1,
      },
      batchSize: PIECE,
    },
  );
  const all: Unit[] = [];
  for await (const { _id, name, floor, share = null, ...more } of found) {
    const key = unitKey(name);
    const padded = key.replace(/\d+/g, (digits) => digits.padStart(6, "0"));
    all.push({
      _id,
      name,
      floor,
      share,
      ...more,
      key,
      place: `${padded.slice(0, 100).toWellFormed()} ${_id}`,
    });
  }
  return all.sort((a, b) => (a.place < b.place ? -1 : 1));
}

/** Names are compared by key, and those of accounts are known to iam only. */
async function matcher(
  db: Db,
  call: Call,
  buildingId: string,
  q: string,
): Promise<(unit: Unit) => boolean> {
  const [listed, residents] = await Promise.all([
    contacts(db)
      .find({ buildingId }, { projection: { unitId: 1, name: 1, email: 1 } })
      .batchSize(PIECE)
      .toArray(),
    residencies(db)
      .find({ buildingId, status: JOINED }, { projection: { unitId: 1, userId: 1 } })
      .batchSize(PIECE)
      .toArray(),
  ]);
  const accounts = await accountsOf(
    call,
    residents.map(({ userId }) => userId),
  );
  const joined = residents.map(({ unitId, userId }) => {
    const account = accounts.get(userId);
    return { unitId, name: account?.displayName, email: account?.email };
  });
  const [ofPerson, ofUnit] = [nameKey(q), unitKey(q)];
  const words = matchSpellings(q).map((word) => new RegExp(word, "iu"));
  const fits = (text: string): boolean =>
    nameKey(text).includes(ofPerson) ||
    (words.length > 0 && words.every((word) => word.test(text)));
  const found = new Set<string>();
  for await (const some of inPieces([...listed, ...joined]))
    for (const { unitId, name, email } of some)
      if ([name, email].some((text) => fits(text ?? ""))) found.add(unitId);
  return ({ _id, key }) => found.has(_id) || key.includes(ofUnit);
}

async function totalsOf(db: Db, buildingId: string, today: string) {
  const awaited = (more: object) =>
    contacts(db).countDocuments({ ...awaitedIn(buildingId, today), ...more });
  const [claims, joined, invited, toInvite, withoutEmail] = await Promise.all([
    residencies(db).countDocuments({ buildingId, status: "pending" }),
    residencies(db).countDocuments({ buildingId, status: JOINED }),
    awaited({ invitation: { $exists: true } }),
    awaited({ invitation: { $exists: false }, email: { $ne: null } }),
    awaited({ email: null }),
  ]);
  return { claims, joined, invited, toInvite, withoutEmail };
}
