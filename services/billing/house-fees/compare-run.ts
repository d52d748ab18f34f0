/** Compares the invoices and drafts of a run with what its plan says. Previews, drafting and issuing all use it. Pure. */
import { nameKey } from "#shared/text/name-key";
import { type Checked, checkPayers, isMispriced } from "./differences.ts";
import { hasNoLogin } from "./identity.ts";
import { type Charges, chargesOf, type PlanDoc } from "./plan.ts";
import { Rebates, type Replaced, withOrigin } from "./replaced.ts";
import type { Standing, UnitFacts } from "./unit-history.ts";

export interface PlanPeriod {
  plan: PlanDoc;
  period: string;
  units: readonly UnitFacts[];
}

export interface Comparison extends Charges {
  /** Invoices and drafts with days that are not their payer's. */
  wrong: Standing[];
  /** Drafts with another amount, payer or name than the plan's. Their days count as missing. */
  outdated: Standing[];
  /** Issued invoices with another amount than the plan's. */
  mispriced: Standing[];
}

const hasOldName = ({ invoice, parts }: Checked): boolean =>
  invoice.payerId === null &&
  parts.some(
    ({ holder }) =>
      hasNoLogin(holder) &&
      holder.name &&
      nameKey(holder.name) !== nameKey(invoice.buyer.name),
  );

/** @throws as `chargesOf` */
export function compareRun(
  { plan, period, units }: PlanPeriod,
  standing: readonly Standing[],
  replaced: readonly Replaced[],
): Comparison {
  const all = chargesOf(plan, period, units, standing);
  const checked = checkPayers(all, standing);
  const list = (matches: (one: Checked) => boolean): Standing[] =>
    checked.filter(matches).map(({ invoice }) => invoice);
  const outdated = list((one) => {
    const { number, total, rebate = 0, unitId, period: days } = one.invoice;
    return (
      number === null &&
      (one.isWrong || hasOldName(one) || total + rebate !== all.priceOf(unitId, days))
    );
  });
  const kept = [...new Set(standing).difference(new Set(outdated))];
  const owed = outdated.length > 0 ? chargesOf(plan, period, units, kept) : all;
  return {
    ...owed,
    missing: new Rebates(owed, kept, replaced)
      .deduct(owed.missing)
      .map((charge) => withOrigin(charge, replaced)),
    wrong: list(({ isWrong }) => isWrong),
    outdated,
    // Days on which the plan or the unit was not in force make an invoice wrong instead.
    mispriced: list(
      ({ invoice, isInForce }) =>
        invoice.number !== null && isInForce && isMispriced(all, invoice),
    ),
  };
}
