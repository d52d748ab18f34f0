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
import type { Holder } from "./holders.ts";
import type { Charges, PlanDoc } from "./plan.ts";
import type { FeeUnitSchema, RunStatusSchema } from "./schemas.ts";
import type { Standing } from "./unit-history.ts";

export const RUNS = "charge_runs";
export const FEE_UNITS = "fee_units";

/** `_id` is the unit's id. */
export interface FeeUnitDoc
  extends Omit<Static<typeof FeeUnitSchema>, "unitId" | "holders"> {
  _id: string;
  holders: (Holder & { email?: string | null })[] | null;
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
}

/** Inside or outside a transaction. */
export interface Finder<D> {
  find(filter: object, options?: object): { toArray(): Promise<D[]> };
}

export async function standingIn(
  invoices: Finder<InvoiceDoc>,
  run: Pick<RunDoc, "_id"> | null,
): Promise<Standing[]> {
  if (!run) return [];
  const projection = {
    unitId: 1,
    period: 1,
    number: 1,
    payerId: 1,
    account: 1,
    accountId: 1,
    recordId: 1,
    "buyer.name": 1,
    total: 1,
    credited: 1,
    rebate: 1,
    issuedAt: 1,
    owedSince: 1,
  };
  const found = await invoices
    .find({ runId: run._id, status: { $ne: "void" } }, { projection, sort: { _id: 1 } })
    .toArray();
  const $in = found.flatMap(({ _id, credited }) => (credited > 0 ? _id : []));
  const notes =
    $in.length > 0
      ? await invoices
          .find(
            { "subject.id": { $in }, kind: "credit_note", isMistake: { $ne: true } },
            { projection: { corrects: 1, total: 1 } },
          )
          .toArray()
      : [];
  const byInvoice = Map.groupBy(notes, ({ corrects }) => corrects?.id);
  return found.flatMap((invoice) => {
    const { _id, unitId, period } = invoice;
    const goodwill = (byInvoice.get(_id) ?? []).reduce(
      (sum, { total }) => sum + total,
      0,
    );
    return unitId && period
      ? { ...invoice, unitId, period, goodwill, issuedAt: findOwedSince(invoice) }
      : [];
  });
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
