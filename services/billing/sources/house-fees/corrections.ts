import { type Refusal, toRefusal } from "#shared/domain/refusal";
import type { DbOrTx } from "#shared/mongo/collection";
import { invoices } from "../../documents/invoices/repository.ts";
import type { Span } from "./calendar.ts";
import {
  type CheckedInvoice,
  checkPayers,
  hasPriceChanged,
  isMispriced,
  listRecharges,
} from "./check-invoices.ts";
import {
  applyAnswers,
  listNoteQuestions,
  parseDiscounts,
  type RunInvoices,
  toPayerKey,
} from "./note-questions.ts";
import {
  type Charge,
  type PlanDoc,
  type Pricing,
  parsePeriod,
  pricePeriod,
} from "./plan.ts";
import {
  findGrantedDiscount,
  type GrantedDiscount,
  listNewlyOwedCharges,
  Rebates,
} from "./rebates.ts";
import {
  isBeingOrWasCancelled,
  loadActiveInvoices,
  loadReplacedInvoices,
  plans,
  type RunDoc,
  runs,
} from "./repository.ts";
import {
  addPricingUnits,
  type BillableUnit,
  type CreditNote,
  type FeeHistory,
  type FeeInvoice,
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

export interface Correction {
  /**
   * The wrong invoice or draft. It can also be an invoice that an earlier correction has cancelled, if some of its days
   * had no payer then but have a payer now.
   */
  invoice: FeeInvoice;
  unitName: string;
  grant: GrantedDiscount;
  removedDays?: Span[];
  /** The credit notes for which the manager must say how much is a discount. They are listed with one invoice only. */
  notes?: CreditNote[];
  /** The payer's credit notes that the request has not answered for. The correction can't be applied without them. */
  openNotes?: CreditNote[];
  /** The charges that replace the wrong invoice. */
  recharges: Charge[];
  /** Set if the invoice is only listed to ask about `notes`, and is not replaced. */
  isUnchanged?: true;
  /** The unit's invoices with the manager's new answers, which are stored together with the correction. */
  answered?: RunInvoices[];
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
  undoneRemovals: NonNullable<BillableUnit["undoneRemovals"]>,
): boolean =>
  undoneRemovals.some(
    ({ at, undoneAt }) =>
      createdAt && new Date(at) <= createdAt && createdAt <= new Date(undoneAt),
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

/** A run whose invoices are checked: all of them, or those of the units in `unitIds`. */
export interface RunScope extends Pick<Correction, "run" | "plan"> {
  unitIds?: readonly string[] | undefined;
}

/** Loads the building's newest runs with their plans, oldest first. `runIds` limits the runs. */
export async function loadNewestRuns(
  source: DbOrTx,
  buildingId: string,
  runIds?: readonly string[],
): Promise<RunScope[]> {
  const allPlans = await plans(source).find({ buildingId }).toArray();
  const newestRuns = await runs(source)
    .find(
      { buildingId, imported: { $ne: true }, ...(runIds && { _id: { $in: runIds } }) },
      { sort: { _id: -1 }, limit: MAX_CHECKED_RUNS },
    )
    .toArray();
  return newestRuns.toReversed().flatMap((run) => {
    const plan = allPlans.find(({ _id }) => _id === run.planId);
    return plan ? { run, plan } : [];
  });
}

/**
 * Returns the corrections for the wrong fee invoices in the scopes. A new amount in the fee plan leads to corrections
 * only if `runId` selects one period's invoices. Otherwise a raise would be charged for all past periods, because plans
 * that release 1.0.0 stored don't say from when an amount applies. So without `runId`, a new payer takes over an
 * invoice's days at the invoiced price.
 */
export async function findCorrections(
  source: DbOrTx,
  scopes: readonly RunScope[],
  { listUnits }: Occupancy,
  { runId, discounts }: { runId?: string; discounts?: string[] } = {},
): Promise<CheckResult> {
  const answers = new Map(parseDiscounts(discounts));
  const corrections: Correction[] = [];
  const unpriced: Refusal[] = [];
  for (const { run, plan, unitIds } of scopes) {
    const units = listUnits(plan.payer);
    const loadedUnitIds =
      unitIds &&
      addPricingUnits(unitIds, units, parsePeriod(plan, run.period), run.createdAt);
    const collection = invoices(source);
    const activeInvoices = await loadActiveInvoices(collection, run, loadedUnitIds);
    const replacedInvoices = await loadReplacedInvoices(collection, run, loadedUnitIds);
    const result = checkRunAndNotes(
      { run, plan, activeInvoices, replacedInvoices },
      answers,
      units,
      !!runId,
    );
    corrections.push(
      ...result.corrections.filter(
        ({ invoice }) => unitIds?.includes(invoice.unitId) ?? true,
      ),
    );
    unpriced.push(...result.unpriced);
  }
  return { corrections, unpriced };
}

type CheckedRun = RunInvoices & Pick<Correction, "run" | "plan">;

/**
 * Checks a run, and also asks about every unconfirmed credit note of a unit whose days or price have changed. The
 * questions are chosen without the answers, so that the preview and the correction have the same ones.
 */
function checkRunAndNotes(
  checkedRun: CheckedRun,
  discounts: ReadonlyMap<string, number>,
  units: readonly BillableUnit[],
  isRunRequested: boolean,
): CheckResult {
  const { run, plan } = checkedRun;
  const check = (runInvoices: RunInvoices) =>
    checkRun({ ...runInvoices, run, plan }, units, isRunRequested);
  const unanswered = check(checkedRun);
  const questions = listNoteQuestions(
    checkedRun,
    [
      ...unanswered.corrections.map(({ invoice }) => invoice),
      ...unanswered.changedInvoices,
    ],
    discounts,
  );
  const allAnswered = questions.flatMap(({ answered }) => answered ?? []);
  const { corrections, unpriced } = allAnswered[0]
    ? check(applyAnswers(checkedRun, allAnswered))
    : unanswered;
  const correctedIds = new Set(corrections.map(({ invoice }) => invoice._id));
  const unchanged = questions
    .filter(({ invoice }) => !correctedIds.has(invoice._id))
    .map(({ invoice }): Correction => {
      const unitName = units.find(({ unitId }) => unitId === invoice.unitId)?.name ?? "";
      return {
        invoice,
        unitName,
        grant: { granted: 0 },
        recharges: [],
        isUnchanged: true,
        run,
        plan,
      };
    });
  const questionsByUnit = Map.groupBy(questions, ({ invoice }) => invoice.unitId);
  return {
    corrections: [...unchanged, ...corrections].map((correction) => {
      const { _id, unitId } = correction.invoice;
      const unitQuestions = questionsByUnit.get(unitId) ?? [];
      const question = unitQuestions.find(
        ({ invoice }) => toPayerKey(invoice) === toPayerKey(correction.invoice),
      );
      return {
        ...correction,
        notes: question?.invoice._id === _id ? question.notes : [],
        openNotes: question?.notes.filter(({ id }) => !discounts.has(id)) ?? [],
        answered: unitQuestions.flatMap(({ answered }) => answered ?? []),
      };
    }),
    unpriced,
  };
}

/** @returns the corrections, and the invoices whose new days or price a credit note may hide (`changedInvoices`) */
function checkRun(
  { run, plan, activeInvoices, replacedInvoices }: CheckedRun,
  units: readonly BillableUnit[],
  isRunRequested: boolean,
): CheckResult & { changedInvoices: FeeInvoice[] } {
  const buildPricing = (amount: number): Pricing =>
    pricePeriod({ ...plan, amount }, run.period, units, activeInvoices);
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
  const undoneRemovals = units.flatMap((unit) => unit.undoneRemovals ?? []);
  const unitsById = new Map(pricing.units.map((unit) => [unit.unitId, unit]));
  const activeByUnit = Map.groupBy(activeInvoices, ({ unitId }) => unitId);
  const rebates = new Rebates(pricing, activeInvoices, replacedInvoices);
  const result: CheckResult = { corrections: [], unpriced: [] };
  const changedInvoices: FeeInvoice[] = [];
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
  function buildCorrection(
    checkedInvoice: CheckedInvoice,
    matchingPricing: Pricing,
  ): Omit<Correction, "run" | "plan"> {
    const { invoice, unitName, removedDays } = checkedInvoice;
    const grant = findGrantedDiscount(invoice, replacedInvoices);
    rebates.add(invoice, (invoice.rebate ?? 0) + grant.granted, grant);
    return {
      invoice,
      unitName,
      grant,
      removedDays,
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
          invoice.confirmedNotes ||
          issuedAt.getTime() <= lastChangeTime ||
          wasCreatedWhileUnitRemoved(invoice, undoneRemovals));
      if (!isWrong && !mayBeRepriced) return undefined;
      const matchingPricing = findMatchingPricing(invoice);
      if (isWrong || isMispriced(matchingPricing, invoice))
        return buildCorrection(checkedInvoice, matchingPricing);
      if (
        [pricing, ...formerPricings].every((prices) => hasPriceChanged(prices, invoice))
      )
        changedInvoices.push(invoice);
      return undefined;
    });
  for (const invoice of isBeingOrWasCancelled(run) ? [] : replacedInvoices)
    tryAddCorrection(() => {
      const unit = unitsById.get(invoice.unitId);
      const unitInvoices = activeByUnit.get(invoice.unitId) ?? [];
      if (!unit || !listNewlyOwedCharges(unit, pricing, invoice, unitInvoices)[0])
        return undefined;
      changedInvoices.push(invoice);
      const matchingPricing = findMatchingPricing({
        ...invoice,
        credited: 0,
        confirmedNotes: undefined,
      });
      const recharges = rebates.deduct(
        listNewlyOwedCharges(unit, matchingPricing, invoice, unitInvoices),
      );
      const grant = { granted: invoice.granted };
      return recharges[0] && { invoice, unitName: unit.name, grant, recharges };
    });
  // A payer's invoices may deduct less or more than the confirmed discount. One of the payer's correct invoices is then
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
        !rebates.needsOtherRebate(invoice, part.holder)
      )
        return undefined;
      correctedUnitIds.add(unitId);
      return buildCorrection(candidate, findMatchingPricing(invoice));
    });
  return { ...result, changedInvoices };
}
