import type { Tx } from "#backbone";
import { implement } from "#shared/domain/implement";
import { finding } from "#shared/tables/findings";
import { inWorker } from "#shared/workers/pool";
import { publishCorrection } from "../../basics/audit.ts";
import { houseFor } from "../../house-fees/charge.ts";
import { namesOf } from "../../house-fees/run.ts";
import { checkManages } from "../../invoices/repository.ts";
import { checkDay } from "../../invoices/settings.ts";
import { issuingGroup } from "../../issuing/issue.ts";
import { Book } from "../../payers/book.ts";
import { loadLayouts, saveLayout } from "../layouts.ts";
import { findPayers } from "../opening-payers.ts";
import { bookOpenings, loadOpenings, sumBalances } from "../openings.ts";
import type { readBalances } from "../read-amounts.ts";
import { reportOrRefuse } from "../report.ts";

const read = inWorker<typeof readBalances>(
  new URL("../read-amounts.ts", import.meta.url),
  "readBalances",
);

export const importOpeningBalances = implement(
  "billing.importOpeningBalances",
  async ({ params, actor, store, call, now }) => {
    const {
      id: buildingId,
      day,
      dryRun = false,
      replace,
      payer = "owner",
      positive = "debt",
      ...sent
    } = params;
    checkManages(actor, buildingId);
    const { settings, currency, occupancy } = await houseFor(
      { db: store.db, call, now },
      buildingId,
    );
    checkDay(day, settings, now);
    const { timeZone } = settings.house;
    const file = await read(
      sent,
      {
        units: occupancy.unitsFor(payer),
        day,
        currency,
        timeZone,
        now,
        layouts: await loadLayouts(store.db, buildingId, "balances"),
      },
      positive,
    );
    const names = await namesOf(
      call,
      file.rows.flatMap(({ unit }) => unit.holders.map((holder) => ({ holder }))),
    );
    const sheet = findPayers(file, day, {
      settings,
      currency,
      names,
    });
    const about = { buildingId, day, currency };

    const write = async (tx: Tx<"billing">) => {
      const book = new Book(tx.now);
      const all = await loadOpenings(tx, book, about, sheet.rows);
      const changed = all.filter(({ isChanged }) => isChanged);
      const kept = changed
        .filter(({ stored }) => stored.length > 0 && !replace)
        .map(({ rows }) => ({
          path: `line ${rows[0]?.line}, column amount`,
          ...finding(
            "BALANCE_DIFFERS",
            "differs from the payer's opening balance in amount or day; send replace=true to correct that",
          ),
        }));
      const report = reportOrRefuse(
        { ...sheet, faults: [...sheet.faults, ...kept] },
        dryRun,
      );
      if (!dryRun) await saveLayout(tx, buildingId, "balances", file.layout);
      if (!dryRun && changed.length > 0) {
        await bookOpenings(tx, book, about, changed);
        publishCorrection(
          tx,
          "opening_balances_imported",
          { _id: buildingId, buildingId },
          { day, count: changed.length },
        );
      }
      return {
        ...report,
        unchanged: all.length - changed.length,
        debt: all.reduce((sum, { amount }) => sum + Math.max(0, amount), 0),
        credit: all.reduce((sum, { amount }) => sum + Math.max(0, -amount), 0),
        changes: changed.map(({ accountId, rows, amount, stored }) => ({
          unitNames: rows.map(({ unitName }) => unitName),
          name: book.accounts.get(accountId).name,
          before: stored.length > 0 ? sumBalances(stored) : null,
          ...(stored[0] && { beforeDay: stored[0].day }),
          amount,
        })),
      };
    };
    // A run opens accounts too, and would make this long transaction run again with each batch.
    return store.inTransaction(write, issuingGroup(buildingId));
  },
);
