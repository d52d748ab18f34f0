import type { Db } from "mongodb";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import type { UnitFigures } from "#shared/unit-figures";
import { feeUnits } from "../../house-fees/repository.ts";
import { invoices } from "../../invoices/repository.ts";
import { accounts, IS_OPEN, items, OWED } from "../../payers/repository.ts";
import { REST } from "../../payers/standing.ts";

interface OpenAmount {
  _id: { accountId: string; unitId?: string; currency: string };
  balance: number;
  overdue: number;
}

const KEY = { accountId: "$accountId", unitId: "$unitId", currency: "$currency" };
const IS_DEBT = { $eq: ["$side", "debt"] };
const SUM_INVOICES = {
  _id: KEY,
  balance: { $sum: REST },
  overdue: { $sum: { $cond: [{ $eq: ["$status", "overdue"] }, REST, 0] } },
};
const SUM_ITEMS = {
  _id: KEY,
  balance: { $sum: { $cond: [IS_DEBT, "$open", { $subtract: [0, "$open"] }] } },
  overdue: { $sum: { $cond: [IS_DEBT, "$open", 0] } },
};
const ONE_BATCH = { batchSize: 2_000 };

export const listUnitFigures = implement(
  "billing.listUnitFigures",
  async ({ params: { buildingId, unitIds, inOrder }, store: { db } }) => {
    const [open, measured] = await Promise.all([
      readSnapshot(db, (db) => loadOpenAmounts(db, buildingId, unitIds)),
      feeUnits(db)
        .find(
          { _id: { $in: unitIds } },
          { projection: { area: 1, share: 1 }, ...ONE_BATCH },
        )
        .toArray(),
    ]);
    const unplaced = open.flatMap(({ _id }) => (_id.unitId ? [] : _id.accountId));
    const firstUnits = await findFirstUnits(db, unplaced, inOrder);
    const owed = Map.groupBy(
      open,
      ({ _id }) => _id.unitId ?? firstUnits.get(_id.accountId),
    );
    const measures = new Map(measured.map((unit) => [unit._id, unit]));
    return {
      units: unitIds.map((id) => ({
        area: measures.get(id)?.area ?? null,
        feeShare: measures.get(id)?.share ?? null,
        balances: sumByCurrency(owed.get(id) ?? []),
      })),
    };
  },
);

async function loadOpenAmounts(
  db: Db,
  buildingId: string,
  unitIds: string[],
): Promise<OpenAmount[]> {
  const unitId = { $in: [...unitIds, null] };
  const owed = { buildingId, unitId, accountId: { $exists: true }, ...OWED };
  const sums = await Promise.all([
    invoices(db)
      .aggregate<OpenAmount>([{ $match: owed }, { $group: SUM_INVOICES }], ONE_BATCH)
      .toArray(),
    items(db)
      .aggregate<OpenAmount>(
        [{ $match: { buildingId, ...IS_OPEN } }, { $group: SUM_ITEMS }],
        ONE_BATCH,
      )
      .toArray(),
  ]);
  return sums.flat();
}

/** An amount counts for one unit only, so that the units add up to what their payers owe. */
async function findFirstUnits(
  db: Db,
  accountIds: string[],
  inOrder: readonly string[],
): Promise<Map<string, string | undefined>> {
  if (accountIds.length === 0) return new Map();
  const found = await accounts(db)
    .find({ _id: { $in: accountIds } }, { projection: { unitIds: 1 }, ...ONE_BATCH })
    .toArray();
  const ranks = new Map(inOrder.map((id, rank) => [id, rank]));
  return new Map(
    found.map(({ _id, unitIds }) => [
      _id,
      inOrder[Math.min(...unitIds.flatMap((id) => ranks.get(id) ?? []))],
    ]),
  );
}

const sumByCurrency = (amounts: readonly OpenAmount[]): UnitFigures["balances"] =>
  [...Map.groupBy(amounts, ({ _id }) => _id.currency)].map(([currency, some]) => ({
    currency,
    balance: some.reduce((sum, { balance }) => sum + balance, 0),
    overdue: some.reduce((sum, { overdue }) => sum + overdue, 0),
  }));
