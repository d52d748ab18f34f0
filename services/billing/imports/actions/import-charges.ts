import type { Tx } from "#backbone";
import { inPieces, newId, PIECE } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { inWorker } from "#shared/workers/pool";
import { endOfDay } from "../../basics/days.ts";
import { periodOf } from "../../house-fees/calendar.ts";
import { houseFor } from "../../house-fees/charge.ts";
import { runs } from "../../house-fees/repository.ts";
import {
  type Billing,
  draftOf,
  type Item,
  namesOf,
  newRun,
} from "../../house-fees/run.ts";
import { TaxRateError } from "../../invoices/errors.ts";
import { checkManages, invoices } from "../../invoices/repository.ts";
import { compare, type Imported, type NewCharge, sourceOf } from "../compare-charges.ts";
import { ChargesInvalidError } from "../errors.ts";
import { loadLayouts, saveLayout } from "../layouts.ts";
import type { ChargeRow, readCharges } from "../read-charges.ts";

const read = inWorker<typeof readCharges>(
  new URL("../read-charges.ts", import.meta.url),
  "readCharges",
);

const told = <T>(all: readonly T[]): T[] => all.slice(0, TABLE_LIMITS.maxTold);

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
      ...sent
    } = params;
    checkManages(actor, id);
    if ((taxCategory === "S") !== taxRate > 0) throw new TaxRateError();
    const { settings, currency, occupancy } = await houseFor(
      { db: store.db, call, now },
      id,
    );
    const { timeZone } = settings.house;
    const units = occupancy.unitsFor(payer);
    const { rows, table, leftOut, layout, ...file } = await read(sent, {
      units,
      currency,
      timeZone,
      now,
      layouts: await loadLayouts(store.db, id, "charges"),
    });
    const names = await namesOf(
      call,
      rows.flatMap(({ holder }) => (holder ? { holder } : [])),
    );
    return store.inTransaction(
      async (tx) => {
        const { added, unchanged, ...compared } = compare(
          id,
          rows,
          await importedBefore(tx, id, rows),
        );
        const faults = [...file.faults, ...compared.faults];
        if (faults.length > 0 && !partial && !dryRun)
          throw new ChargesInvalidError(told(faults), faults.length);
        const writes = !dryRun && added.length > 0;
        if (!dryRun && rows.length > 0) await saveLayout(tx, id, "charges", layout);
        return {
          dryRun,
          runId: writes
            ? await write(tx, { settings, currency, names }, added, {
                taxRate,
                taxCategory,
              })
            : null,
          added: added.length,
          unchanged,
          total: added.reduce((sum, { amount }) => sum + amount, 0),
          charges: told(added).map(
            ({ holder: { payerId, name }, key, source, ...row }) => ({
              ...row,
              payerId,
              name: name ?? names.get(payerId ?? "") ?? null,
            }),
          ),
          rejected: told(faults),
          ...(file.warnings && { warnings: file.warnings }),
          ...(table && { table }),
          leftOut: told(leftOut),
          leftOutCount: leftOut.length,
        };
      },
      { group: `charges of ${id}` },
    );
  },
);

/** Keys begin with the due day, so one range of the index has all that the rows can repeat. */
async function importedBefore(
  tx: Tx<"billing">,
  buildingId: string,
  rows: readonly ChargeRow[],
): Promise<Imported[]> {
  const sources = rows.map(({ key }) => sourceOf(buildingId, key)).toSorted();
  const [first] = sources;
  if (first === undefined) return [];
  return invoices(tx)
    .find(
      { source: { $gte: first, $lt: `${sources.at(-1)}~` } },
      {
        projection: { kind: 1, source: 1, status: 1, total: 1, number: 1 },
        batchSize: PIECE,
      },
    )
    .toArray();
}

/** @returns the id of the new run */
async function write(
  tx: Tx<"billing">,
  billing: Billing,
  charges: readonly NewCharge[],
  tax: Pick<Item, "taxRate" | "taxCategory">,
): Promise<string> {
  const { _id: buildingId, house } = billing.settings;
  const runId = newId();
  const [firstDue = ""] = charges.map(({ due }) => due).toSorted();
  const period = periodOf("month", firstDue);
  await runs(tx).insertOne(
    newRun(
      { _id: runId, planId: runId, imported: true, buildingId, period, open: [] },
      tx.now,
    ),
  );
  const ends = new Map<string, Date>();
  for await (const some of inPieces(charges))
    await invoices(tx).insertMany(
      some.map((charge) => {
        const dueAt = ends.get(charge.due) ?? endOfDay(charge.due, house.timeZone);
        ends.set(charge.due, dueAt);
        return {
          ...draftOf(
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
