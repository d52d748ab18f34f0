/** Finds the corrections that a building's fee invoices need, with the questions that a manager must answer first. */
import type { Refusal } from "#shared/domain/refusal";
import type { DbOrTx } from "#shared/mongo/collection";
import { invoices } from "../../documents/invoices/repository.ts";
import {
  applyAnswers,
  listNoteQuestions,
  parseDiscounts,
  type RunInvoices,
  toPayerKey,
} from "./note-questions.ts";
import { parsePeriod } from "./plan.ts";
import { type CheckedRun, findReplacements, type Replacement } from "./replacements.ts";
import { loadActiveInvoices, loadReplacedInvoices, plans, runs } from "./repository.ts";
import { addPricingUnits, type BillableUnit, type CreditNote } from "./unit-history.ts";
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

export interface Correction extends Replacement {
  /** The credit notes for which the manager must say how much is a discount. They are listed with one invoice only. */
  notes?: CreditNote[];
  /** The payer's credit notes that the request has not answered for. The correction can't be applied without them. */
  openNotes?: CreditNote[];
  /** Set if the invoice is only listed to ask about `notes`, and is not replaced. */
  isUnchanged?: true;
  /** The unit's invoices with the manager's new answers, which are stored together with the correction. */
  answered?: RunInvoices[];
}

interface CheckResult {
  corrections: Correction[];
  unpriced: Refusal[];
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
 * only if `runId` selects one period's invoices. Otherwise a raise would be charged for all past periods, because a
 * plan's `amount` doesn't say from when it applies. So without `runId`, a new payer takes over an invoice's days at
 * the invoiced price.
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
    findReplacements({ ...runInvoices, run, plan }, units, isRunRequested);
  const unanswered = check(checkedRun);
  const questions = listNoteQuestions(
    checkedRun,
    [
      ...unanswered.replacements.map(({ invoice }) => invoice),
      ...unanswered.changedInvoices,
    ],
    discounts,
  );
  const allAnswered = questions.flatMap(({ answered }) => answered ?? []);
  const { replacements, unpriced } = allAnswered[0]
    ? check(applyAnswers(checkedRun, allAnswered))
    : unanswered;
  const correctedIds = new Set(replacements.map(({ invoice }) => invoice._id));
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
    corrections: [...unchanged, ...replacements].map((correction) => {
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
