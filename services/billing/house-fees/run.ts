/** A run charges a plan for one period. It creates drafts for a manager to review, then issues them in batches. */
import { isDeepStrictEqual } from "node:util";
import pLimit from "p-limit";
import type { Call, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type InvoiceDoc, newDraft } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { invoices } from "../invoices/repository.ts";
import { residentOf, type SettingsDoc, sellerOf } from "../invoices/settings.ts";
import { WHOLE } from "../invoices/tax.ts";
import { dueOn, type Span } from "./calendar.ts";
import { compareRun, type PlanPeriod } from "./compare-run.ts";
import { RunBusyError } from "./errors.ts";
import { toAccountKeys } from "./identity.ts";
import type { Charge, PlanDoc } from "./plan.ts";
import {
  discardDrafts,
  loadReplaced,
  type RunDoc,
  runs,
  saveRun,
  standingIn,
} from "./repository.ts";

const QUESTIONS_AT_A_TIME = 16;

/** Looks up the payers' display names, keyed by user id. */
export async function namesOf(
  call: Call,
  charges: readonly Pick<Charge, "holder">[],
): Promise<Map<string, string>> {
  const ids = new Set(
    charges.flatMap(({ holder: { payerId, name } }) =>
      payerId && name === null ? [payerId] : [],
    ),
  );
  const limit = pLimit(QUESTIONS_AT_A_TIME);
  const ask = async (userId: string) =>
    [userId, (await call("iam.userExists", { userId })).displayName] as const;
  return new Map(await Promise.all([...ids].map((userId) => limit(ask, userId))));
}

/** What the invoices of a building need besides their charges. */
export interface Billing {
  settings: SettingsDoc;
  currency: string;
  names: ReadonlyMap<string, string>;
}

/** A plan's charges for one period, with the data for their invoices. */
export interface Charging extends Billing, PlanPeriod {
  charges: readonly Charge[];
}

/** What an invoice to the holder of a unit is about. */
export interface Item
  extends Omit<Charge, "days">,
    Pick<PlanDoc, "taxRate" | "taxCategory"> {
  text: string;
  days: Span | null;
  dueAt: Date;
  source: string;
}

export function toBuyer(
  { settings, names }: Billing,
  holder: Charge["holder"],
  unitName: string,
): InvoiceDoc["buyer"] {
  const { payerId, address } = holder;
  const name =
    holder.name ??
    (names.get(payerId ?? "") || invoiceWords(settings.language).formerResident);
  const buyer = residentOf(settings, name, unitName);
  return address === null ? buyer : { ...buyer, address };
}

/** @throws AmountTooLargeError and other invoice validation errors */
export function draftOf(billing: Billing, item: Item, now: Date): InvoiceDoc {
  const { settings, currency } = billing;
  const { unitId, unitName, holder, days, amount, taxRate, taxCategory } = item;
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
      ...(item.rebate && { rebate: item.rebate }),
      unitId,
      currency,
      source: item.source,
      language: settings.language,
      paymentDays: settings.paymentDays,
      seller: sellerOf(settings),
      buyer: toBuyer(billing, holder, unitName),
      lines: [
        {
          text: `${item.text}, ${unitName}`,
          quantity: WHOLE,
          unitPrice: amount,
          taxRate,
          taxCategory,
        },
      ],
      period: days,
      dueAt: item.dueAt,
    },
    now,
  );
}

/**
 * @param version of the run after they are added. Days can be charged again after a discard or a credit note, so it is
 * part of the idempotency key.
 * @throws as `draftOf`
 */
export function draftsOf(
  charging: Billing & Pick<Charging, "plan" | "period">,
  charges: readonly Charge[],
  now: Date,
  version = 1,
): InvoiceDoc[] {
  const { plan, period, settings } = charging;
  const { name: text, taxRate, taxCategory } = plan;
  const dueDays = new Map<string, Date>();
  return charges.map((charge) => {
    const { unitId, days, replaces } = charge;
    const day = Math.max(plan.dueDay, Number(days.from.slice(8)));
    const dueAt = dueDays.get(days.from) ?? dueOn(days, day, settings.house.timeZone);
    dueDays.set(days.from, dueAt);
    const source = `fee/${plan._id}/${period}/${unitId}/${days.from}/${version}`;
    const item = { ...charge, text, taxRate, taxCategory, dueAt, source };
    return {
      ...draftOf(charging, item, now),
      ...(replaces && {
        bookedLike: `invoice.issued/${replaces._id}`,
        owedSince: replaces.issuedAt ?? now,
      }),
    };
  });
}

export interface Written {
  run: RunDoc;
  /** The newly inserted drafts. */
  added: InvoiceDoc[];
}

/**
 * Drafts what is missing for a period, and replaces outdated drafts. Two writers conflict on the run, so that no day is
 * charged twice. @throws RunBusyError
 */
export async function writeRun(tx: Tx<"billing">, charging: Charging): Promise<Written> {
  const { plan, period } = charging;
  const known = await runs(tx).findOne({ planId: plan._id, period });
  if (known?.status === "crediting") throw new RunBusyError(known.status);
  const standing = await standingIn(invoices(tx), known);
  const replaced = await loadReplaced(invoices(tx), known);
  const { missing, open, outdated } = compareRun(charging, standing, replaced);
  if (
    known &&
    missing.length + outdated.length === 0 &&
    isDeepStrictEqual(known.open, open)
  )
    return { run: known, added: [] };
  if (outdated.length > 0)
    await discardDrafts(tx, { _id: { $in: outdated.map(({ _id }) => _id) } });
  const about = { planId: plan._id, buildingId: plan.buildingId, period };
  const run = known
    ? await reviseRun(tx, { ...known, open }, missing.length > 0)
    : newRun({ _id: newId(), ...about, open }, tx.now);
  if (!known) await runs(tx).insertOne(run);
  // A run without issued invoices is charged anew, so the amount to which it was once corrected no longer applies.
  else if (known.amount !== undefined && standing.every(({ number }) => number === null))
    await runs(tx).updateOne({ _id: run._id }, { $set: { amount: plan.amount } });
  const added = draftsOf(charging, missing, tx.now, run.version).map((draft) => ({
    ...draft,
    runId: run._id,
  }));
  if (added.length > 0) await invoices(tx).insertMany(added);
  return { run, added };
}

export const newRun = (
  fields: Omit<RunDoc, "status" | "version" | "createdAt" | "updatedAt">,
  now: Date,
): RunDoc => ({ ...fields, status: "draft", version: 1, createdAt: now, updatedAt: now });

/** Call it before invoices are added to a run. */
export function reviseRun(
  tx: Tx<"billing">,
  run: RunDoc,
  getsDrafts: boolean,
): Promise<RunDoc> {
  const hasEnded = run.status === "issued" || run.status === "cancelled";
  return saveRun(tx, { ...run, status: getsDrafts && hasEnded ? "draft" : run.status });
}
