/** Checks that the ledger, the payments, the refunds and the bookings agree with each other. */
import type { Db } from "mongodb";
import { receivable } from "../../services/billing/books/ledger/accounts.ts";
import {
  POSTINGS,
  type PostingDoc,
} from "../../services/billing/books/ledger/postings.ts";
import {
  computeBalancesFromPostings,
  loadStoredBalances,
} from "../../services/billing/books/ledger/trial-balance.ts";
import type {
  PaymentDoc,
  RefundDoc,
} from "../../services/billing/documents/card-payments/model.ts";
import {
  payments,
  refunds,
} from "../../services/billing/documents/card-payments/repository.ts";
import { findDailyFaults } from "./daily-books.ts";
import { findAccountFaults, loadLedgerAccounts } from "./payer-accounts.ts";

interface Booking {
  _id: string;
  status: string;
}

export interface Books {
  postings: readonly PostingDoc[];
  payments: readonly PaymentDoc[];
  refunds: readonly RefundDoc[];
  bookings: readonly Booking[];
}

const sumBy = <T>(
  items: readonly T[],
  getKey: (item: T) => string,
  getAmount: (item: T) => number,
) => {
  const sums = new Map<string, number>();
  for (const item of items)
    sums.set(getKey(item), (sums.get(getKey(item)) ?? 0) + getAmount(item));
  return sums;
};

/** Returns one sentence for each inconsistency in the given documents, or an empty list if there is none. */
export function findBookFaults({
  postings,
  payments,
  refunds,
  bookings,
}: Books): string[] {
  const faults: string[] = [];
  const sums = sumBy(
    postings,
    ({ entryId, currency }) => `${entryId} in ${currency}`,
    ({ amount }) => amount,
  );
  for (const [entry, sum] of sums)
    if (sum !== 0) faults.push(`The entry ${entry} adds up to ${sum}.`);
  const postingsByCause = Map.groupBy(postings, ({ cause }) => cause);
  const refundedByPayment = sumBy(
    refunds,
    ({ paymentId }) => paymentId,
    ({ amount }) => amount,
  );
  const statusByBooking = new Map(bookings.map(({ _id, status }) => [_id, status]));
  for (const payment of payments) {
    const { _id, subject } = payment;
    const bookingStatus =
      subject.type === "booking" ? statusByBooking.get(subject.id) : undefined;
    faults.push(
      ...findCreditFaults(payment, postingsByCause.get(`payment.succeeded/${_id}`) ?? []),
      ...findRefundFaults(payment, refundedByPayment.get(_id) ?? 0),
      ...findBookingFaults(payment, bookingStatus),
    );
  }
  for (const { _id, splitFrom = _id } of refunds)
    if (!postingsByCause.has(`refund.accepted/${splitFrom}`))
      faults.push(`The refund ${_id} is in no entry.`);
  return faults;
}

/** Checks that a successful payment has exactly one posting that credits the payer, and that other payments have none. */
function findCreditFaults(
  { _id, status, amount, account }: PaymentDoc,
  postings: readonly PostingDoc[],
): string[] {
  const credits = postings.filter(
    (posting) => posting.account === receivable(account) && posting.amount === -amount,
  );
  return credits.length === (status === "succeeded" ? 1 : 0)
    ? []
    : [`The payment ${_id} is ${status} and has ${credits.length} credits.`];
}

const findRefundFaults = (
  { _id, amount, refundedAmount }: PaymentDoc,
  refunded: number,
): string[] =>
  refunded === refundedAmount && refundedAmount <= amount
    ? []
    : [
        `Of the payment ${_id} over ${amount}, ${refundedAmount} are claimed and ${refunded} refunded.`,
      ];

/** The statuses of a booking in which the payer doesn't get what was booked, so a payment must have been refunded. */
const UNBOOKED_STATUSES = ["expired", "rejected", "pending_payment"];

function findBookingFaults(
  { _id, status, amount, refundedAmount }: PaymentDoc,
  bookingStatus: string | undefined,
): string[] {
  if (status !== "succeeded")
    return bookingStatus === "confirmed"
      ? [`The booking of ${_id} is confirmed and not paid.`]
      : [];
  return bookingStatus !== undefined &&
    UNBOOKED_STATUSES.includes(bookingStatus) &&
    refundedAmount < amount
    ? [
        `The payment ${_id} is paid, its booking ${bookingStatus}, and only ${refundedAmount} went back.`,
      ]
    : [];
}

/**
 * Reads the billing and booking databases, and returns one sentence for each inconsistency. Call it when the product is
 * idle, because unfinished work would look like an inconsistency.
 */
export async function loadBookFaults(billingDb: Db, bookingDb: Db): Promise<string[]> {
  const [allPostings, allPayments, allRefunds, bookings] = await Promise.all([
    billingDb.collection<PostingDoc>(POSTINGS).find().toArray(),
    payments(billingDb).find().toArray(),
    refunds(billingDb).find().toArray(),
    bookingDb
      .collection<Booking>("bookings")
      .find({ amount: { $gt: 0 } }, { projection: { status: 1 } })
      .toArray(),
  ]);
  const { balances } = await computeBalancesFromPostings(billingDb);
  const storedBalances = await loadStoredBalances(billingDb);
  const wrongBalances = [...balances].filter(
    ([key, { balance }]) => (storedBalances.get(key)?.balance ?? 0) !== balance,
  );
  const accounts = await loadLedgerAccounts(billingDb, allPostings);
  return [
    ...findBookFaults({
      postings: allPostings,
      payments: allPayments,
      refunds: allRefunds,
      bookings,
    }),
    ...findAccountFaults(accounts),
    ...findDailyFaults(accounts),
    ...wrongBalances.map(
      ([key]) => `The kept balance ${key} is not that of the postings.`,
    ),
  ];
}
