import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { freezePaidDocuments } from "../books/paid-documents.ts";
import { findSettings } from "../invoicing/repository.ts";
import { checkPlausibleDay } from "../plausible-days.ts";
import type { TransferDoc } from "../statements/model.ts";
import { lockBankAccount, TRANSFERS } from "../statements/repository.ts";
import { dayAfter, dayIn } from "./calendar.ts";
import { checkUntil } from "./check.ts";
import type { FeeCheck } from "./check-fees.ts";
import { PeriodClosedError, PeriodNotOverError, PeriodUnbookedError } from "./errors.ts";
import { PERIODS, type PeriodDoc, savePeriod } from "./repository.ts";

/** Closes all open days up to `until`. @throws PeriodNotOverError, PeriodClosedError, PeriodUnbookedError */
export async function closeUntil(
  tx: Tx<"billing">,
  buildingId: string,
  until: string,
  fees: FeeCheck,
): Promise<PeriodDoc> {
  const { house, accountNumbers = {} } = await findSettings(tx, buildingId);
  const today = dayIn(tx.now, house.timeZone);
  if (until >= today) throw new PeriodNotOverError(today);
  checkPlausibleDay("/until", until, tx.now);
  const last = await tx
    .collection<PeriodDoc>(PERIODS)
    .findOne({ buildingId }, { sort: { until: -1 } });
  if (last && until <= last.until) throw new PeriodClosedError(last.until);
  await lockBankAccount(tx, buildingId);
  // A manager who uploads the month's statement and closes at once expects it in that month.
  const unbooked = await tx
    .collection<TransferDoc>(TRANSFERS)
    .findOne({ buildingId, status: "new", day: { $lte: until } });
  if (unbooked) throw new PeriodUnbookedError();
  const check = await checkUntil(tx, buildingId, until, fees);
  const period: PeriodDoc = {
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
