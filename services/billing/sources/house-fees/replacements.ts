/**
 * Finds the invoices of one fee run that must be replaced, and the charges that replace them. This file does not access
 * the database.
 */
import { type Refusal, toRefusal } from "#shared/domain/refusal";
import type { Span } from "./calendar.ts";
import {
  type CheckedInvoice,
  checkPayers,
  isMispriced,
  listRecharges,
} from "./check-invoices.ts";
import type { RunInvoices } from "./note-questions.ts";
import type { Charge, PlanDoc, Pricing } from "./plan.ts";
import { findGrantedDiscount, listNewlyOwedCharges, Rebates } from "./rebates.ts";
import { isBeingOrWasCancelled, type RunDoc } from "./repository.ts";
import { priceRun, type RunPrices } from "./run-prices.ts";
import type {
  BillableUnit,
  FeeInvoice,
  GrantedDiscount,
  ReplacedInvoice,
} from "./unit-history.ts";

export interface Replacement {
  /**
   * The wrong invoice or draft. It can also be an invoice that an earlier correction has cancelled, if some of its days
   * had no payer then but have a payer now.
   */
  invoice: FeeInvoice;
  unitName: string;
  grant: GrantedDiscount;
  removedDays?: Span[];
  /** The charges that replace the wrong invoice. */
  recharges: Charge[];
  run: RunDoc;
  plan: PlanDoc;
}

export type CheckedRun = RunInvoices & Pick<Replacement, "run" | "plan">;

interface Findings {
  replacements: Replacement[];
  /** The invoices whose new days or price a credit note may hide. */
  changedInvoices: FeeInvoice[];
  /** Has the reason if some of the run's invoices can't be priced. */
  unpriced: Refusal[];
}

/** The state of one run's check. Its steps add to the findings, and use up the rebates. */
type RunCheck = CheckedRun & { prices: RunPrices; rebates: Rebates; findings: Findings };

function replace(
  check: RunCheck,
  checkedInvoice: CheckedInvoice,
  pricing: Pricing,
): void {
  const { run, plan, replacedInvoices, rebates, findings } = check;
  const { invoice, unitName, removedDays } = checkedInvoice;
  const grant = findGrantedDiscount(invoice, replacedInvoices);
  rebates.add(invoice, { ...grant, granted: (invoice.rebate ?? 0) + grant.granted });
  const recharges = rebates.deduct(listRecharges(pricing, checkedInvoice));
  findings.replacements.push({
    invoice,
    unitName,
    grant,
    removedDays,
    recharges,
    run,
    plan,
  });
}

function checkPayerAndPrice(check: RunCheck, checkedInvoice: CheckedInvoice): void {
  const { prices, findings } = check;
  const { invoice, isWrong } = checkedInvoice;
  if (!isWrong && !prices.mayBeRepriced(invoice)) return;
  const pricing = prices.findMatching(invoice);
  if (isWrong || isMispriced(pricing, invoice)) replace(check, checkedInvoice, pricing);
  else if (prices.hasChanged(invoice)) findings.changedInvoices.push(invoice);
}

/** Charges the days of a cancelled invoice that have got a payer since its correction. */
function checkNewlyOwedDays(
  { run, plan, prices, rebates, findings }: RunCheck,
  invoice: ReplacedInvoice,
  unit: BillableUnit,
  unitInvoices: readonly FeeInvoice[],
): void {
  if (!listNewlyOwedCharges(unit, prices.current, invoice, unitInvoices)[0]) return;
  findings.changedInvoices.push(invoice);
  const pricing = prices.findMatching({
    ...invoice,
    credited: 0,
    confirmedNotes: undefined,
  });
  const recharges = rebates.deduct(
    listNewlyOwedCharges(unit, pricing, invoice, unitInvoices),
  );
  const grant = { granted: invoice.granted };
  if (recharges[0])
    findings.replacements.push({
      invoice,
      unitName: unit.name,
      grant,
      recharges,
      run,
      plan,
    });
}

/**
 * Replaces a correct invoice if its payer's invoices deduct less or more than the confirmed discount. Units that already
 * have a replacement are skipped, so that the list of corrected invoices doesn't depend on the `discounts` in the
 * request.
 */
function checkRebate(
  check: RunCheck,
  checkedInvoice: CheckedInvoice,
  correctedUnitIds: Set<string>,
): void {
  const { invoice, parts } = checkedInvoice;
  if (!parts[0] || correctedUnitIds.has(invoice.unitId)) return;
  if (!check.rebates.needsOtherRebate(invoice, parts[0].holder)) return;
  correctedUnitIds.add(invoice.unitId);
  replace(check, checkedInvoice, check.prices.findMatching(invoice));
}

export function findReplacements(
  checkedRun: CheckedRun,
  units: readonly BillableUnit[],
  isRunRequested: boolean,
): Findings {
  const { run, activeInvoices, replacedInvoices } = checkedRun;
  const prices = priceRun(checkedRun, units, isRunRequested);
  const rebates = new Rebates(prices.current, activeInvoices, replacedInvoices);
  const findings: Findings = { replacements: [], changedInvoices: [], unpriced: [] };
  const check = { ...checkedRun, prices, rebates, findings };
  // An invoice that can't be priced does not keep the others from being checked.
  function checkEach<T>(candidates: readonly T[], step: (candidate: T) => void): void {
    for (const candidate of candidates)
      try {
        step(candidate);
      } catch (error) {
        findings.unpriced = [toRefusal(run._id, error)];
      }
  }

  const checkedInvoices = checkPayers(prices.current, activeInvoices);
  checkEach(checkedInvoices, (invoice) => checkPayerAndPrice(check, invoice));

  const unitsById = new Map(prices.current.units.map((unit) => [unit.unitId, unit]));
  const activeByUnit = Map.groupBy(activeInvoices, ({ unitId }) => unitId);
  checkEach(isBeingOrWasCancelled(run) ? [] : replacedInvoices, (invoice) => {
    const unit = unitsById.get(invoice.unitId);
    if (unit)
      checkNewlyOwedDays(check, invoice, unit, activeByUnit.get(unit.unitId) ?? []);
  });

  const correctedUnitIds = new Set(
    findings.replacements.map(({ invoice }) => invoice.unitId),
  );
  checkEach(checkedInvoices, (invoice) => checkRebate(check, invoice, correctedUnitIds));
  return findings;
}
