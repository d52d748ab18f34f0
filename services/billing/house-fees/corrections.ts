import type { Tx } from "#backbone";
import { type Refusal, refusalOf } from "#shared/domain/refusal";
import type { DbOrTx } from "#shared/mongo/collection";
import { discard, findOwedSince, type InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { invoices, saveInvoice } from "../invoices/repository.ts";
import { issueAll } from "../issuing/issue.ts";
import { issueCredits } from "../issuing/issue-credit.ts";
import { type Checked, checkPayers, checkPrice, listRecharges } from "./differences.ts";
import { type Charge, type PlanDoc, type Pricing, pricePeriod } from "./plan.ts";
import { plans, type RunDoc, runs, standingIn } from "./repository.ts";
import { type Billing, draftsOf, reviseRun } from "./run.ts";
import type { FeeHistory, Standing, UnitFacts } from "./unit-history.ts";
import type { Occupancy } from "./units.ts";

/** The newest runs of a building are checked: two years of four monthly plans. */
export const CHECKED_RUNS = 100;
/** Invoices per request. Each takes up to three documents, during which the building's other invoices wait. */
export const CORRECTED_AT_ONCE = 50;

export interface Correction extends Checked {
  recharges: Charge[];
  run: RunDoc;
  plan: PlanDoc;
}

interface Findings {
  found: Correction[];
  unpriced: Refusal[];
}

/** When a change of a unit was last dated to the period's days, or before them. */
const findLastDated = ({ units, whole }: Pricing): number =>
  units
    .flatMap(({ history }) => Object.values(history ?? {}) as FeeHistory<unknown>[])
    .flatMap(({ changes }) => changes.filter(({ from }) => from && from <= whole.to))
    .reduce((last, { at }) => Math.max(last, Date.parse(at)), 0);

/** The pricing that explains an invoice's total. @throws as `priceOf` */
function findFitting(invoice: Standing, today: Pricing, former: Pricing[]): Pricing {
  const fits = (one: Pricing): boolean => !checkPrice(one, invoice).isMispriced;
  return former.length === 0 || fits(today) ? today : (former.find(fits) ?? today);
}

/**
 * Another amount of a plan alone is corrected only for a named run: release 1.0.0 kept no earlier amounts, so a raise
 * would be charged for all past periods. Until then, another payer takes over an invoice's days at its price.
 * @returns those of the oldest run first
 */
export async function correctionsIn(
  reader: DbOrTx,
  { id: buildingId, runId }: { id: string; runId?: string | undefined },
  { unitsFor }: Occupancy,
): Promise<Findings> {
  const ownPlans = await plans(reader).find({ buildingId }).toArray();
  const checkedRuns = await runs(reader)
    .find(
      { buildingId, imported: { $ne: true }, ...(runId && { _id: runId }) },
      { sort: { _id: -1 }, limit: CHECKED_RUNS },
    )
    .toArray();
  const found: Correction[] = [];
  const unpriced: Refusal[] = [];
  for (const run of checkedRuns.toReversed()) {
    const plan = ownPlans.find(({ _id }) => _id === run.planId);
    if (!plan) continue;
    const standing = await standingIn(invoices(reader), run);
    const checked = checkRun({ run, plan }, unitsFor(plan.payer), standing, !!runId);
    found.push(...checked.found);
    unpriced.push(...checked.unpriced);
  }
  return { found, unpriced };
}

function checkRun(
  { run, plan }: Pick<Correction, "run" | "plan">,
  units: readonly UnitFacts[],
  standing: readonly Standing[],
  isNamed: boolean,
): Findings {
  const priceAt = (amount: number): Pricing =>
    pricePeriod({ ...plan, amount }, run.period, units, standing);
  const pricing = priceAt(plan.amount);
  const former = isNamed ? [] : (plan.formerAmounts ?? []).map(priceAt);
  const lastDated = findLastDated(pricing);
  const findings: Findings = { found: [], unpriced: [] };
  for (const one of checkPayers(pricing, standing))
    try {
      const { issuedAt } = one.invoice;
      const mayBeRepriced = issuedAt && (isNamed || issuedAt.getTime() <= lastDated);
      if (!one.isWrong && !mayBeRepriced) continue;
      const fitting = findFitting(one.invoice, pricing, former);
      if (one.isWrong || checkPrice(fitting, one.invoice).isMispriced)
        findings.found.push({
          ...one,
          recharges: listRecharges(fitting, one),
          run,
          plan,
        });
    } catch (error) {
      findings.unpriced = [refusalOf(run._id, error)];
    }
  return findings;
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
  const revised = new Map<string, RunDoc>();
  const written: InvoiceDoc[] = [];
  for (const { invoice, recharges, plan, run: before } of corrections) {
    const wrong = (await invoices(tx).findOne({ _id: invoice._id })) as InvoiceDoc;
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
  if (drafts.length > 0) await invoices(tx).insertMany(drafts);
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
