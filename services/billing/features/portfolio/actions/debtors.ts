import type { Db } from "mongodb";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { readCalendar } from "../../../books/ledger/periods.ts";
import {
  type AccountTotals,
  compareByOverdue,
  loadAccountTotals,
  viewAccountTotals,
} from "../../../books/payers/balances.ts";
import { accounts } from "../../../books/payers/repository.ts";
import { loadUnitNames } from "../../../books/payers/unit-names.ts";
import { billingSettings } from "../../../documents/invoices/repository.ts";
import { runs } from "../../../sources/house-fees/repository.ts";
import { loadBalancesOnDay } from "../../reports/balances-on-day.ts";
import { loadManagedBuildingIds } from "../scope.ts";

async function loadAccountBalances(
  db: Db,
  buildingIds: string[],
  date: string | undefined,
): Promise<AccountTotals[]> {
  if (!date)
    return readSnapshot(db, (db) =>
      loadAccountTotals({ db }, { buildingId: { $in: buildingIds } }),
    );
  const balances: AccountTotals[] = [];
  for (const id of buildingIds) {
    const { timeZone } = await readCalendar(db, id);
    balances.push(
      ...(await readSnapshot(db, (db) => loadBalancesOnDay(db, id, date, timeZone))),
    );
  }
  return balances;
}

export const listAllDebtors = implement(
  "billing.listAllDebtors",
  async ({ params, actor, store: { db }, call }) => {
    const { date, overdue, limit = 50 } = params;
    const buildingIds = await loadManagedBuildingIds(db, actor, params.buildingIds);
    // The check for a batch of invoices that is still being issued comes before reading the debts. In the opposite
    // order, the batch could finish between the two reads, and the response would show incomplete debts with
    // `isIssuing: false`.
    const issuingRun = await runs(db).findOne({
      buildingId: { $in: buildingIds },
      status: "issuing",
    });
    const balances = await loadAccountBalances(db, buildingIds, date);
    const debts = balances
      .filter((balance) => (overdue ? balance.overdue : balance.open) > 0)
      .sort(compareByOverdue);
    const listedDebts = debts.slice(0, limit);
    const projection = { buildingId: 1, payerId: 1, name: 1, address: 1, unitIds: 1 };
    const payerAccounts = await accounts(db)
      .find(
        { _id: { $in: listedDebts.map(({ accountId }) => accountId) } },
        { projection },
      )
      .toArray();
    const byId = new Map(payerAccounts.map((account) => [account._id, account]));
    const settings = await billingSettings(db)
      .find(
        { _id: { $in: [...new Set(payerAccounts.map(({ buildingId }) => buildingId))] } },
        { projection: { "house.timeZone": 1 } },
      )
      .toArray();
    const zones = new Map(settings.map(({ _id, house }) => [_id, house.timeZone]));
    const names = await loadUnitNames(
      call,
      payerAccounts.flatMap(({ unitIds }) => unitIds),
    );
    return {
      items: listedDebts.flatMap((debt) => {
        const account = byId.get(debt.accountId);
        if (!account) return [];
        const { buildingId, payerId, name, address, unitIds } = account;
        const units = unitIds.map((unitId) => ({
          unitId,
          unitName: names.get(unitId) ?? "",
        }));
        return {
          ...viewAccountTotals(debt, zones.get(buildingId) ?? "UTC"),
          buildingId,
          payerId,
          name,
          address,
          units,
        };
      }),
      count: debts.length,
      isIssuing: issuingRun !== null,
      totals: [...Map.groupBy(debts, ({ currency }) => currency)].map(
        ([currency, currencyDebts]) => ({
          currency,
          open: currencyDebts.reduce((sum, { open }) => sum + open, 0),
          overdue: currencyDebts.reduce((sum, { overdue }) => sum + overdue, 0),
        }),
      ),
    };
  },
);
