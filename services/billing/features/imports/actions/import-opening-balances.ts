import type { Tx } from "#backbone";
import { implement } from "#shared/domain/implement";
import { inWorker } from "#shared/workers/pool";
import { issuingGroup } from "../../../books/issuing/issue.ts";
import { AccountBook } from "../../../books/payers/book.ts";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { checkDay } from "../../../documents/invoices/settings.ts";
import { loadBuildingContext } from "../../../sources/house-fees/load-charging.ts";
import { loadPayerNames } from "../../../sources/house-fees/run.ts";
import { existsOnDay } from "../../../sources/house-fees/unit-history.ts";
import { loadLayouts, saveLayout } from "../layouts.ts";
import { assignPayers } from "../opening-payers.ts";
import {
  compareOpeningBalances,
  findConflicts,
  postOpeningBalances,
  sumBalances,
} from "../openings.ts";
import type { readBalances } from "../read-amounts.ts";
import { buildReportOrThrow } from "../report.ts";

const readInWorker = inWorker<typeof readBalances>(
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
      ...input
    } = params;
    checkManages(actor, buildingId);
    const { settings, currency, occupancy } = await loadBuildingContext(
      { db: store.db, call, now },
      buildingId,
    );
    checkDay(day, settings, now);
    const { timeZone } = settings.house;
    const units = occupancy.listUnits(payer);
    const file = await readInWorker(
      { ...input, dryRun },
      {
        units,
        day,
        currency,
        timeZone,
        now,
        layouts: await loadLayouts(store.db, buildingId, "balances"),
      },
      positive,
    );
    const payerNames = await loadPayerNames(
      call,
      file.rows.flatMap(({ unit }) => unit.holders.map((holder) => ({ holder }))),
    );
    const sheet = assignPayers(file, day, {
      settings,
      currency,
      names: payerNames,
    });
    const commonFields = { buildingId, day, currency };
    const listedIds = new Set(
      file.rows.flatMap(({ unit, amount }) => (amount === null ? [] : unit.unitId)),
    );
    const omittedUnits = units.filter(
      (unit) => !listedIds.has(unit.unitId) && existsOnDay(unit, day),
    );

    const importBalances = async (tx: Tx<"billing">) => {
      const accountBook = new AccountBook(tx.now);
      const openingBalances = await compareOpeningBalances(
        tx,
        accountBook,
        commonFields,
        sheet.rows,
      );
      const changedBalances = openingBalances.filter(({ isChanged }) => isChanged);
      const conflicts = findConflicts(
        accountBook,
        changedBalances,
        omittedUnits,
        replace,
      );
      const report = buildReportOrThrow(
        { ...sheet, faults: [...sheet.faults, ...conflicts] },
        dryRun,
      );
      if (!dryRun) await saveLayout(tx, buildingId, "balances", file.layout);
      if (!dryRun && changedBalances.length > 0) {
        await postOpeningBalances(tx, accountBook, commonFields, changedBalances);
        publishCorrection(
          tx,
          "opening_balances_imported",
          { _id: buildingId, buildingId },
          { day, count: changedBalances.length },
        );
      }
      return {
        ...report,
        unchanged: openingBalances.length - changedBalances.length,
        debt: openingBalances.reduce((sum, { amount }) => sum + Math.max(0, amount), 0),
        credit: openingBalances.reduce(
          (sum, { amount }) => sum + Math.max(0, -amount),
          0,
        ),
        changes: changedBalances.map(({ accountId, rows, amount, storedItems }) => ({
          unitNames: rows.map(({ unitName }) => unitName),
          name: accountBook.accounts.get(accountId).name,
          before: storedItems.length > 0 ? sumBalances(storedItems) : null,
          ...(storedItems[0] && { beforeDay: storedItems[0].day }),
          amount,
        })),
      };
    };
    // Run this transaction in the same queue as the transactions that issue the building's invoices. Those create payer
    // accounts too, so running concurrently would cause write conflicts, and this long transaction would be retried
    // repeatedly.
    return store.inTransaction(importBalances, issuingGroup(buildingId));
  },
);
