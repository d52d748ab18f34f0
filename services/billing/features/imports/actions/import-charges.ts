import type { Tx } from "#backbone";
import { CHUNK_SIZE, inChunks, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { inWorker } from "#shared/workers/pool";
import { endOfDay } from "../../../documents/basics/days.ts";
import { TaxRateError } from "../../../documents/invoices/errors.ts";
import { checkManages, invoices } from "../../../documents/invoices/repository.ts";
import { dayToPeriod } from "../../../sources/house-fees/calendar.ts";
import { loadBuildingContext } from "../../../sources/house-fees/load-charging.ts";
import { runs } from "../../../sources/house-fees/repository.ts";
import {
  type BillingContext,
  buildDraft,
  type DraftInput,
  loadPayerNames,
  newRun,
} from "../../../sources/house-fees/run.ts";
import {
  buildSourcePrefix,
  compareCharges,
  type ImportedInvoice,
  type NewCharge,
} from "../compare-charges.ts";
import { ChargesInvalidError } from "../errors.ts";
import { loadLayouts, saveLayout } from "../layouts.ts";
import type { ChargeRow, readCharges } from "../read-charges.ts";

const readInWorker = inWorker<typeof readCharges>(
  new URL("../read-charges.ts", import.meta.url),
  "readCharges",
);

const limitForResponse = <T>(list: readonly T[]): T[] =>
  list.slice(0, TABLE_LIMITS.maxTold);

export const importCharges = implement(
  "billing.importCharges",
  async ({ params, actor, store, call, now }) => {
    const {
      id,
      dryRun = false,
      partial = false,
      payer = "owner",
      taxRate = 0,
      taxCategory = taxRate > 0 ? "S" : "E",
      ...input
    } = params;
    checkManages(actor, id);
    if ((taxCategory === "S") !== taxRate > 0) throw new TaxRateError();
    const { settings, currency, occupancy } = await loadBuildingContext(
      { db: store.db, call, now },
      id,
    );
    const { timeZone } = settings.house;
    const units = occupancy.listUnits(payer);
    const { rows, table, leftOut, layout, ...file } = await readInWorker(
      { ...input, dryRun },
      {
        units,
        currency,
        timeZone,
        now,
        layouts: await loadLayouts(store.db, id, "charges"),
      },
    );
    const payerNames = await loadPayerNames(
      call,
      rows.flatMap(({ holder }) => (holder ? { holder } : [])),
    );
    return store.inTransaction(
      async (tx) => {
        const { added, unchanged, ...comparison } = compareCharges(
          id,
          rows,
          await loadImportedInvoices(tx, id, rows),
        );
        const faults = [...file.faults, ...comparison.faults];
        if (faults.length > 0 && !partial && !dryRun)
          throw new ChargesInvalidError(limitForResponse(faults), faults.length);
        const shouldWrite = !dryRun && added.length > 0;
        if (!dryRun && rows.length > 0) await saveLayout(tx, id, "charges", layout);
        return {
          dryRun,
          runId: shouldWrite
            ? await createDraftRun(tx, { settings, currency, names: payerNames }, added, {
                taxRate,
                taxCategory,
              })
            : null,
          added: added.length,
          unchanged,
          total: added.reduce((sum, { amount }) => sum + amount, 0),
          charges: limitForResponse(added).map(
            ({ holder: { payerId, name }, key, source, ...row }) => ({
              ...row,
              payerId,
              name: name ?? payerNames.get(payerId ?? "") ?? null,
            }),
          ),
          rejected: limitForResponse(faults),
          ...(file.warnings && { warnings: file.warnings }),
          ...(table && { table }),
          leftOut: limitForResponse(leftOut),
          leftOutCount: leftOut.length,
        };
      },
      { group: `charges of ${id}` },
    );
  },
);

/**
 * Loads the invoices from earlier imports that the rows may duplicate. An imported invoice's `source` contains its
 * row's key, which begins with the due day. So one index scan from the earliest to the latest key finds all candidates.
 */
async function loadImportedInvoices(
  tx: Tx<"billing">,
  buildingId: string,
  rows: readonly ChargeRow[],
): Promise<ImportedInvoice[]> {
  const sources = rows.map(({ key }) => buildSourcePrefix(buildingId, key)).toSorted();
  const [firstSource] = sources;
  if (firstSource === undefined) return [];
  return invoices(tx)
    .find(
      { source: { $gte: firstSource, $lt: `${sources.at(-1)}~` } },
      {
        projection: { kind: 1, source: 1, status: 1, total: 1, number: 1 },
        batchSize: CHUNK_SIZE,
      },
    )
    .toArray();
}

/**
 * Creates a run (a group of invoices that are issued together) with one draft for each charge. A negative charge
 * becomes a credit note.
 * @returns the id of the new run
 */
async function createDraftRun(
  tx: Tx<"billing">,
  billing: BillingContext,
  charges: readonly NewCharge[],
  tax: Pick<DraftInput, "taxRate" | "taxCategory">,
): Promise<string> {
  const { _id: buildingId, house } = billing.settings;
  const runId = newId();
  const [firstDueDay = ""] = charges.map(({ due }) => due).toSorted();
  const period = dayToPeriod("month", firstDueDay);
  await runs(tx).insertOne(
    newRun(
      { _id: runId, planId: runId, imported: true, buildingId, period, open: [] },
      tx.now,
    ),
  );
  const dueTimes = new Map<string, Date>();
  for await (const chunk of inChunks(charges))
    await invoices(tx).insertMany(
      chunk.map((charge) => {
        const dueAt = dueTimes.get(charge.due) ?? endOfDay(charge.due, house.timeZone);
        dueTimes.set(charge.due, dueAt);
        return {
          ...buildDraft(
            billing,
            { ...charge, ...tax, amount: Math.abs(charge.amount), days: null, dueAt },
            tx.now,
          ),
          ...(charge.amount < 0 && {
            kind: "credit_note" as const,
            paymentDays: null,
            dueAt: null,
          }),
          runId,
        };
      }),
    );
  return runId;
}
