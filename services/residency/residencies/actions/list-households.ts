import type { Db } from "mongodb";
import type { Call } from "#backbone";
import {
  CHUNK_SIZE,
  ForbiddenError,
  inChunks,
  NotFoundError,
  UUID,
} from "#backbone/basics";
import { DEFAULT_LIMIT, decodeCursor, toPage } from "#backbone/contracts";
import { isKey, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { createTolerantReader } from "#shared/domain/reader";
import { nameKey, unitKey } from "#shared/text/name-key";
import { buildSpellingPatterns } from "#shared/text/spellings";
import type { UnitFigures } from "#shared/unit-figures";
import {
  BULK_INVITABLE_FILTER,
  buildNotJoinedFilter,
} from "../../contacts/invitations.ts";
import type { UnitDoc } from "../../model.ts";
import {
  contacts,
  findBuilding,
  PARTNER_REQUEST_FILTER,
  residencies,
  units,
} from "../../repository.ts";
import { mergePeople } from "../../spreadsheets/export-rows.ts";
import { findLastDay } from "../../units/days.ts";
import { loadAccounts } from "../claimants.ts";
import { findLostPayers } from "../lost-payers.ts";
import { toLocalDay } from "../stay.ts";
import { JOINED_STATUS_FILTER, viewPerson } from "../view-person.ts";

type Unit = Pick<
  UnitDoc,
  "_id" | "name" | "floor" | "share" | "staircase" | "firstDay" | "useChanges"
> & {
  key: string;
  sortKey: string;
};

const CURSOR_SCOPE = ".people";
const SORT_KEY_PATTERN = new RegExp(`^[^]{0,100} ${UUID}$`);

export const listHouseholds = implement(
  "residency.listHouseholds",
  async ({ params, actor, call, now, store: { db } }) => {
    const { id: buildingId, q, unitId, cursor, limit = DEFAULT_LIMIT } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    // API keys may not request the units' balances (`billing`), because a key's scope for this route doesn't include
    // financial data.
    if (params.billing && isKey(actor))
      throw new ForbiddenError("An API key reads balances from the payer accounts.");
    const { timeZone } = await findBuilding(db, buildingId);
    const today = toLocalDay(now, timeZone);
    const afterKey =
      cursor === undefined ? "" : decodeCursor(cursor, SORT_KEY_PATTERN, CURSOR_SCOPE);
    const allUnits = await loadSortedUnits(db, buildingId);
    const matchesQuery =
      q === undefined ? () => true : await loadUnitMatcher(db, call, buildingId, q);
    const { items, nextCursor } = toPage(
      allUnits.filter(
        (unit) =>
          unit.sortKey > afterKey &&
          unit._id === (unitId ?? unit._id) &&
          matchesQuery(unit),
      ),
      limit,
      (unit) => unit,
      "sortKey",
      CURSOR_SCOPE,
    );
    const pageFilter = { unitId: { $in: items.map(({ _id }) => _id) } };
    const [contactDocs, residents, totals, billingByUnit, lostPayers] = await Promise.all(
      [
        contacts(db).find(pageFilter).batchSize(CHUNK_SIZE).toArray(),
        residencies(db)
          .find({ ...pageFilter, status: JOINED_STATUS_FILTER })
          .batchSize(CHUNK_SIZE)
          .toArray(),
        countTotals(db, buildingId, today),
        params.billing
          ? loadBalancesAndAreas(call, buildingId, items, allUnits)
          : undefined,
        findLostPayers(db, buildingId, timeZone, now),
      ],
    );
    const accounts = await loadAccounts(
      call,
      residents.map(({ userId }) => userId),
    );
    const contactsByUnit = Map.groupBy(contactDocs, (contact) => contact.unitId);
    const residentsByUnit = Map.groupBy(residents, (residency) => residency.unitId);
    return {
      items: items.map(
        ({
          _id,
          name,
          floor,
          share,
          staircase = null,
          firstDay = null,
          ...otherFields
        }) => ({
          unitId: _id,
          unitName: name,
          floor: floor ?? null,
          staircase,
          firstDay,
          lastDay: findLastDay(otherFields),
          share,
          ...billingByUnit?.get(_id),
          people: mergePeople(
            contactsByUnit.get(_id) ?? [],
            residentsByUnit.get(_id) ?? [],
            accounts,
          ).map((person) => viewPerson(person, today)),
        }),
      ),
      nextCursor,
      totals: { units: allUnits.length, ...totals },
      lostPayers: lostPayers.flatMap((payer) => {
        const unit = allUnits.find(({ _id }) => _id === payer.unitId);
        return unit ? { ...payer, unitName: unit.name } : [];
      }),
    };
  },
);

/**
 * Asks the billing service for the balance and area of each unit on the page. Returns an empty map if that service is
 * unavailable or not installed, so that the people can still be listed.
 */
async function loadBalancesAndAreas(
  call: Call,
  buildingId: string,
  pageUnits: readonly Unit[],
  allUnits: readonly Unit[],
): Promise<Map<string | undefined, { billing: UnitFigures }>> {
  const unitIds = pageUnits.map(({ _id }) => _id);
  const sortedUnitIds = allUnits.map(({ _id }) => _id);
  const response = await createTolerantReader(call).get("billing.listUnitFigures", {
    buildingId,
    unitIds,
    inOrder: sortedUnitIds,
  });
  return new Map(response?.units.map((billing, index) => [unitIds[index], { billing }]));
}

/**
 * Loads the building's active units in natural order, in which `2` comes before `10`. The sorting happens in memory,
 * because a numeric collation would keep MongoDB from using the index on `buildingId`.
 */
async function loadSortedUnits(db: Db, buildingId: string): Promise<Unit[]> {
  const cursor = units(db).find(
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
      batchSize: CHUNK_SIZE,
    },
  );
  const allUnits: Unit[] = [];
  for await (const { _id, name, floor, share, ...otherFields } of cursor) {
    const key = unitKey(name);
    const padded = key.replace(/\d+/g, (digits) => digits.padStart(6, "0"));
    allUnits.push({
      _id,
      name,
      floor,
      share,
      ...otherFields,
      key,
      sortKey: `${padded.slice(0, 100).toWellFormed()} ${_id}`,
    });
  }
  return allUnits.sort((a, b) => (a.sortKey < b.sortKey ? -1 : 1));
}

