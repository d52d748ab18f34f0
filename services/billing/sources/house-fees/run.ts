/**
 * A fee run is the batch of invoices that a fee plan produces for one period. They are created as drafts for a manager
 * to review, and are issued later.
 */
import { isDeepStrictEqual } from "node:util";
import pLimit from "p-limit";
import type { Call, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type InvoiceDoc, newDraft } from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import {
  type SettingsDoc,
  toResidentBuyer,
  toSeller,
} from "../../documents/invoices/settings.ts";
import { QUANTITY_ONE } from "../../documents/invoices/tax.ts";
import { computeDueTime, type Span } from "./calendar.ts";
import { compareRun, type PlanPeriod } from "./compare-run.ts";
import { RunBusyError } from "./errors.ts";
import { toAccountKeys } from "./identity.ts";
import type { Charge, PlanDoc } from "./plan.ts";
import {
  discardDrafts,
  loadActiveInvoices,
  loadReplacedInvoices,
  type RunDoc,
  runs,
  saveRun,
} from "./repository.ts";

const MAX_CONCURRENT_LOOKUPS = 16;

/** Looks up the payers' display names, keyed by user id. */
export async function loadPayerNames(
  call: Call,
  charges: readonly Pick<Charge, "holder">[],
): Promise<Map<string, string>> {
  const ids = new Set(
    charges.flatMap(({ holder: { payerId, name } }) =>
      payerId && name === null ? [payerId] : [],
    ),
  );
  const limit = pLimit(MAX_CONCURRENT_LOOKUPS);
  const loadName = async (userId: string) =>
    [userId, (await call("iam.userExists", { userId })).displayName] as const;
  return new Map(await Promise.all([...ids].map((userId) => limit(loadName, userId))));
}

/**
 * The data that is needed to turn a building's charges into invoices. `names` has the payers' display names by user id.
 */
export interface BillingContext {
  settings: SettingsDoc;
  currency: string;
  names: ReadonlyMap<string, string>;
}

/** A plan's charges for one period, with the data for their invoices. */
export interface ChargingContext extends BillingContext, PlanPeriod {
  charges: readonly Charge[];
}

/** The content of one invoice to a unit's payer. */
export interface DraftInput
  extends Omit<Charge, "days">,
    Pick<PlanDoc, "taxRate" | "taxCategory"> {
  text: string;
  days: Span | null;
  dueAt: Date;
  source: string;
}

export function toBuyer(
  { settings, names }: BillingContext,
  holder: Charge["holder"],
  unitName: string,
): InvoiceDoc["buyer"] {
  const { payerId, address } = holder;
  const name =
    holder.name ??
    (names.get(payerId ?? "") || invoiceWords(settings.language).formerResident);
  const buyer = toResidentBuyer(settings, name, unitName);
  return address === null ? buyer : { ...buyer, address };
}

/**
 * Builds a draft invoice with one line for a unit's payer.
 * @throws AmountTooLargeError and other invoice validation errors
 */
export function buildDraft(
  billing: BillingContext,
  input: DraftInput,
  now: Date,
): InvoiceDoc {
  const { settings, currency } = billing;
  const { unitId, unitName, holder, days, amount, taxRate, taxCategory } = input;
  const { payerId } = holder;
  const { recordId, accountId } = toAccountKeys(holder);
  return newDraft(
    newId(),
    {
      buildingId: settings._id,
      payerId,
      account: payerId ?? holder.formerPayerId ?? unitId,
      ...(recordId && { recordId }),
      ...(accountId && { accountId }),
      ...(input.rebate && { rebate: input.rebate }),
      unitId,
      currency,
      source: input.source,
      language: settings.language,
      paymentDays: settings.paymentDays,
      seller: toSeller(settings),
      buyer: toBuyer(billing, holder, unitName),
      lines: [
        {
          text: `${input.text}, ${unitName}`,
          quantity: QUANTITY_ONE,
          unitPrice: amount,
          taxRate,
          taxCategory,
        },
      ],
      period: days,
      dueAt: input.dueAt,
    },
    now,
  );
}

/**
 * Builds a draft invoice for each charge.
 * @param version the version of the fee run (the period's batch of invoices) once the drafts are added. It is part of
 * each draft's idempotency key, so that the same days can be charged again after a draft was discarded or an invoice
 * was cancelled.
 * @throws the errors of `buildDraft`
 */
