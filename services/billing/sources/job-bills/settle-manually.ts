/** Settles a bill with the bank debits that a manager has chosen, or with a payment that is on no statement. */
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import type { ParamsOf } from "#shared/contract";
import { toLocalDay } from "../../books/ledger/calendar.ts";
import { readCalendar } from "../../books/ledger/periods.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import {
  lockBankAccount,
  statements,
  transfers,
} from "../../documents/bank-files/repository.ts";
import { type CorrectionKind, publishCorrection } from "../../documents/basics/audit.ts";
import type { ManagedChange } from "../../documents/invoices/repository.ts";
import {
  BillDiscountError,
  BillNotDebitedError,
  BillNotOpenError,
  BillPaymentDayError,
} from "./errors.ts";
import type { BillDoc } from "./model.ts";
import { jobBills } from "./repository.ts";
import { settleBill } from "./settle.ts";
import { loadUnusedAmounts } from "./unused-debits.ts";

export type BillPayment = Omit<ParamsOf<"billing.settleJobBill">, "id">;

/** The largest share of a bill that is taken for a discount without a question. Firms usually grant 2 or 3 %. */
const USUAL_DISCOUNT = 0.05;

/** Matches the bank debits that can have paid the bill. */
export const buildCandidateFilter = ({ buildingId, currency, orderedOn }: BillDoc) => ({
  buildingId,
  status: { $in: ["open", "outgoing"] as TransferDoc["status"][] },
  amount: { $lt: 0 },
  currency,
  day: { $gte: orderedOn },
});

/** Uses the debits in the order of their days, until they cover the bill. */
async function settleWithDebits(
  tx: Tx<"billing">,
  bill: BillDoc,
  { transferIds = [], isPaidInFull, discount }: BillPayment,
): Promise<BillDoc> {
  const filter = { ...buildCandidateFilter(bill), _id: { $in: transferIds } };
  const chosenDebits = await transfers(tx)
    .find(filter)
    .sort({ day: 1, _id: 1 })
    .toArray();
  const getUnused = await loadUnusedAmounts(tx, chosenDebits);
  const debits: NonNullable<BillDoc["debits"]> = [];
  let [missing, lastDay] = [bill.amount, bill.orderedOn];
  for (const debit of chosenDebits) {
    const amount = Math.min(missing, getUnused(debit));
    if (amount === 0) continue;
    debits.push({ transferId: debit._id, amount });
    missing -= amount;
    lastDay = debit.day;
  }
  const isPaid = missing === 0 || (isPaidInFull && debits.length > 0);
  if (!isPaid || chosenDebits.length < new Set(transferIds).size)
    throw new BillNotDebitedError();
  if (missing > USUAL_DISCOUNT * bill.amount && missing !== discount)
    throw new BillDiscountError({ amount: missing, currency: bill.currency });
  await transfers(tx).updateMany(filter, { $inc: { turns: 1 } });
  return settleBill(tx, bill, { debits }, lastDay);
}

/**
 * Settles a bill whose payment was not recognised automatically. A building without bank statements needs neither
 * parameter, and its bill counts as paid today.
 * @throws BillNotOpenError, BillNotDebitedError, BillDiscountError, BillPaymentDayError
 */
export async function settleManually(
  tx: Tx<"billing">,
  bill: BillDoc,
  payment: BillPayment,
): Promise<BillDoc> {
  const { status, buildingId, orderedOn } = bill;
  const { transferIds, paidOn, isPaidInFull } = payment;
  if (status !== "open") throw new BillNotOpenError(status);
  if (transferIds && paidOn) throw new BillPaymentDayError();
  if (transferIds) return settleWithDebits(tx, bill, payment);
  if (isPaidInFull) throw new BillNotDebitedError();
  await lockBankAccount(tx, buildingId);
  const today = toLocalDay(tx.now, (await readCalendar(tx.db, buildingId)).timeZone);
  const day = paidOn ?? today;
  if (day < orderedOn || day > today) throw new BillPaymentDayError();
  const mayBeOnStatement = paidOn
    ? await transfers(tx).findOne({ buildingId, day: { $gte: paidOn } })
    : await statements(tx).findOne({ buildingId, withdrawal: { $exists: false } });
  if (mayBeOnStatement) throw new BillNotDebitedError();
  return settleBill(tx, bill, { paidOn: day, paidAmount: bill.amount }, day);
}

/**
 * Loads a bill that a manager is about to change, and publishes the change for the audit log.
 * @throws NotFoundError if the bill doesn't exist, or the actor doesn't manage its building
 * @throws VersionMismatchError if `ifMatch` is not the bill's version
 */
export async function loadBillForCorrection(
  tx: Tx<"billing">,
  correctionType: CorrectionKind,
  { id, actor, ifMatch }: ManagedChange,
): Promise<BillDoc> {
  const bill = await jobBills(tx).findOne({ _id: id });
  if (!bill || !isManagerOf(actor, bill.buildingId)) throw new NotFoundError("The bill");
  checkVersion(bill, ifMatch);
  const { amount, currency } = bill;
  publishCorrection(tx, correctionType, bill, { amount, currency });
  return bill;
}
