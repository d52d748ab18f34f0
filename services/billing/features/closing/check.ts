/**
 * Collects the warnings that a manager should see before closing the books. They do not prevent the close, except when
 * imported transfers are still being booked.
 */
import type { Tx } from "#backbone";
import type { ResultOf } from "#shared/contract";
import { periods } from "../../books/ledger/periods.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import { reconcile } from "../../sources/bank-matching/reconcile.ts";
import { listUnconfirmed } from "../../sources/bank-matching/unconfirmed.ts";
import type { FeeCheck } from "./check-fees.ts";
import type { PeriodCheck } from "./contract.ts";

/**
 * Checks the books up to the day `until` for differences from the bank, open transfers, and missing or wrong fees.
 * @param feeCheck the result of `checkFees`, which must run before the transaction because it calls another service
 */
export async function checkBeforeClose(
  tx: Tx<"billing">,
  buildingId: string,
  until: string,
  feeCheck: FeeCheck,
): Promise<ResultOf<"billing.checkPeriod">> {
  const settings = await findSettings(tx, buildingId);
  const previousPeriod = await periods(tx).findOne(
    { buildingId, until: { $lt: until } },
    { sort: { until: -1 } },
  );
  const reconciliation = settings.iban
    ? await reconcile(tx, buildingId, until, previousPeriod?.until ?? "")
    : null;
  const undecidedTransferCount = await transfers(tx).countDocuments({
    buildingId,
    status: { $in: ["new", "open"] },
    day: { $lte: until },
  });
  const unconfirmed = await listUnconfirmed(tx, settings, until);
  const warnings: PeriodCheck["warnings"] = [];
  if (reconciliation && reconciliation.differences.length > 0)
    warnings.push("bank_difference");
  if (reconciliation && (reconciliation.balance === null || reconciliation.day < until))
    warnings.push("bank_unproven");
  if (unconfirmed.some((line) => line.transfers.some(({ status }) => status !== "open")))
    warnings.push("booked_twice");
  if (undecidedTransferCount > 0) warnings.push("transfers_waiting");
  if (feeCheck.unchargedFees.length > 0) warnings.push("fees_uncharged");
  if (feeCheck.feeCorrections + feeCheck.mispricedFees.length > 0)
    warnings.push("fees_wrong");
  if (feeCheck.laterFees?.length) warnings.push("fees_booked_later");
  return {
    warnings,
    bank: reconciliation,
    unconfirmed,
    waitingTransfers: undecidedTransferCount,
    ...feeCheck,
  };
}
