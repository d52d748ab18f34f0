import type { Tx } from "#backbone";
import { implement } from "#shared/domain/implement";
import { createFinding } from "#shared/tables/findings";
import { inWorker } from "#shared/workers/pool";
import { publishCorrection } from "../../basics/audit.ts";
import { loadBuildingContext } from "../../house-fees/load-charging.ts";
import { loadPayerNames } from "../../house-fees/run.ts";
import { checkManages } from "../../invoices/repository.ts";
import { checkDay } from "../../invoices/settings.ts";
import { issuingGroup } from "../../issuing/issue.ts";
import { AccountBook } from "../../payers/book.ts";
import { loadLayouts, saveLayout } from "../layouts.ts";
import { assignPayers } from "../opening-payers.ts";
import { compareOpeningBalances, postOpeningBalances, sumBalances } from "../openings.ts";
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
    const file = await readInWorker(
      input,
      {
        units: occupancy.listUnits(payer),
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

    const importBalances = async (tx: Tx<"billing">) => {
      const accountBook = new AccountBook(tx.now);
      const openingBalances = await compareOpeningBalances(
        tx,
        accountBook,
        commonFields,
        sheet.rows,
      );
      const changedBalances = openingBalances.filter(({ isChanged }) => isChanged);
      const conflicts = changedBalances
        .filter(({ storedItems }) => storedItems.length > 0 && !replace)
        .map(({ rows }) => ({
          path: `line ${rows[0]?.line}, column amount`,
          ...createFinding(
            "BALANCE_DIFFERS",
            "differs from the payer's opening balance in amount or day; send replace=true to correct that",
          ),
        }));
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
