/** Finds the fees of a building that went to the wrong payer, and replaces them. */
import type { Tx } from "#backbone";
import { discard, findOwedSince, type InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { INVOICES, saveInvoice } from "../invoices/repository.ts";
import { issueAll } from "../issuing/issue.ts";
import { issueCredits } from "../issuing/issue-credit.ts";
import { spanOf } from "./calendar.ts";
import { listUnitsIn, type PlanDoc, windowOf } from "./plan.ts";
import { type Finder, PLANS, RUNS, type RunDoc, standingIn } from "./repository.ts";
import { type Billing, draftsOf, reviseRun } from "./run.ts";
import type { Occupancy } from "./units.ts";
import { type Wrong, wrongAmong } from "./wrong-payers.ts";

/** The newest runs of a building are checked: two years of four monthly plans. */
export const CHECKED_RUNS = 100;
/** Invoices per request. Each takes up to three documents, during which the building's other invoices wait. */
export const CORRECTED_AT_ONCE = 50;

export interface Correction extends Wrong {
  run: RunDoc;
  plan: PlanDoc;
}

/** A database or a transaction. */
interface Reader {
  collection(name: string): unknown;
}

/** @returns those of the oldest run first */
export async function correctionsIn(
  reader: Reader,
  buildingId: string,
  { unitsFor, knownAs }: Occupancy,
): Promise<Correction[]> {
  const finder = <D>(name: string) => reader.collection(name) as Finder<D>;
  const plans = await finder<PlanDoc>(PLANS).find({ buildingId }).toArray();
  const runs = await finder<RunDoc>(RUNS)
    .find(
      { buildingId, imported: { $ne: true } },
      { sort: { _id: -1 }, limit: CHECKED_RUNS },
    )
    .toArray();
  const found: Correction[] = [];
  for (const run of runs.toReversed()) {
    const plan = plans.find(({ _id }) => _id === run.planId);
    const span = plan && spanOf(plan.interval, run.period);
    if (!span) continue;
    const standing = await standingIn(finder<InvoiceDoc>(INVOICES), run);
    const wrong = wrongAmong(
      standing,
      listUnitsIn(plan, span, unitsFor(plan.payer), standing),
      windowOf(plan, span),
      knownAs,
    );
    found.push(...wrong.map((one) => ({ ...one, run, plan })));
  }
  return found;
}

/**
 * An issued invoice is credited and its replacements are issued, all booked on its day; a draft is replaced by drafts.
 * @returns the credit notes and the replacements
 */
export async function correct(
  tx: Tx<"billing">,
  billing: Billing,
  corrections: readonly Correction[],
): Promise<InvoiceDoc[]> {
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const revised = new Map<string, RunDoc>();
  const written: InvoiceDoc[] = [];
  for (const { invoice, recharges, plan, run: before } of corrections) {
    const wrong = (await invoices.findOne({ _id: invoice._id })) as InvoiceDoc;
    const isDraft = wrong.status === "draft";
    const run = await reviseRun(tx, revised.get(before._id) ?? before, isDraft);
    revised.set(run._id, run);
    const charging = { ...billing, plan, period: run.period };
    const drafts = draftsOf(charging, recharges, tx.now, run.version).map((draft) => ({
      ...draft,
      runId: run._id,
    }));
    const replace = isDraft ? replaceDraft : replaceInvoice;
    written.push(...(await replace(tx, wrong, drafts, billing)));
  }
  return written;
}

async function replaceDraft(
  tx: Tx<"billing">,
  wrong: InvoiceDoc,
  drafts: InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  await saveInvoice(tx, discard(wrong, tx.now));
  if (drafts.length > 0) await tx.collection<InvoiceDoc>(INVOICES).insertMany(drafts);
  return drafts;
}

async function replaceInvoice(
  tx: Tx<"billing">,
  wrong: InvoiceDoc,
  replacements: InvoiceDoc[],
  { settings }: Billing,
): Promise<InvoiceDoc[]> {
  const reason = invoiceWords(wrong.language).otherDays({
    fee: wrong.lines[0]?.text ?? "",
  });
  const notes = await issueCredits(tx, [wrong], { reason, isMistake: true });
  const bookedLike = `invoice.issued/${wrong._id}`;
  const owedSince = findOwedSince(wrong) ?? tx.now;
  const drafts = replacements.map((draft) => ({ ...draft, bookedLike, owedSince }));
  if (drafts.length === 0) return notes;
  return [...notes, ...(await issueAll(tx, { settings, kind: "invoice", drafts }))];
}
