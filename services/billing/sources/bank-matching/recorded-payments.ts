/**
 * Loads the payments that were posted to the ledger's bank account before a statement showed them, such as receipts
 * recorded by hand. The statement's transfer must not book that money a second time.
 */
import type { Static } from "typebox";
import { DAY_MS } from "#backbone/basics";
import { bank } from "../../books/ledger/accounts.ts";
import { postings } from "../../books/ledger/postings.ts";
import type { AccountBook } from "../../books/payers/book.ts";
import { toSignedAmount } from "../../books/payers/item.ts";
import { loadAccounts } from "../../books/payers/load.ts";
import { type AccountsTx, items } from "../../books/payers/repository.ts";
import type { RecordedPaymentSchema } from "../../documents/bank-files/contract.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import { addDays, countDaysBetween, toLocalDay } from "../../documents/basics/days.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { jobBills } from "../job-bills/repository.ts";
import { payoutAccounts, payoutRuns } from "../payouts/repository.ts";
import { sumPayouts } from "../payouts/run.ts";

/**
 * The maximum number of days between a recorded receipt and an incoming transfer for the two to be linked automatically
 * as the same payment. Three days cover a weekend.
 */
export const SAME_PAYMENT_DAYS = 3;
/**
 * The number of days within which a recorded payment is considered as a possible duplicate of a transfer. It is less
 * than half a month, so that last month's fee is not mistaken for this month's.
 */
export const NEARBY_PAYMENT_DAYS = 14;

export interface RecordedPayment extends Static<typeof RecordedPaymentSchema> {
  /** The known IBANs of the payment's other party. */
  ibans: string[];
  /**
   * True for a bank transfer, and false for a cheque. A cheque receipt is never linked to a statement's entry
   * automatically.
   */
  isTransfer: boolean;
  /** The reference of the bill that the payment has paid. */
  reference?: string;
}

/**
 * Returns true if two ids of recorded payments refer to the same money. A payout run (one batch of payouts to service
 * providers) can appear on a statement as one sum, with the id `{run}`, or as separate payouts, with the ids
 * `{run}/{provider}`. If some payouts are made by hand, the others are grouped under the SEPA file's id, `{run}/sepa`.
 */
export const isSameRecordedMoney = (a: string, b: string): boolean =>
  a === b || a.startsWith(`${b}/`) || b.startsWith(`${a}/`);

/**
 * Returns the recorded payments that have the transfer's currency and direction and are at most 14 days away from it,
 * the nearest first.
 */
export function filterNearbyPayments(
  transfer: TransferDoc,
  payments: readonly RecordedPayment[],
): RecordedPayment[] {
  const countDaysApart = ({ day }: RecordedPayment): number =>
    Math.abs(countDaysBetween(day, transfer.day));
  return payments
    .filter(
      (payment) =>
        payment.currency === transfer.currency && payment.amount * transfer.amount > 0,
    )
    .filter((payment) => countDaysApart(payment) <= NEARBY_PAYMENT_DAYS)
    .sort((a, b) => countDaysApart(a) - countDaysApart(b));
}

interface DayRange {
  $gte: string;
  $lte: string;
}

async function loadManualPayments(
  tx: AccountsTx,
  accountBook: AccountBook,
  filter: { buildingId: string; day: DayRange },
  accountIds: readonly string[] | undefined,
): Promise<RecordedPayment[]> {
  const manualItems = await items(tx)
    .find({
      ...filter,
      ...(accountIds && {
        $or: [{ accountId: { $in: [...accountIds] } }, { side: "debt" }],
      }),
      isManual: true,
      way: { $in: ["transfer", "cheque"] },
      transferId: null,
      takenBack: 0,
    })
    .toArray();
  await loadAccounts(
    tx,
    accountBook,
    manualItems.map(({ accountId }) => accountId),
  );
  return manualItems.map((item) => {
    const { _id: id, accountId, currency, day, side, way } = item;
    const { name, ibans } = accountBook.accounts.get(accountId);
    const kind = side === "credit" ? "receipt" : "repayment";
    const amount = toSignedAmount(item);
    return {
      id,
      kind,
      accountId,
      name,
      amount,
      currency,
      day,
      ibans,
      isTransfer: way === "transfer",
    };
  });
}

/**
 * Loads the payouts to service providers, the bills that a manager has marked as paid without a statement, and the
 * refunds that an operator has paid from the bank account. Payments that are already linked to a bank transfer are left out.
 */
