import type { Tx } from "#backbone";
import { type Refusal, toRefusal } from "#shared/domain/refusal";
import type { DbOrTx } from "#shared/mongo/collection";
import { type InvoiceDoc, toDiscardedDraft } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { invoices, saveInvoice } from "../invoices/repository.ts";
import { issueAll } from "../issuing/issue.ts";
import { issueCredits } from "../issuing/issue-credit.ts";
import { suspendWriteOffs } from "../payers/write-off.ts";
import {
  type CheckedInvoice,
  checkPayers,
  estimateDiscount,
  findDiscount,
  isMispriced,
  listRecharges,
} from "./check-invoices.ts";
import { decideNotes, type NoteAnswers, type NoteDecision } from "./credit-notes.ts";
import { type Charge, type PlanDoc, type Pricing, pricePeriod } from "./plan.ts";
import { listNewlyOwedCharges, Rebates, type ReplacedInvoice } from "./rebates.ts";
import {
  isBeingOrWasCancelled,
  loadActiveInvoices,
  loadReplacedInvoices,
  plans,
  type RunDoc,
  runs,
} from "./repository.ts";
import { type BillingContext, buildDrafts, reviseRun } from "./run.ts";
import {
  type BillableUnit,
  type FeeHistory,
  type FeeInvoice,
  withoutLaterChanges,
} from "./unit-history.ts";
import type { Occupancy } from "./units.ts";

/**
 * The number of a building's newest fee runs (batches of invoices for one plan and period) that are checked for wrong
 * invoices. With four monthly plans, 100 runs cover two years.
 */
export const MAX_CHECKED_RUNS = 100;
/**
 * The maximum number of invoices that one request corrects. Each correction renders several documents, and the
 * building's other invoices have to wait during that time.
 */
export const MAX_CORRECTIONS_PER_REQUEST = 50;

export interface Correction extends NoteDecision {
  /**
   * The wrong invoice or draft. It can also be an invoice that an earlier correction has cancelled, if some of its days
   * had no payer then but have a payer now.
   */
  invoice: FeeInvoice;
  unitName: string;
  /**
   * The part of the invoice's credit notes that refunded days which the payer doesn't owe. The new invoices leave out
   * those days anyway, so this amount is not deducted from them.
   */
  setOff?: number;
  /** The charges that replace the wrong invoice. */
  recharges: Charge[];
  run: RunDoc;
  plan: PlanDoc;
}

interface CheckResult {
  corrections: Correction[];
  unpriced: Refusal[];
}

/**
 * Returns when a manager last entered a change to a unit, such as a new area, that takes effect in or before this
 * period. An invoice that was issued before then may have the wrong price. Changes without an effective date (`from`)
 * are ignored, and the result is 0 if there is no change.
 */
const findLastUnitChangeTime = ({ units, periodSpan }: Pricing): number =>
  units
    .flatMap(({ history }) => Object.values(history ?? {}) as FeeHistory<unknown>[])
    .flatMap(({ changes }) => changes.filter(({ from }) => from && from <= periodSpan.to))
    .reduce((latestTime, { at }) => Math.max(latestTime, Date.parse(at)), 0);

/**
 * Returns whether the invoice was created while one of the building's units was removed by mistake. The remaining units
 * may then have shared the removed unit's fee, so the invoice's price must be checked.
 */
const wasCreatedWhileUnitRemoved = (
  { createdAt }: FeeInvoice,
  { units }: Pricing,
): boolean =>
  units.some(({ undoneRemovals = [] }) =>
    undoneRemovals.some(
      ({ at, undoneAt }) =>
        createdAt && new Date(at) <= createdAt && createdAt <= new Date(undoneAt),
    ),
  );

/**
 * Returns the fee plan's former amounts on which this period's invoices may be based, the latest first. If a manager
 * has corrected all of these invoices to `run.amount`, older amounts are left out, because no invoice uses them any
 * more.
 */
