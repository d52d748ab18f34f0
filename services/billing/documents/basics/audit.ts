/**
 * Publishes a manager's action, such as a correction, for the building's audit log. The event leaves out the reason
 * that the manager gave, because the reason may name people.
 */
import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";

export type CorrectionKind =
  | "item_reversed"
  | "debt_written_off"
  | "invoice_credited"
  | "plan_amount_changed"
  | "unit_amounts_imported"
  | "opening_balances_imported"
  | "unit_amounts_set"
  | "invoice_issued"
  | "payer_address_changed"
  | "payer_reminded"
  | "reminder_fee_credited"
  | "reminder_fee_restored"
  | "write_off_reduced"
  | "write_off_restored"
  | "payment_refunded"
  | "bill_settled"
  | "bill_reopened"
  | "providers_paid"
  | "provider_debt_repaid"
  | "provider_debt_written_off"
  | "payout_account_changed"
  | "run_redrafted"
  | "run_discarded"
  | "run_credited";

export function publishCorrection(
  tx: Tx<"billing">,
  step: CorrectionKind,
  { _id: subjectId, buildingId }: { _id: string; buildingId: string },
  detail: Omit<PayloadOf<"books.corrected">, "step" | "subjectId" | "buildingId"> = {},
): void {
  tx.publish(
    "books.corrected",
    { step, subjectId, buildingId, ...detail },
    { aggregateId: subjectId },
  );
}
