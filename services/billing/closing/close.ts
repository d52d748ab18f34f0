import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { lockBankAccount, transfers } from "../bank-files/repository.ts";
import { checkPlausibleDay } from "../basics/plausible-days.ts";
import { findSettings } from "../invoices/repository.ts";
import { dayAfter, dayIn } from "../ledger/calendar.ts";
import { type PeriodDoc, periods, savePeriod } from "../ledger/periods.ts";
import { freezePaidDocuments } from "../reports/paid-documents.ts";
import { checkUntil } from "./check.ts";
import type { FeeCheck } from "./check-fees.ts";
import type { PeriodCheck } from "./contract.ts";
import { PeriodClosedError, PeriodNotOverError, PeriodUnbookedError } from "./errors.ts";

/** Closes all open days up to `until`. @throws PeriodNotOverError, PeriodClosedError, PeriodUnbookedError */
export async function closeUntil(
  tx: Tx<"billing">,
  buildingId: string,
  until: string,
  fees: FeeCheck,
): Promise<PeriodDoc & PeriodCheck> {
  const { house, accountNumbers = {} } = await findSettings(tx, buildingId);
  const today = dayIn(tx.now, house.timeZone);
  if (until >= today) throw new PeriodNotOverError(today);
  checkPlausibleDay("/until", until, tx.now);
  const last = await periods(tx).findOne({ buildingId }, { sort: { until: -1 } });
  if (last && until <= last.until) throw new PeriodClosedError(last.until);
  await lockBankAccount(tx, buildingId);
  // A manager who uploads the month's statement and closes at once expects it in that month.
  const unbooked = await transfers(tx).findOne({
    buildingId,
    status: "new",
    day: { $lte: until },
  });
  if (unbooked) throw new PeriodUnbookedError();
  const check = await checkUntil(tx, buildingId, until, fees);
  const period: PeriodDoc & PeriodCheck = {
    _id: newId(),
    buildingId,
    from: last && dayAfter(last.until),
    until,
    accountNumbers,
    ...check,
    version: 1,
    createdAt: tx.now,
    updatedAt: tx.now,
  };
  await savePeriod(tx, period);
  tx.publish("period.closed", {
    buildingId,
    periodId: period._id,
    until,
    warnings: check.warnings,
  });
  await freezePaidDocuments(tx, period);
  return period;
}