function listUsableFormerAmounts(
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
 * Returns the corrections for a building's wrong fee invoices, oldest period first.
 * A new amount in the fee plan leads to corrections only if `runId` selects one period's invoices. Otherwise a raise
 * would be charged for all past periods, because release 1.0.0 did not store from when an amount applies. So without
 * `runId`, a new payer takes over an invoice's days at the invoiced price.
 */
export async function findCorrections(
  source: DbOrTx,
  {
    id: buildingId,
    runId,
    ...answers
  }: NoteAnswers & { id: string; runId?: string | undefined },
  { listUnits }: Occupancy,
): Promise<CheckResult> {
  const allPlans = await plans(source).find({ buildingId }).toArray();
  const newestRuns = await runs(source)
    .find(
      { buildingId, imported: { $ne: true }, ...(runId && { _id: runId }) },
      { sort: { _id: -1 }, limit: MAX_CHECKED_RUNS },
    )
    .toArray();
  const corrections: Correction[] = [];
  const unpriced: Refusal[] = [];
  for (const run of newestRuns.toReversed()) {
    const plan = allPlans.find(({ _id }) => _id === run.planId);
    if (!plan) continue;
    const activeInvoices = await loadActiveInvoices(invoices(source), run);
    const replacedInvoices = await loadReplacedInvoices(invoices(source), run);
    const result = checkRun(
      { run, plan, activeInvoices, replacedInvoices, answers },
      listUnits(plan.payer),
      !!runId,
    );
    corrections.push(...result.corrections);
    unpriced.push(...result.unpriced);
  }
  return { corrections, unpriced };
}

interface RunInvoices extends Pick<Correction, "run" | "plan"> {
  activeInvoices: readonly FeeInvoice[];
  replacedInvoices: readonly ReplacedInvoice[];
  answers: NoteAnswers;
}

function checkRun(
  { run, plan, activeInvoices, replacedInvoices, answers }: RunInvoices,
  units: readonly BillableUnit[],
  isRunRequested: boolean,
): CheckResult {
  const buildPricing = (amount: number, pricedUnits = units): Pricing =>
    pricePeriod({ ...plan, amount }, run.period, pricedUnits, activeInvoices);
  const { formerAmounts = [] } = plan;
  const pricing = buildPricing(plan.amount);
  const formerPricings = isRunRequested
    ? []
    : listUsableFormerAmounts(plan, run).map((amount) => buildPricing(amount));
  const runPricing = (run.amount !== undefined && formerPricings.at(-1)) || pricing;
  /**
   * Returns the prices from which the invoice's total was computed. It tries the fee plan's current amount first, and
   * then its former amounts. If none matches, it falls back to `runPricing`.
   * @throws the errors of `priceDays`
   */
  function findMatchingPricing(invoice: FeeInvoice): Pricing {
    const matchesTotal = (candidate: Pricing): boolean =>
      !isMispriced(candidate, invoice);
    return formerPricings.length === 0 || matchesTotal(pricing)
      ? pricing
      : (formerPricings.find(matchesTotal) ?? runPricing);
  }
  const lastChangeTime = findLastUnitChangeTime(pricing);
  const rebates = new Rebates(pricing, activeInvoices, replacedInvoices);
  const result: CheckResult = { corrections: [], unpriced: [] };
  function tryAddCorrection(
    find: () => Omit<Correction, "run" | "plan"> | undefined,
  ): void {
    try {
      const correction = find();
      if (correction) result.corrections.push({ ...correction, run, plan });
    } catch (error) {
      result.unpriced = [toRefusal(run._id, error)];
    }
  }
  /** Returns how much of the invoice's credit notes was a discount, as opposed to the reversal of an overcharge. */
  function computeDiscount(invoice: FeeInvoice, matchingPricing: Pricing): number {
    const { creditedAt } = invoice;
    if (!creditedAt) return 0;
    const unitsWhenCredited = units.map((unit) => withoutLaterChanges(unit, creditedAt));
    const pricings = [plan.amount, ...formerAmounts].map((amount) =>
      buildPricing(amount, unitsWhenCredited),
    );
    return findDiscount(matchingPricing, invoice) ?? estimateDiscount(invoice, pricings);
  }
  function buildCorrection(
    checkedInvoice: CheckedInvoice,
    matchingPricing: Pricing,
  ): Omit<Correction, "run" | "plan"> {
    const { invoice, unitName } = checkedInvoice;
    const decision = decideNotes(invoice, computeDiscount(invoice, matchingPricing), {
      pricing,
      replacedInvoices,
      answers,
    });
    const { grant } = decision;
    rebates.add(invoice, (invoice.rebate ?? 0) + grant.granted, grant);
    return {
      invoice,
      unitName,
      ...decision,
      setOff: rebates.findSetOff(invoice, grant),
      recharges: rebates.deduct(listRecharges(matchingPricing, checkedInvoice)),
    };
  }
  const checkedInvoices = checkPayers(pricing, activeInvoices);
  for (const checkedInvoice of checkedInvoices)
    tryAddCorrection(() => {
      const { invoice, isWrong } = checkedInvoice;
      const { issuedAt } = invoice;
      const mayBeRepriced =
        issuedAt &&
        (isRunRequested ||
          issuedAt.getTime() <= lastChangeTime ||
          wasCreatedWhileUnitRemoved(invoice, pricing));
      if (!isWrong && !mayBeRepriced) return undefined;
      const matchingPricing = findMatchingPricing(invoice);
      return isWrong || isMispriced(matchingPricing, invoice)
        ? buildCorrection(checkedInvoice, matchingPricing)
        : undefined;
    });
  for (const invoice of isBeingOrWasCancelled(run) ? [] : replacedInvoices)
    tryAddCorrection(() => {
      const unit = pricing.units.find(({ unitId }) => unitId === invoice.unitId);
      if (
        !unit ||
        listNewlyOwedCharges(unit, pricing, invoice, activeInvoices).length === 0
      )
        return undefined;
      const matchingPricing = findMatchingPricing({ ...invoice, credited: 0 });
      const recharges = rebates.deduct(
        listNewlyOwedCharges(unit, matchingPricing, invoice, activeInvoices),
      );
      const grant = { granted: invoice.granted };
      return recharges[0] && { invoice, unitName: unit.name, grant, recharges };
    });
  // A payer may have a discount that no invoice deducts yet. To deduct it, one of the payer's correct invoices is
  // replaced too. Units that already have a correction are skipped, so that the list of corrected invoices doesn't
  // depend on the `discounts` in the request.
  const correctedUnitIds = new Set(
    result.corrections.map(({ invoice }) => invoice.unitId),
  );
  for (const candidate of checkedInvoices)
    tryAddCorrection(() => {
      const {
        invoice,
        parts: [part],
      } = candidate;
      const { unitId } = invoice;
      if (
        !part ||
        correctedUnitIds.has(unitId) ||
        !rebates.hasUnusedDiscount(unitId, part.holder)
      )
        return undefined;
      correctedUnitIds.add(unitId);
      return buildCorrection(candidate, findMatchingPricing(invoice));
    });
  return result;
}

/**
 * Applies the corrections. A wrong draft is replaced by new drafts. A wrong invoice is cancelled with a credit note and
 * replaced by new invoices. The ledger records these on the day of the wrong invoice, or on the first open day if that
 * day is closed.
 * @returns the credit notes, and the new invoices and drafts
 */
export async function applyCorrections(
  tx: Tx<"billing">,
  billing: BillingContext,
  corrections: readonly Correction[],
): Promise<InvoiceDoc[]> {
  const revisedRuns = new Map<string, RunDoc>();
  const newDocuments: InvoiceDoc[] = [];
  for (const { invoice, grant, recharges, plan, run: originalRun } of corrections) {
    const wrongInvoice = (await invoices(tx).findOne({ _id: invoice._id })) as InvoiceDoc;
    const isDraft = wrongInvoice.status === "draft";
    const run = await reviseRun(
      tx,
      {
        ...(revisedRuns.get(originalRun._id) ?? originalRun),
        ...(!isDraft && { hasReplaced: true }),
      },
      isDraft,
    );
    revisedRuns.set(run._id, run);
    const chargingContext = { ...billing, plan, period: run.period };
    const charges = recharges.map((charge) =>
      isDraft ? charge : { ...charge, replaces: invoice },
    );
    const drafts = buildDrafts(chargingContext, charges, tx.now, run.version).map(
      (draft) => ({
        ...draft,
        runId: run._id,
      }),
    );
    newDocuments.push(
      ...(isDraft
        ? await replaceDraft(tx, wrongInvoice, drafts)
        : await replaceInvoice(tx, { ...wrongInvoice, ...grant }, drafts, billing)),
    );
  }
  return newDocuments;
}

/**
 * Stores the fee plan's current amount on a run (one period's batch of invoices) after all its invoices were corrected.
 * Later corrections then know that the plan's older amounts don't apply to this period.
 */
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
  wrongDraft: InvoiceDoc,
  drafts: InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  await saveInvoice(tx, toDiscardedDraft(wrongDraft, tx.now));
  if (drafts.length > 0) await invoices(tx).insertMany(drafts);
  return drafts;
}

