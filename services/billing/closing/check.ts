/** What a manager should know before closing the books. None of it prevents the close. */
import type { Tx } from "#backbone";
import { transfers } from "../bank-files/repository.ts";
import { reconcile } from "../bank-matching/reconcile.ts";
import { findSettings } from "../invoices/repository.ts";
import { periods } from "../ledger/periods.ts";
import type { FeeCheck } from "./check-fees.ts";
import type { PeriodCheck } from "./contract.ts";

/** @param fees found beforehand, because that asks another service */
export async function checkUntil(
  tx: Tx<"billing">,
  buildingId: string,
  until: string,
  fees: FeeCheck,
): Promise<PeriodCheck> {
  const { iban } = await findSettings(tx, buildingId);
  const last = await periods(tx).findOne(
    { buildingId, until: { $lt: until } },
    { sort: { until: -1 } },
  );
  const bank = iban ? await reconcile(tx, buildingId, until, last?.until ?? "") : null;
  const waitingTransfers = await transfers(tx).countDocuments({
    buildingId,
    status: { $in: ["new", "open"] },
    day: { $lte: until },
  });
  const warnings: PeriodCheck["warnings"] = [];
  if (bank && bank.differences.length > 0) warnings.push("bank_difference");
  if (bank && (bank.balance === null || bank.day < until)) warnings.push("bank_unproven");
  if (waitingTransfers > 0) warnings.push("transfers_waiting");
  if (fees.unchargedFees.length > 0) warnings.push("fees_uncharged");
  if (fees.feeCorrections + fees.mispricedFees.length > 0) warnings.push("fees_wrong");
  return { warnings, bank, waitingTransfers, ...fees };
}
