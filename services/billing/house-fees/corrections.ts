import type { Tx } from "#backbone";
import { type Refusal, refusalOf } from "#shared/domain/refusal";
import type { DbOrTx } from "#shared/mongo/collection";
import { discard, type InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { invoices, saveInvoice } from "../invoices/repository.ts";
import { issueAll } from "../issuing/issue.ts";
import { issueCredits } from "../issuing/issue-credit.ts";
import { suspendWriteOffs } from "../payers/write-off.ts";
import { decideNotes, type NoteAnswers, type NoteDecision } from "./credit-notes.ts";
import {
  type Checked,
  checkPayers,
  estimateGranted,
  findGranted,
  isMispriced,
  listRecharges,
} from "./differences.ts";
import { type Charge, type PlanDoc, type Pricing, pricePeriod } from "./plan.ts";
import { listOwedAgain, Rebates, type Replaced } from "./replaced.ts";
import {
  isTakenBack,
  loadReplaced,
  plans,
  type RunDoc,
  runs,
  standingIn,
} from "./repository.ts";
import { type Billing, draftsOf, reviseRun } from "./run.ts";
import {
  type FeeHistory,
  rewind,
  type Standing,
  type UnitFacts,
} from "./unit-history.ts";
import type { Occupancy } from "./units.ts";

/** The newest runs of a building are checked: two years of four monthly plans. */
export const CHECKED_RUNS = 100;
/** Invoices per request. Each takes up to three documents, during which the building's other invoices wait. */
export const CORRECTED_AT_ONCE = 50;

export interface Correction extends NoteDecision {
  /** It may be replaced already, if some of its days are owed again. */
  invoice: Standing;
  unitName: string;
  /** The part of the grant that no replacement takes off. */
  setOff?: number;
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

/** Whether it was written while a unit was removed by mistake, and so may have had that unit's part. */
const isFromMistake = ({ createdAt }: Standing, { units }: Pricing): boolean =>
  units.some(({ undoneRemovals = [] }) =>
    undoneRemovals.some(
      ({ at, undoneAt }) =>
        createdAt && new Date(at) <= createdAt && createdAt <= new Date(undoneAt),
    ),
  );

/** Returns the plan's former amounts, the latest first. Those before the run's corrected amount are left out, because they were wrong. */
function listAmountsSince(
  { amount, formerAmounts = [] }: PlanDoc,
  run: RunDoc,
): number[] {
  if (run.amount === undefined) return formerAmounts;
  return formerAmounts.slice(
    0,
    Math.max(0, [amount, ...formerAmounts].indexOf(run.amount)),
  );
}

/**
 * Another amount of a plan alone is corrected only for a named run: release 1.0.0 kept no earlier amounts, so a raise
 * would be charged for all past periods. Until then, another payer takes over an invoice's days at its price.
 * @returns those of the oldest run first
 */
export async function correctionsIn(
  source: DbOrTx,
  {
    id: buildingId,
    runId,
    ...answers
  }: NoteAnswers & { id: string; runId?: string | undefined },
  { unitsFor }: Occupancy,
): Promise<Findings> {
  const allPlans = await plans(source).find({ buildingId }).toArray();
  const newest = await runs(source)
    .find(
      { buildingId, imported: { $ne: true }, ...(runId && { _id: runId }) },
      { sort: { _id: -1 }, limit: CHECKED_RUNS },
    )
    .toArray();
  const found: Correction[] = [];
  const unpriced: Refusal[] = [];
  for (const run of newest.toReversed()) {
    const plan = allPlans.find(({ _id }) => _id === run.planId);
    if (!plan) continue;
    const standing = await standingIn(invoices(source), run);
    const replaced = await loadReplaced(invoices(source), run);
    const checked = checkRun(
      { run, plan, standing, replaced, answers },
      unitsFor(plan.payer),
      !!runId,
    );
    found.push(...checked.found);
    unpriced.push(...checked.unpriced);
  }
  return { found, unpriced };
}

interface Invoiced extends Pick<Correction, "run" | "plan"> {
  standing: readonly Standing[];
  replaced: readonly Replaced[];
  answers: NoteAnswers;
}

function checkRun(
  { run, plan, standing, replaced, answers }: Invoiced,
  units: readonly UnitFacts[],
  isNamed: boolean,
): Findings {
  const priceAt = (amount: number, known = units): Pricing =>
    pricePeriod({ ...plan, amount }, run.period, known, standing);
  const { formerAmounts = [] } = plan;
  const pricing = priceAt(plan.amount);
  const former = isNamed ? [] : listAmountsSince(plan, run).map((one) => priceAt(one));
  const runPricing = (run.amount !== undefined && former.at(-1)) || pricing;
  /** The pricing that explains an invoice's total. @throws as `priceOf` */
  function findFitting(invoice: Standing): Pricing {
    const fits = (one: Pricing): boolean => !isMispriced(one, invoice);
    return former.length === 0 || fits(pricing)
      ? pricing
      : (former.find(fits) ?? runPricing);
  }
  const lastDated = findLastDated(pricing);
  const rebates = new Rebates(pricing, standing, replaced);
  const findings: Findings = { found: [], unpriced: [] };
  function addFinding(find: () => Omit<Correction, "run" | "plan"> | undefined): void {
    try {
      const one = find();
      if (one) findings.found.push({ ...one, run, plan });
    } catch (error) {
      findings.unpriced = [refusalOf(run._id, error)];
    }
  }
  /** What its credit notes have granted beyond taking back an overcharge. */
  function sumGranted(invoice: Standing, fitting: Pricing): number {
    const { creditedAt } = invoice;
    if (!creditedAt) return 0;
    const then = units.map((unit) => rewind(unit, creditedAt));
    const pricings = [plan.amount, ...formerAmounts].map((amount) =>
      priceAt(amount, then),
    );
    return findGranted(fitting, invoice) ?? estimateGranted(invoice, pricings);
  }
  function replace(wrong: Checked, fitting: Pricing): Omit<Correction, "run" | "plan"> {
    const { invoice, unitName } = wrong;
    const decision = decideNotes(invoice, sumGranted(invoice, fitting), {
      pricing,
      replaced,
      answers,
    });
    const { grant } = decision;
    rebates.add(invoice, (invoice.rebate ?? 0) + grant.granted, grant);
    return {
      invoice,
      unitName,
      ...decision,
      setOff: rebates.findSetOff(invoice, grant),
      recharges: rebates.deduct(listRecharges(fitting, wrong)),
    };
  }
  const checked = checkPayers(pricing, standing);
  for (const one of checked)
    addFinding(() => {
      const { invoice, isWrong } = one;
      const { issuedAt } = invoice;
      const mayBeRepriced =
        issuedAt &&
        (isNamed || issuedAt.getTime() <= lastDated || isFromMistake(invoice, pricing));
      if (!isWrong && !mayBeRepriced) return undefined;
      const fitting = findFitting(invoice);
      return isWrong || isMispriced(fitting, invoice) ? replace(one, fitting) : undefined;
    });
  for (const invoice of isTakenBack(run) ? [] : replaced)
    addFinding(() => {
      const unit = pricing.units.find(({ unitId }) => unitId === invoice.unitId);
      if (!unit || listOwedAgain(unit, pricing, invoice, standing).length === 0)
        return undefined;
      const fitting = findFitting({ ...invoice, credited: 0 });
      const recharges = rebates.deduct(listOwedAgain(unit, fitting, invoice, standing));
      const grant = { granted: invoice.granted };
      return recharges[0] && { invoice, unitName: unit.name, grant, recharges };
    });
  // An unused discount is deducted from another invoice of its payer. That waits until the unit needs no other correction,
  // so that a manager's answers never change which invoices a request corrects.
  const busyUnitIds = new Set(findings.found.map(({ invoice }) => invoice.unitId));
  for (const candidate of checked)
    addFinding(() => {
      const {
        invoice,
        parts: [part],
      } = candidate;
      const { unitId } = invoice;
      if (
        !part ||
        busyUnitIds.has(unitId) ||
        !rebates.hasUnusedDiscount(unitId, part.holder)
      )
        return undefined;
      busyUnitIds.add(unitId);
      return replace(candidate, findFitting(invoice));
    });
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
  for (const { invoice, grant, recharges, plan, run: before } of corrections) {
    const wrong = (await invoices(tx).findOne({ _id: invoice._id })) as InvoiceDoc;
    const isDraft = wrong.status === "draft";
    const run = await reviseRun(
      tx,
      { ...(revised.get(before._id) ?? before), ...(!isDraft && { hasReplaced: true }) },
      isDraft,
    );
    revised.set(run._id, run);
    const charging = { ...billing, plan, period: run.period };
    const charges = recharges.map((one) =>
      isDraft ? one : { ...one, replaces: invoice },
    );
    const drafts = draftsOf(charging, charges, tx.now, run.version).map((draft) => ({
      ...draft,
      runId: run._id,
    }));
    written.push(
      ...(isDraft
        ? await replaceDraft(tx, wrong, drafts)
        : await replaceInvoice(tx, { ...wrong, ...grant }, drafts, billing)),
    );
  }
  return written;
}

/** Stores the plan's amount on a run whose invoices are all corrected, so that no later correction uses the earlier price. */
export async function storeRunAmount(
  tx: Tx<"billing">,
  { id: buildingId, runId }: { id: string; runId: string },
): Promise<void> {
  const run = await runs(tx).findOne({ _id: runId, buildingId });
  const plan = run && (await plans(tx).findOne({ _id: run.planId }));
  if (plan) await runs(tx).updateOne({ _id: runId }, { $set: { amount: plan.amount } });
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

async function cancel(tx: Tx<"billing">, wrong: InvoiceDoc): Promise<InvoiceDoc[]> {
  const reason = invoiceWords(wrong.language).otherDays({
    fee: wrong.lines[0]?.text ?? "",
  });
  await suspendWriteOffs(tx, wrong);
  await invoices(tx).updateOne(
    { _id: wrong._id },
    {
      $set: {
        granted: wrong.granted ?? 0,
        ...(wrong.isDiscountConfirmed && { isDiscountConfirmed: true }),
        ...(wrong.mistake && { mistake: wrong.mistake }),
        ...(wrong.undecidedNoteIds && { undecidedNoteIds: wrong.undecidedNoteIds }),
      },
    },
  );
  return issueCredits(tx, [wrong], { reason, isMistake: true });
}

async function replaceInvoice(
  tx: Tx<"billing">,
  wrong: InvoiceDoc,
  drafts: InvoiceDoc[],
  { settings }: Billing,
): Promise<InvoiceDoc[]> {
  const notes = wrong.status === "void" ? [] : await cancel(tx, wrong);
  if (drafts.length === 0) return notes;
  return [...notes, ...(await issueAll(tx, { settings, kind: "invoice", drafts }))];
}