async function loadPayoutsAndRefunds(
  tx: AccountsTx,
  settings: SettingsDoc,
  days: DayRange,
): Promise<RecordedPayment[]> {
  const { _id: buildingId, house } = settings;
  const earliestTime = new Date(Date.parse(days.$gte) - DAY_MS);
  const recentPayoutRuns = await payoutRuns(tx)
    .find({ buildingId, createdAt: { $gte: earliestTime } })
    .toArray();
  const refunds = await postings(tx)
    .find({
      cause: { $regex: "^refund\\.paid_otherwise/" },
      account: bank(buildingId),
      at: { $gte: earliestTime },
    })
    .toArray();
  const bills = await jobBills(tx)
    .find({ buildingId, status: "paid", paidOn: days })
    .toArray();
  const payees = await payoutAccounts(tx)
    .find({ _id: { $in: bills.flatMap(({ providerUserId }) => providerUserId ?? []) } })
    .toArray();
  const defaults = { accountId: null, name: null, ibans: [], isTransfer: true };
  const payments: RecordedPayment[] = [
    ...recentPayoutRuns.flatMap(({ _id, payouts, amount, currency, createdAt }) => {
      const day = toLocalDay(createdAt, house.timeZone);
      const run = { ...defaults, kind: "payout" as const, currency, day };
      const filePayouts = payouts.filter(({ isByHand }) => !isByHand);
      const fileId = filePayouts.length < payouts.length ? `${_id}/sepa` : _id;
      const parts = payouts.map(
        ({ providerId, holder: name, iban, amount, isByHand }) => ({
          ...run,
          id: `${isByHand ? _id : fileId}/${providerId}`,
          name,
          amount: -amount,
          ibans: [iban],
        }),
      );
      const sums = new Map<string, number>();
      if (payouts.length > 1) sums.set(_id, amount);
      if (filePayouts.length > 1) sums.set(fileId, sumPayouts(filePayouts));
      return [...parts, ...[...sums].map(([id, sum]) => ({ ...run, id, amount: -sum }))];
    }),
    ...bills.map(
      ({
        _id: id,
        title: name,
        paidAmount = 0,
        currency,
        paidOn = "",
        providerUserId,
        reference,
      }) => ({
        ...defaults,
        id,
        kind: "bill" as const,
        name,
        amount: -paidAmount,
        currency,
        day: paidOn,
        reference,
        ibans: payees.filter(({ _id }) => _id === providerUserId).map(({ iban }) => iban),
      }),
    ),
    ...refunds.map(({ entryId: id, amount, currency, at }) => ({
      ...defaults,
      id,
      kind: "refund" as const,
      amount,
      currency,
      day: toLocalDay(at, house.timeZone),
    })),
  ];
  if (payments.length === 0) return [];
  const confirmingTransfers = await transfers(tx)
    .find(
      { confirms: { $in: payments.map(({ id }) => id) } },
      { projection: { confirms: 1 } },
    )
    .toArray();
  const confirmedIds = confirmingTransfers.flatMap(({ confirms = [] }) => confirms);
  return payments.filter(
    ({ id }) => !confirmedIds.some((confirmedId) => isSameRecordedMoney(id, confirmedId)),
  );
}

/**
 * Loads the recorded payments around the days of these transfers that no bank statement has shown yet.
 * @param accountIds if given, only the receipts of these payer accounts are loaded. Outgoing payments are not
 * restricted.
 */
export async function loadRecordedPayments(
  tx: AccountsTx,
  accountBook: AccountBook,
  settings: SettingsDoc,
  transfers: readonly TransferDoc[],
  accountIds?: readonly string[],
): Promise<RecordedPayment[]> {
  const days = transfers.map(({ day }) => day).sort();
  const dayRange = {
    $gte: addDays(days[0] ?? "", -NEARBY_PAYMENT_DAYS),
    $lte: addDays(days.at(-1) ?? "", NEARBY_PAYMENT_DAYS),
  };
  return [
    ...(await loadManualPayments(
      tx,
      accountBook,
      { buildingId: settings._id, day: dayRange },
      accountIds,
    )),
    ...(transfers.some(({ amount }) => amount < 0)
      ? await loadPayoutsAndRefunds(tx, settings, dayRange)
      : []),
  ];
}
