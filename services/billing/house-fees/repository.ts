import type { Db, Filter } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import type { History } from "#shared/dated";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { save } from "#shared/mongo/save";
import { findOwedSince, type InvoiceDoc } from "../invoices/model.ts";
import { invoices } from "../invoices/repository.ts";
import { without } from "./calendar.ts";
import type { Holder } from "./holders.ts";
import type { Charges, PlanDoc } from "./plan.ts";
import type { Replaced } from "./replaced.ts";
import type { FeeUnitSchema, RunStatusSchema } from "./schemas.ts";
import type { CreditNote, Standing } from "./unit-history.ts";

export const RUNS = "charge_runs";
export const FEE_UNITS = "fee_units";

/** `_id` is the unit's id. */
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
  open: Charges["open"];
  /** It holds the charges of a spreadsheet. There is no plan, and `planId` is its own id. */
  imported?: true;
  /** The wrong invoices of which the managers have been told. */
  told?: string[];
  /** The text of its credit notes. */
  creditReason?: string;
  /** A correction has replaced some of its invoices. */
  hasReplaced?: true;
  /** The plan's amount when the whole run was last corrected or drafted anew. Absent: it was never corrected as a whole. */
  amount?: number;
}

export const isTakenBack = ({ status }: RunDoc): boolean =>
  status === "crediting" || status === "cancelled";

/** Inside or outside a transaction. */
export interface Finder<D> {
  find(filter: object, options?: object): { toArray(): Promise<D[]> };
}

const COMPARED = {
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
  mistake: 1,
  isDiscountConfirmed: 1,
  undecidedNoteIds: 1,
};
const OLDEST_FIRST = { projection: COMPARED, sort: { _id: 1 } };

function toStanding(invoice: InvoiceDoc): Standing[] {
  const { unitId, period } = invoice;
  return unitId && period
    ? [{ ...invoice, unitId, period, issuedAt: findOwedSince(invoice) }]
    : [];
}

const loadNotes = (invoices: Finder<InvoiceDoc>, filter: object): Promise<InvoiceDoc[]> =>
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
          createdAt: 1,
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

export async function standingIn(
  invoices: Finder<InvoiceDoc>,
  run: Pick<RunDoc, "_id"> | null,
): Promise<Standing[]> {
  if (!run) return [];
  const found = await invoices
    .find({ runId: run._id, status: { $ne: "void" } }, OLDEST_FIRST)
    .toArray();
  const $in = found.flatMap(({ _id, credited }) => (credited > 0 ? _id : []));
  const notes =
    $in.length > 0 ? await loadNotes(invoices, { "subject.id": { $in } }) : [];
  const byInvoice = Map.groupBy(notes, ({ corrects }) => corrects?.id);
  return found.flatMap(toStanding).map((invoice) => {
    const own = byInvoice.get(invoice._id) ?? [];
    const goodwill = own.reduce((sum, one) => sum + (one.isMistake ? 0 : one.total), 0);
    return {
      ...invoice,
      goodwill,
      notes: own.map(toNote),
      creditedAt: own.at(-1)?.createdAt,
    };
  });
}

export async function loadReplaced(
  invoices: Finder<InvoiceDoc>,
  run: RunDoc | null,
): Promise<Replaced[]> {
  if (!run?.hasReplaced) return [];
  const cancelled = { runId: run._id, status: "void", number: { $ne: null } };
  const found = await invoices.find(cancelled, OLDEST_FIRST).toArray();
  const $in = found.flatMap(({ undecidedNoteIds = [] }) => undecidedNoteIds);
  const notes = $in.length > 0 ? await loadNotes(invoices, { _id: { $in } }) : [];
  return [...Map.groupBy(found, ({ unitId }) => unitId).values()].flatMap((own) =>
    own.flatMap(({ granted, ...invoice }, at) => {
      const later = own.slice(at + 1).flatMap(({ period }) => period ?? []);
      return granted === undefined
        ? []
        : toStanding(invoice).map((one) => ({
            ...one,
            granted,
            notes: notes
              .filter(({ _id }) => invoice.undecidedNoteIds?.includes(_id))
              .map(toNote),
            days: without(one.period, later),
          }));
    }),
  );
}

/** @returns the run with its next version */
export const saveRun = (tx: Tx<"billing">, run: RunDoc): Promise<RunDoc> =>
  save(tx, runs, run, {});

/** @returns how many there were */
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

/** @throws NotFoundError, also if the actor doesn't manage the building */
export async function findPlan(db: Db, id: string, actor: Actor): Promise<PlanDoc> {
  const plan = await plans(db).findOne({ _id: id });
  if (!plan || !isManagerOf(actor, plan.buildingId))
    throw new NotFoundError("The charge plan");
  return plan;
}

/** @throws NotFoundError, also if the actor doesn't manage the building */
export async function findRun(db: Db, id: string, actor: Actor): Promise<RunDoc> {
  const run = await runs(db).findOne({ _id: id });
  if (!run || !isManagerOf(actor, run.buildingId)) throw new NotFoundError("The run");
  return run;
}
