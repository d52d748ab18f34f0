/** Reconciles the ledger, payments, refunds and bookings with each other. */
import type { Db } from "mongodb";
import type {
  PaymentDoc,
  RefundDoc,
} from "../../services/billing/card-payments/model.ts";
import { payments, refunds } from "../../services/billing/card-payments/repository.ts";
import { receivable } from "../../services/billing/ledger/accounts.ts";
import { POSTINGS, type PostingDoc } from "../../services/billing/ledger/postings.ts";
import {
  computeBalancesFromPostings,
  loadStoredBalances,
} from "../../services/billing/ledger/trial-balance.ts";
import { findDailyFaults } from "./daily-books.ts";
import { accountFaults, readAccounts } from "./payer-accounts.ts";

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
  keyOf: (item: T) => string,
  amountOf: (item: T) => number,
) => {
  const sums = new Map<string, number>();
  for (const item of items)
    sums.set(keyOf(item), (sums.get(keyOf(item)) ?? 0) + amountOf(item));
  return sums;
};

/** Describes each inconsistency; empty if there are none. Pure. */
export function bookFaults({ postings, payments, refunds, bookings }: Books): string[] {
  const faults: string[] = [];
  const sums = sumBy(
    postings,
    ({ entryId, currency }) => `${entryId} in ${currency}`,
    ({ amount }) => amount,
  );
  for (const [entry, sum] of sums)
    if (sum !== 0) faults.push(`The entry ${entry} adds up to ${sum}.`);
  const byCause = Map.groupBy(postings, ({ cause }) => cause);
  const backOf = sumBy(
    refunds,
    ({ paymentId }) => paymentId,
    ({ amount }) => amount,
  );
  const statusOf = new Map(bookings.map(({ _id, status }) => [_id, status]));
  for (const payment of payments) {
    const { _id, subject } = payment;
    const booking = subject.type === "booking" ? statusOf.get(subject.id) : undefined;
    faults.push(
      ...creditFaults(payment, byCause.get(`payment.succeeded/${_id}`) ?? []),
      ...refundFaults(payment, backOf.get(_id) ?? 0),
      ...bookingFaults(payment, booking),
    );
  }
  for (const { _id, splitFrom = _id } of refunds)
    if (!byCause.has(`refund.accepted/${splitFrom}`))
      faults.push(`The refund ${_id} is in no entry.`);
  return faults;
}

/** A successful payment must credit the payer's receivable exactly once. */
function creditFaults(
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

const refundFaults = (
  { _id, amount, refundedAmount }: PaymentDoc,
  refunded: number,
): string[] =>
  refunded === refundedAmount && refundedAmount <= amount
    ? []
    : [
        `Of the payment ${_id} over ${amount}, ${refundedAmount} are claimed and ${refunded} refunded.`,
      ];

/** Statuses in which the payer doesn't have the booking. */
const LOST = ["expired", "rejected", "pending_payment"];

function bookingFaults(
  { _id, status, amount, refundedAmount }: PaymentDoc,
  booking: string | undefined,
): string[] {
  if (status !== "succeeded")
    return booking === "confirmed"
      ? [`The booking of ${_id} is confirmed and not paid.`]
      : [];
  return booking !== undefined && LOST.includes(booking) && refundedAmount < amount
    ? [
        `The payment ${_id} is paid, its booking ${booking}, and only ${refundedAmount} went back.`,
      ]
    : [];
}

/** Call this when the product is idle. */
export async function readBooks(billing: Db, booking: Db): Promise<string[]> {
  const [entries, charged, back, bookings] = await Promise.all([
    billing.collection<PostingDoc>(POSTINGS).find().toArray(),
    payments(billing).find().toArray(),
    refunds(billing).find().toArray(),
    booking
      .collection<Booking>("bookings")
      .find({ amount: { $gt: 0 } }, { projection: { status: 1 } })
      .toArray(),
  ]);
  const { balances } = await computeBalancesFromPostings(billing);
  const kept = await loadStoredBalances(billing);
  const differing = [...balances].filter(
    ([key, { balance }]) => (kept.get(key)?.balance ?? 0) !== balance,
  );
  const accounts = await readAccounts(billing, entries);
  return [
    ...bookFaults({ postings: entries, payments: charged, refunds: back, bookings }),
    ...accountFaults(accounts),
    ...findDailyFaults(accounts),
    ...differing.map(([key]) => `The kept balance ${key} is not that of the postings.`),
  ];
}