async function cancelInvoice(
  tx: Tx<"billing">,
  wrongInvoice: InvoiceDoc,
): Promise<InvoiceDoc[]> {
  const reason = invoiceWords(wrongInvoice.language).otherDays({
    fee: wrongInvoice.lines[0]?.text ?? "",
  });
  await suspendWriteOffs(tx, wrongInvoice);
  await invoices(tx).updateOne(
    { _id: wrongInvoice._id },
    {
      $set: {
        granted: wrongInvoice.granted ?? 0,
        ...(wrongInvoice.isDiscountConfirmed && { isDiscountConfirmed: true }),
        ...(wrongInvoice.mistake && { mistake: wrongInvoice.mistake }),
        ...(wrongInvoice.undecidedNoteIds && {
          undecidedNoteIds: wrongInvoice.undecidedNoteIds,
        }),
      },
    },
  );
  return issueCredits(tx, [wrongInvoice], { reason, isMistake: true });
}

async function replaceInvoice(
  tx: Tx<"billing">,
  wrongInvoice: InvoiceDoc,
  drafts: InvoiceDoc[],
  { settings }: BillingContext,
): Promise<InvoiceDoc[]> {
  const notes =
    wrongInvoice.status === "void" ? [] : await cancelInvoice(tx, wrongInvoice);
  if (drafts.length === 0) return notes;
  return [...notes, ...(await issueAll(tx, { settings, kind: "invoice", drafts }))];
}