export function buildDrafts(
  chargingContext: BillingContext & Pick<ChargingContext, "plan" | "period">,
  charges: readonly Charge[],
  now: Date,
  version = 1,
): InvoiceDoc[] {
  const { plan, period, settings } = chargingContext;
  const { name: text, taxRate, taxCategory } = plan;
  const dueTimeByFirstDay = new Map<string, Date>();
  return charges.map((charge) => {
    const { unitId, days, replaces } = charge;
    const day = Math.max(plan.dueDay, Number(days.from.slice(8)));
    const dueAt =
      dueTimeByFirstDay.get(days.from) ??
      computeDueTime(days, day, settings.house.timeZone);
    dueTimeByFirstDay.set(days.from, dueAt);
    const source = `fee/${plan._id}/${period}/${unitId}/${days.from}/${version}`;
    const input = { ...charge, text, taxRate, taxCategory, dueAt, source };
    return {
      ...buildDraft(chargingContext, input, now),
      ...(replaces && {
        bookedLike: `invoice.issued/${replaces._id}`,
        owedSince: replaces.issuedAt ?? now,
      }),
    };
  });
}

export interface WriteRunResult {
  run: RunDoc;
  /** The newly inserted drafts. */
  addedDrafts: InvoiceDoc[];
}

/**
 * Creates the draft invoices that are missing for a period, and replaces outdated drafts. Concurrent calls both write
 * the period's run document and therefore conflict, so no day is charged twice.
 * @throws RunBusyError
 */
export async function writeRun(
  tx: Tx<"billing">,
  chargingContext: ChargingContext,
): Promise<WriteRunResult> {
  const { plan, period } = chargingContext;
  const existingRun = await runs(tx).findOne({ planId: plan._id, period });
  if (existingRun?.status === "crediting") throw new RunBusyError(existingRun.status);
  const activeInvoices = await loadActiveInvoices(invoices(tx), existingRun);
  const replacedInvoices = await loadReplacedInvoices(invoices(tx), existingRun);
  const {
    missingCharges,
    open: unitsWithoutPayer,
    outdatedDrafts,
  } = compareRun(chargingContext, activeInvoices, replacedInvoices);
  if (
    existingRun &&
    missingCharges.length + outdatedDrafts.length === 0 &&
    isDeepStrictEqual(existingRun.open, unitsWithoutPayer)
  )
    return { run: existingRun, addedDrafts: [] };
  if (outdatedDrafts.length > 0)
    await discardDrafts(tx, { _id: { $in: outdatedDrafts.map(({ _id }) => _id) } });
  const runFields = { planId: plan._id, buildingId: plan.buildingId, period };
  const run = existingRun
    ? await reviseRun(
        tx,
        { ...existingRun, open: unitsWithoutPayer },
        missingCharges.length > 0,
      )
    : newRun({ _id: newId(), ...runFields, open: unitsWithoutPayer }, tx.now);
  if (!existingRun) await runs(tx).insertOne(run);
  // `amount` records the plan's amount at the period's last correction. If the period has no issued invoices, all its
  // drafts use the plan's current amount, so that amount is recorded instead.
  else if (
    existingRun.amount !== undefined &&
    activeInvoices.every(({ number }) => number === null)
  )
    await runs(tx).updateOne({ _id: run._id }, { $set: { amount: plan.amount } });
  const addedDrafts = buildDrafts(
    chargingContext,
    missingCharges,
    tx.now,
    run.version,
  ).map((draft) => ({
    ...draft,
    runId: run._id,
  }));
  if (addedDrafts.length > 0) await invoices(tx).insertMany(addedDrafts);
  return { run, addedDrafts };
}

export const newRun = (
  fields: Omit<RunDoc, "status" | "version" | "createdAt" | "updatedAt">,
  now: Date,
): RunDoc => ({ ...fields, status: "draft", version: 1, createdAt: now, updatedAt: now });

/**
 * Increments the version of a fee run (one period's batch of invoices). A finished run returns to the status `draft` if
 * it gets new drafts. Call this function before adding invoices to a run.
 */
export function reviseRun(
  tx: Tx<"billing">,
  run: RunDoc,
  hasNewDrafts: boolean,
): Promise<RunDoc> {
  const hasEnded = run.status === "issued" || run.status === "cancelled";
  return saveRun(tx, { ...run, status: hasNewDrafts && hasEnded ? "draft" : run.status });
}
