import type { Db } from "mongodb";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import type { UnitFigures } from "#shared/unit-figures";
import { OUTSTANDING_EXPRESSION } from "../../../books/payers/balances.ts";
import {
  accounts,
  items,
  OPEN_ITEM_FILTER,
  UNPAID_FILTER,
} from "../../../books/payers/repository.ts";
import { invoices } from "../../../documents/invoices/repository.ts";
import { feeUnits } from "../../../sources/house-fees/repository.ts";

interface OpenAmount {
  _id: { accountId: string; unitId?: string; currency: string };
  balance: number;
  overdue: number;
}

const GROUP_KEY = { accountId: "$accountId", unitId: "$unitId", currency: "$currency" };
const IS_DEBT = { $eq: ["$side", "debt"] };
const SUM_INVOICES = {
  _id: GROUP_KEY,
  balance: { $sum: OUTSTANDING_EXPRESSION },
  overdue: {
    $sum: { $cond: [{ $eq: ["$status", "overdue"] }, OUTSTANDING_EXPRESSION, 0] },
  },
};
const SUM_ITEMS = {
  _id: GROUP_KEY,
  balance: { $sum: { $cond: [IS_DEBT, "$open", { $subtract: [0, "$open"] }] } },
  overdue: { $sum: { $cond: [IS_DEBT, "$open", 0] } },
};
const ONE_BATCH = { batchSize: 2_000 };

export const listUnitFigures = implement(
  "billing.listUnitFigures",
  async ({ params: { buildingId, unitIds, inOrder: sortedUnitIds }, store: { db } }) => {
    const [openAmounts, feeUnitDocs] = await Promise.all([
      readSnapshot(db, (db) => loadOpenAmounts(db, buildingId, unitIds)),
      feeUnits(db)
        .find(
          { _id: { $in: unitIds } },
          { projection: { area: 1, share: 1 }, ...ONE_BATCH },
        )
        .toArray(),
    ]);
    const accountsWithoutUnit = openAmounts.flatMap(({ _id }) =>
      _id.unitId ? [] : _id.accountId,
    );
    const firstUnits = await findFirstUnits(db, accountsWithoutUnit, sortedUnitIds);
    const amountsByUnit = Map.groupBy(
      openAmounts,
      ({ _id }) => _id.unitId ?? firstUnits.get(_id.accountId),
    );
    const feeUnitsById = new Map(feeUnitDocs.map((unit) => [unit._id, unit]));
    return {
      units: unitIds.map((id) => ({
        area: feeUnitsById.get(id)?.area ?? null,
        feeShare: feeUnitsById.get(id)?.share ?? null,
        balances: sumByCurrency(amountsByUnit.get(id) ?? []),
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
  const unpaidFilter = {
    buildingId,
    unitId,
    accountId: { $exists: true },
    ...UNPAID_FILTER,
  };
  const sums = await Promise.all([
    invoices(db)
      .aggregate<OpenAmount>(
        [{ $match: unpaidFilter }, { $group: SUM_INVOICES }],
        ONE_BATCH,
      )
      .toArray(),
    items(db)
      .aggregate<OpenAmount>(
        [{ $match: { buildingId, ...OPEN_ITEM_FILTER } }, { $group: SUM_ITEMS }],
        ONE_BATCH,
      )
      .toArray(),
  ]);
  return sums.flat();
}

/**
 * Returns the first unit of each payer account, in the order of `sortedUnitIds`. An amount without a unit counts only
 * for that unit, so that the units' balances add up to what the payers owe.
 */
async function findFirstUnits(
  db: Db,
  accountIds: string[],
  sortedUnitIds: readonly string[],
): Promise<Map<string, string | undefined>> {
  if (accountIds.length === 0) return new Map();
  const payerAccounts = await accounts(db)
    .find({ _id: { $in: accountIds } }, { projection: { unitIds: 1 }, ...ONE_BATCH })
    .toArray();
  const ranks = new Map(sortedUnitIds.map((id, rank) => [id, rank]));
  return new Map(
    payerAccounts.map(({ _id, unitIds }) => [
      _id,
      sortedUnitIds[Math.min(...unitIds.flatMap((id) => ranks.get(id) ?? []))],
    ]),
  );
}

const sumByCurrency = (amounts: readonly OpenAmount[]): UnitFigures["balances"] =>
  [...Map.groupBy(amounts, ({ _id }) => _id.currency)].map(
    ([currency, currencyAmounts]) => ({
      currency,
      balance: currencyAmounts.reduce((sum, { balance }) => sum + balance, 0),
      overdue: currencyAmounts.reduce((sum, { overdue }) => sum + overdue, 0),
    }),
  );
