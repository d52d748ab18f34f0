import type { Db, Filter } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { save } from "#shared/mongo/save";
import type { History } from "#shared/value-history";
import { findOwedSince, type InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { subtractSpans } from "./calendar.ts";
import { GUESS_FIELDS } from "./earlier-invoices.ts";
import type { Holder } from "./holders.ts";
import type { PeriodCharges, PlanDoc } from "./plan.ts";
import type { FeeUnitSchema, RunStatusSchema } from "./schemas.ts";
import type { CreditNote, FeeInvoice, ReplacedInvoice } from "./unit-history.ts";

export const RUNS = "charge_runs";
export const FEE_UNITS = "fee_units";

/** The share, area and payers that a manager has set for a unit's fees. `_id` is the unit's id. */
export interface FeeUnitDoc
  extends Omit<Static<typeof FeeUnitSchema>, "unitId" | "holders"> {
  _id: string;
  holders: (Holder & { email?: string | null; relation?: PlanDoc["payer"] })[] | null;
  history?: Partial<Record<"share" | "area", History<number | null>>>;
}

export interface RunDoc extends ResourceDoc {
  planId: string;
  buildingId: string;
  period: string;
  status: Static<typeof RunStatusSchema>;
  /** The units with days for which no payer is known. */
  open: PeriodCharges["open"];
  /**
   * Set if this batch of invoices was imported from a spreadsheet instead of computed from a fee plan. There is no plan
   * then, so `planId` repeats this document's own id.
   */
  imported?: true;
  /** The ids of the wrong invoices that the managers have already been notified of. */
  told?: string[];
  /** The reason for cancelling the whole run. It becomes the text of the credit notes. */
  creditReason?: string;
  /** Set once a correction has replaced an issued invoice of this run. */
  hasReplaced?: true;
  /**
   * The fee plan's amount when all invoices of this run were last corrected or drafted again. It is absent if they were
   * never corrected all together.
   */
  amount?: number;
}

export const isBeingOrWasCancelled = ({ status }: RunDoc): boolean =>
  status === "crediting" || status === "cancelled";

/** A collection that can be queried, either inside or outside a transaction. */
export interface QueryableCollection<D> {
  find(filter: object, options?: object): { toArray(): Promise<D[]> };
}

const FEE_INVOICE_FIELDS = {
  unitId: 1,
  period: 1,
  number: 1,
  total: 1,
  credited: 1,
  rebate: 1,
  granted: 1,
  payerId: 1,
  account: 1,
  accountId: 1,
  recordId: 1,
  "buyer.name": 1,
  issuedAt: 1,
  owedSince: 1,
  createdAt: 1,
  isDiscountConfirmed: 1,
  confirmedNotes: 1,
  ...GUESS_FIELDS,
};

/** Loads a run's matching invoices, oldest first. They are sorted here, so that MongoDB doesn't scan the `_id` index. */
async function loadRunInvoices(
  invoices: QueryableCollection<InvoiceDoc>,
  { _id: runId, buildingId }: RunDoc,
  filter: Filter<InvoiceDoc>,
  unitIds: readonly string[] | undefined,
): Promise<InvoiceDoc[]> {
  const unitFilter = unitIds && { buildingId, unitId: { $in: unitIds } };
  const docs = await invoices
    .find({ runId, ...filter, ...unitFilter }, { projection: FEE_INVOICE_FIELDS })
    .toArray();
  return docs.sort((a, b) => (a._id < b._id ? -1 : 1));
}

function toFeeInvoice(invoice: InvoiceDoc): FeeInvoice[] {
  const { unitId, period } = invoice;
  return unitId && period
    ? [{ ...invoice, unitId, period, issuedAt: findOwedSince(invoice) }]
    : [];
}

const loadNotes = (
  invoices: QueryableCollection<InvoiceDoc>,
  filter: object,
): Promise<InvoiceDoc[]> =>
  invoices
    .find(
      { ...filter, kind: "credit_note" },
      {
        projection: {
          corrects: 1,
          number: 1,
          "lines.text": 1,
          total: 1,
          isMistake: 1,
        },
        sort: { _id: 1 },
      },
    )
    .toArray();

const toNote = ({ _id, number, lines, total, isMistake }: InvoiceDoc): CreditNote => ({
  id: _id,
  number: number ?? "",
  text: lines[0]?.text ?? "",
  amount: total,
  isMistake: isMistake === true,
});

const omitConfirmed = (
  notes: readonly InvoiceDoc[],
  { confirmedNotes }: FeeInvoice,
): InvoiceDoc[] => notes.filter(({ _id }) => !confirmedNotes?.ids.includes(_id));

/**
 * Loads the drafts and invoices of a fee run (one period's batch of invoices), together with their credit notes.
 * Discarded drafts and cancelled invoices are left out. `unitIds` limits the units.
 */
export async function loadActiveInvoices(
  invoices: QueryableCollection<InvoiceDoc>,
  run: RunDoc | null,
  unitIds?: readonly string[],
): Promise<FeeInvoice[]> {
  if (!run) return [];
  const docs = await loadRunInvoices(invoices, run, { status: { $ne: "void" } }, unitIds);
  const $in = docs.flatMap(({ _id, credited }) => (credited > 0 ? _id : []));
  const notes =
    $in.length > 0 ? await loadNotes(invoices, { "subject.id": { $in } }) : [];
  const byInvoice = Map.groupBy(notes, ({ corrects }) => corrects?.id);
  return docs.flatMap(toFeeInvoice).map((invoice) => {
    const openNotes = omitConfirmed(byInvoice.get(invoice._id) ?? [], invoice);
    const goodwill = openNotes.reduce(
      (sum, note) => sum + (note.isMistake ? 0 : note.total),
      0,
    );
    return { ...invoice, goodwill, notes: openNotes.map(toNote) };
  });
}

/**
 * Loads the invoices of a fee run (one period's batch of invoices) that were cancelled and replaced because they were
 * wrong. `unitIds` limits the units.
 */
export async function loadReplacedInvoices(
  invoices: QueryableCollection<InvoiceDoc>,
  run: RunDoc | null,
  unitIds?: readonly string[],
): Promise<ReplacedInvoice[]> {
  if (!run?.hasReplaced) return [];
  const cancelledFilter = { status: "void" as const, number: { $ne: null } };
  const docs = await loadRunInvoices(invoices, run, cancelledFilter, unitIds);
  const $in = docs.map(({ _id }) => _id);
  const notes = await loadNotes(invoices, { "subject.id": { $in } });
  const byInvoice = Map.groupBy(notes, ({ corrects }) => corrects?.id);
  return [...Map.groupBy(docs, ({ unitId }) => unitId).values()].flatMap((unitInvoices) =>
    unitInvoices.flatMap(({ granted, ...invoice }, index) => {
      const laterPeriods = unitInvoices
        .slice(index + 1)
        .flatMap(({ period }) => period ?? []);
      return granted === undefined
        ? []
        : toFeeInvoice(invoice).map((feeInvoice) => ({
            ...feeInvoice,
            granted,
            // The last credit note is the one with which the correction has cancelled the invoice.
            ownNotes: omitConfirmed(
              byInvoice.get(invoice._id)?.slice(0, -1) ?? [],
              feeInvoice,
            ).map(toNote),
            days: subtractSpans(feeInvoice.period, laterPeriods),
          }));
    }),
  );
}

/** Saves a fee run (one period's batch of invoices), and returns it with its incremented version. */
export const saveRun = (tx: Tx<"billing">, run: RunDoc): Promise<RunDoc> =>
  save(tx, runs, run, {});

/** Discards the drafts that match the filter, and returns their number. */
export async function discardDrafts(
  tx: Tx<"billing">,
  filter: Filter<InvoiceDoc>,
): Promise<number> {
  const { modifiedCount } = await invoices(tx).updateMany(
    { ...filter, status: "draft" },
    { $set: { status: "void", updatedAt: tx.now }, $inc: { version: 1 } },
  );
  return modifiedCount;
}

export const plans = declareCollection<PlanDoc>("charge_plans");
export const runs = declareCollection<RunDoc>(RUNS);
export const feeUnits = declareCollection<FeeUnitDoc>(FEE_UNITS);

export async function ensureFeeIndexes(db: Db): Promise<void> {
  await Promise.all([
    plans(db).createIndex({ buildingId: 1, _id: -1 }),
    runs(db).createIndexes([
      { key: { planId: 1, period: 1 }, unique: true },
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1 }, partialFilterExpression: { status: "issuing" } },
    ]),
    feeUnits(db).createIndex({ buildingId: 1, _id: -1 }),
  ]);
}

/**
 * Loads a plan for a manager of its building.
 * @throws NotFoundError if the plan doesn't exist, or the actor doesn't manage its building
 */
export async function findPlan(db: Db, id: string, actor: Actor): Promise<PlanDoc> {
  const plan = await plans(db).findOne({ _id: id });
  if (!plan || !isManagerOf(actor, plan.buildingId))
    throw new NotFoundError("The charge plan");
  return plan;
}

/**
 * Loads a fee run (one period's batch of invoices) for a manager of its building.
 * @throws NotFoundError if the run doesn't exist, or the actor doesn't manage its building
 */
export async function findRun(db: Db, id: string, actor: Actor): Promise<RunDoc> {
  const run = await runs(db).findOne({ _id: id });
  if (!run || !isManagerOf(actor, run.buildingId)) throw new NotFoundError("The run");
  return run;
}
