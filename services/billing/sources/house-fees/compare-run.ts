/**
 * Compares the invoices and drafts of a fee run (one period's batch of invoices) with what its fee plan charges now.
 * Previews, drafting and issuing all use this comparison. This file does not access the database.
 */
import { nameKey } from "#shared/text/name-key";
import { type CheckedInvoice, checkPayers, isMispriced } from "./check-invoices.ts";
import { hasNoLogin } from "./identity.ts";
import { computeCharges, type PeriodCharges, type PlanDoc } from "./plan.ts";
import { Rebates, withReplacedInvoice } from "./rebates.ts";
import type { BillableUnit, FeeInvoice, ReplacedInvoice } from "./unit-history.ts";

export interface PlanPeriod {
  plan: PlanDoc;
  period: string;
  units: readonly BillableUnit[];
}

export interface RunComparison extends PeriodCharges {
  /** The invoices and drafts that charge their payer for days that this payer doesn't owe. */
  wrongInvoices: FeeInvoice[];
  /**
   * The drafts whose amount, payer or payer's name differs from what the plan gives now. Their days count as not yet
   * invoiced.
   */
  outdatedDrafts: FeeInvoice[];
  /** The issued invoices whose amount differs from the plan's price for their days. */
  mispricedInvoices: FeeInvoice[];
}

const hasOldName = ({ invoice, parts }: CheckedInvoice): boolean =>
  invoice.payerId === null &&
  parts.some(
    ({ holder }) =>
      hasNoLogin(holder) &&
      holder.name &&
      nameKey(holder.name) !== nameKey(invoice.buyer.name),
  );

/**
 * Returns the period's charges, together with the invoices and drafts that differ from them.
 * @throws the errors of `computeCharges`
 */
export function compareRun(
  { plan, period, units }: PlanPeriod,
  activeInvoices: readonly FeeInvoice[],
  replacedInvoices: readonly ReplacedInvoice[],
): RunComparison {
  const initialCharges = computeCharges(plan, period, units, activeInvoices);
  const checkedInvoices = checkPayers(initialCharges, activeInvoices);
  const filterInvoices = (
    matches: (checkedInvoice: CheckedInvoice) => boolean,
  ): FeeInvoice[] => checkedInvoices.filter(matches).map(({ invoice }) => invoice);
  const outdatedDrafts = filterInvoices((checkedInvoice) => {
    const { number, total, rebate = 0, unitId, period: days } = checkedInvoice.invoice;
    return (
      number === null &&
      (checkedInvoice.isWrong ||
        hasOldName(checkedInvoice) ||
        total + rebate !== initialCharges.priceDays(unitId, days))
    );
  });
  const keptInvoices = [...new Set(activeInvoices).difference(new Set(outdatedDrafts))];
  const currentCharges =
    outdatedDrafts.length > 0
      ? computeCharges(plan, period, units, keptInvoices)
      : initialCharges;
  return {
    ...currentCharges,
    missingCharges: new Rebates(currentCharges, keptInvoices, replacedInvoices)
      .deduct(currentCharges.missingCharges)
      .map((charge) => withReplacedInvoice(charge, replacedInvoices)),
    wrongInvoices: filterInvoices(({ isWrong }) => isWrong),
    outdatedDrafts,
    // `isInForce` is false if the invoice has days on which the plan did not apply or the unit was not in use. Such an
    // invoice is already in `wrongInvoices`, so it is not listed again.
    mispricedInvoices: filterInvoices(
      ({ invoice, isInForce }) =>
        invoice.number !== null && isInForce && isMispriced(initialCharges, invoice),
    ),
  };
}
