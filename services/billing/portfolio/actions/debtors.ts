import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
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
import { standingsOn } from "../../reports/standings-on.ts";
import { loadScope } from "../scope.ts";

const NAMES_AT_ONCE = 500;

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

async function loadUnitNames(
  call: Call,
  ids: readonly string[],
): Promise<Map<string, string>> {
  const names = new Map<string, string>();
  for (let at = 0; at < ids.length; at += NAMES_AT_ONCE) {
    const answer = await call("residency.placeNames", {
      unitIds: ids.slice(at, at + NAMES_AT_ONCE),
    });
    for (const { id, name } of answer.names) names.set(id, name ?? "");
  }
  return names;
}

export const listAllDebtors = implement(
  "billing.listAllDebtors",
  async ({ params: { buildingIds, date, limit = 50 }, actor, store: { db }, call }) => {
    const standings = await loadStandings(
      db,
      await loadScope(db, actor, buildingIds),
      date,
    );
    const debts = standings.filter(({ open }) => open > 0).sort(worstFirst);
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
    const names = await loadUnitNames(call, [
      ...new Set(found.flatMap(({ unitIds }) => unitIds)),
    ]);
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
