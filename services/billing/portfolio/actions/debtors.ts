import type { Db } from "mongodb";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { runs } from "../../house-fees/repository.ts";
import { settingsOf } from "../../invoices/repository.ts";
import { completePostingsOf } from "../../ledger/complete-postings.ts";
import { readCalendar } from "../../ledger/periods.ts";
import { accounts } from "../../payers/repository.ts";
import {
  type Standing,
  standingsOf,
  viewStanding,
  worstFirst,
} from "../../payers/standing.ts";
import { loadUnitNames } from "../../payers/unit-names.ts";
import { standingsOn } from "../../reports/standings-on.ts";
import { loadScope } from "../scope.ts";

async function loadStandings(
  db: Db,
  buildingIds: string[],
  date: string | undefined,
): Promise<Standing[]> {
  if (!date)
    return readSnapshot(db, (db) =>
      standingsOf({ db }, { buildingId: { $in: buildingIds } }),
    );
  const all: Standing[] = [];
  for (const id of buildingIds) {
    await completePostingsOf(db, id);
    const { timeZone } = await readCalendar(db, id);
    all.push(...(await readSnapshot(db, (db) => standingsOn(db, id, date, timeZone))));
  }
  return all;
}

export const listAllDebtors = implement(
  "billing.listAllDebtors",
  async ({ params, actor, store: { db }, call }) => {
    const { date, overdue, limit = 50 } = params;
    const buildingIds = await loadScope(db, actor, params.buildingIds);
    // Before the debts, so that none is missed of a run that ends in between.
    const issuing = await runs(db).findOne({
      buildingId: { $in: buildingIds },
      status: "issuing",
    });
    const standings = await loadStandings(db, buildingIds, date);
    const debts = standings
      .filter((one) => (overdue ? one.overdue : one.open) > 0)
      .sort(worstFirst);
    const shown = debts.slice(0, limit);
    const projection = { buildingId: 1, payerId: 1, name: 1, address: 1, unitIds: 1 };
    const found = await accounts(db)
      .find({ _id: { $in: shown.map(({ accountId }) => accountId) } }, { projection })
      .toArray();
    const byId = new Map(found.map((account) => [account._id, account]));
    const settings = await settingsOf(db)
      .find(
        { _id: { $in: [...new Set(found.map(({ buildingId }) => buildingId))] } },
        { projection: { "house.timeZone": 1 } },
      )
      .toArray();
    const zones = new Map(settings.map(({ _id, house }) => [_id, house.timeZone]));
    const names = await loadUnitNames(
      call,
      found.flatMap(({ unitIds }) => unitIds),
    );
    return {
      items: shown.flatMap((debt) => {
        const account = byId.get(debt.accountId);
        if (!account) return [];
        const { buildingId, payerId, name, address, unitIds } = account;
        const units = unitIds.map((unitId) => ({
          unitId,
          unitName: names.get(unitId) ?? "",
        }));
        return {
          ...viewStanding(debt, zones.get(buildingId) ?? "UTC"),
          buildingId,
          payerId,
          name,
          address,
          units,
        };
      }),
      count: debts.length,
      isIssuing: issuing !== null,
      totals: [...Map.groupBy(debts, ({ currency }) => currency)].map(
        ([currency, own]) => ({
          currency,
          open: own.reduce((sum, { open }) => sum + open, 0),
          overdue: own.reduce((sum, { overdue }) => sum + overdue, 0),
        }),
      ),
    };
  },
);
