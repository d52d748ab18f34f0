import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { dayAfter, toLocalDay } from "../../books/ledger/calendar.ts";
import { type PeriodDoc, periods, savePeriod } from "../../books/ledger/periods.ts";
import { lockBankAccount, transfers } from "../../documents/bank-files/repository.ts";
import { checkPlausibleDay } from "../../documents/basics/plausible-days.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import { freezePaidDocuments } from "../reports/paid-documents.ts";
import { checkBeforeClose } from "./check.ts";
import type { FeeCheck } from "./check-fees.ts";
import type { PeriodCheck } from "./contract.ts";
import { PeriodClosedError, PeriodNotOverError, PeriodUnbookedError } from "./errors.ts";

/**
 * Closes the building's books for all open days up to and including `until`.
 * @throws PeriodNotOverError, DayImplausibleError, PeriodClosedError, PeriodUnbookedError
 */
export async function closeBooksUntil(
  tx: Tx<"billing">,
  buildingId: string,
  until: string,
  feeCheck: FeeCheck,
): Promise<PeriodDoc & PeriodCheck> {
  const { house, accountNumbers = {} } = await findSettings(tx, buildingId);
  const today = toLocalDay(tx.now, house.timeZone);
  if (until >= today) throw new PeriodNotOverError(today);
  checkPlausibleDay("/until", until, tx.now);
  const lastPeriod = await periods(tx).findOne({ buildingId }, { sort: { until: -1 } });
  if (lastPeriod && until <= lastPeriod.until)
    throw new PeriodClosedError(lastPeriod.until);
  await lockBankAccount(tx, buildingId);
  // Reject the close while imported transfers of the period are still being booked. A manager who imports the month's
  // statement and closes at once expects its transfers to be in that month.
  const unbookedTransfer = await transfers(tx).findOne({
    buildingId,
    status: "new",
    day: { $lte: until },
  });
  if (unbookedTransfer) throw new PeriodUnbookedError();
  const { unconfirmed: _, ...check } = await checkBeforeClose(
    tx,
    buildingId,
    until,
    feeCheck,
  );
  const period: PeriodDoc & PeriodCheck = {
    _id: newId(),
    buildingId,
    from: lastPeriod && dayAfter(lastPeriod.until),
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
