/** A run charges a plan for one period. It creates drafts for a manager to review, then issues them in batches. */
import pLimit from "p-limit";
import type { Call, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type InvoiceDoc, newDraft } from "../invoicing/model.ts";
import { WORDS } from "../invoicing/pdf/words.ts";
import { INVOICES } from "../invoicing/repository.ts";
import { residentOf, type SettingsDoc, sellerOf } from "../invoicing/settings.ts";
import { WHOLE } from "../invoicing/tax.ts";
import { dueOn } from "./calendar.ts";
import type { Charge, Charges, PlanDoc } from "./plan.ts";
import { RUNS, type RunDoc } from "./repository.ts";

const QUESTIONS_AT_A_TIME = 16;

/** Looks up the payers' display names, keyed by user id. */
export async function namesOf(
  call: Call,
  charges: readonly Charge[],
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

/** A plan's charges for one period, with the data for their invoices. */
export interface Charging extends Charges {
  plan: PlanDoc;
  period: string;
  settings: SettingsDoc;
  currency: string;
  names: ReadonlyMap<string, string>;
}

/** The idempotency key that prevents a charge from being invoiced twice. */
const sourceOf = ({ plan, period }: Charging, { unitId, days }: Charge): string =>
  `fee/${plan._id}/${period}/${unitId}/${days.from}`;

function draftOf(charging: Charging, charge: Charge, now: Date): InvoiceDoc {
  const { plan, settings, currency, names } = charging;
  const { unitId, unitName, holder, days, amount } = charge;
  const { payerId, address } = holder;
  const name =
    holder.name ?? (names.get(payerId ?? "") || WORDS[settings.language].formerResident);
  const buyer = residentOf(settings, name, unitName);
  return newDraft(
    newId(),
    {
      buildingId: settings._id,
      payerId,
      account: payerId ?? unitId,
      unitId,
      currency,
      source: sourceOf(charging, charge),
      language: settings.language,
      paymentDays: settings.paymentDays,
      seller: sellerOf(settings),
      buyer: address === null ? buyer : { ...buyer, address },
      lines: [
        {
          text: `${plan.name}, ${unitName}`,
          quantity: WHOLE,
          unitPrice: amount,
          taxRate: plan.taxRate,
          taxCategory: plan.taxCategory,
        },
      ],
      period: days,
      dueAt: dueOn(
        days,
        Math.max(plan.dueDay, Number(days.from.slice(8))),
        settings.house.timeZone,
      ),
    },
    now,
  );
}

/** @throws AmountTooLargeError and other invoice validation errors, before anything is written */
export const draftsOf = (charging: Charging, now: Date): InvoiceDoc[] =>
  charging.charges.map((charge) => draftOf(charging, charge, now));

export interface Written {
  run: RunDoc;
  /** The newly inserted drafts. */
  added: InvoiceDoc[];
}

/** Writes the drafts of a run. Repeating it for the same plan and period only adds drafts for units not yet charged. */
export async function writeRun(
  tx: Tx<"billing">,
  { plan, period, open }: Charging,
  drafts: readonly InvoiceDoc[],
): Promise<Written> {
  const runs = tx.collection<RunDoc>(RUNS);
  const stamp = { version: 1, createdAt: tx.now, updatedAt: tx.now };
  const about = { planId: plan._id, buildingId: plan.buildingId, period };
  const known = await runs.findOne({ planId: plan._id, period });
  const run: RunDoc = known ?? {
    _id: newId(),
    ...about,
    status: "draft",
    open,
    ...stamp,
  };
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const there = await invoices
    .find({ runId: run._id }, { projection: { unitId: 1 } })
    .toArray();
  const charged = new Set(there.map(({ unitId }) => unitId));
  const added = drafts
    .filter(({ unitId }) => !charged.has(unitId))
    .map((draft) => ({ ...draft, runId: run._id }));
  if (added.length > 0) await invoices.insertMany(added);
  if (!known) await runs.insertOne(run);
  if (!known || added.length === 0) return { run, added };
  const status = run.status === "issued" ? "draft" : run.status;
  const after = { ...run, status, open, version: run.version + 1, updatedAt: tx.now };
  const { _id, ...fields } = after;
  await runs.updateOne({ _id }, { $set: fields });
  return { run: after, added };
}