/**
 * Returns a predicate for the units whose name, or one of whose people, matches the query. The matching happens in
 * memory, because names are normalised first, and the names of accounts come from the iam service.
 */
async function loadUnitMatcher(
  db: Db,
  call: Call,
  buildingId: string,
  q: string,
): Promise<(unit: Unit) => boolean> {
  const [contactDocs, residents] = await Promise.all([
    contacts(db)
      .find({ buildingId }, { projection: { unitId: 1, name: 1, email: 1 } })
      .batchSize(CHUNK_SIZE)
      .toArray(),
    residencies(db)
      .find(
        { buildingId, status: JOINED_STATUS_FILTER },
        { projection: { unitId: 1, userId: 1 } },
      )
      .batchSize(CHUNK_SIZE)
      .toArray(),
  ]);
  const accounts = await loadAccounts(
    call,
    residents.map(({ userId }) => userId),
  );
  const residentDetails = residents.map(({ unitId, userId }) => {
    const account = accounts.get(userId);
    return { unitId, name: account?.displayName, email: account?.email };
  });
  const [personKey, unitNameKey] = [nameKey(q), unitKey(q)];
  const words = buildSpellingPatterns(q).map((word) => new RegExp(word, "iu"));
  const matchesText = (text: string): boolean =>
    nameKey(text).includes(personKey) ||
    (words.length > 0 && words.every((word) => word.test(text)));
  const matchingUnitIds = new Set<string>();
  for await (const batch of inChunks([...contactDocs, ...residentDetails]))
    for (const { unitId, name, email } of batch)
      if ([name, email].some((text) => matchesText(text ?? "")))
        matchingUnitIds.add(unitId);
  return ({ _id, key }) => matchingUnitIds.has(_id) || key.includes(unitNameKey);
}

async function countTotals(db: Db, buildingId: string, today: string) {
  const countNotJoined = (extraFilter: object) =>
    contacts(db).countDocuments({
      ...buildNotJoinedFilter(buildingId, today),
      ...extraFilter,
    });
  const [claims, partners, joined, invited, toInvite, withoutEmail] = await Promise.all([
    residencies(db).countDocuments({ buildingId, status: "pending" }),
    residencies(db).countDocuments({ buildingId, ...PARTNER_REQUEST_FILTER }),
    residencies(db).countDocuments({ buildingId, status: JOINED_STATUS_FILTER }),
    countNotJoined({ invitation: { $exists: true } }),
    countNotJoined({ invitation: { $exists: false }, ...BULK_INVITABLE_FILTER }),
    countNotJoined({ email: null }),
  ]);
  return { claims: claims + partners, joined, invited, toInvite, withoutEmail };
}
