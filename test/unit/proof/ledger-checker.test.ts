/** Tests that the fault suite's ledger checker finds lost, duplicated and unexplained money. */
import { describe, expect, it } from "@jest/globals";
import { type Books, findBookFaults } from "#harness/books";
import { newPayment } from "../../../services/billing/documents/card-payments/model.ts";
import { newRefund } from "../../../services/billing/sources/card-settlement/refund.ts";

const now = new Date("2027-01-01T12:00:00Z");
const subject = { type: "booking" as const, id: "b" };
const charge = {
  subject,
  payerId: "ann",
  buildingId: "house",
  amount: 100,
  currency: "EUR",
  expiresAt: null,
};
const payment = { ...newPayment("p", charge, null, now), status: "succeeded" as const };
const posting = (
  cause: string,
  account: "receivable:ann" | "refunds_pending" | "provider_clearing:x",
  amount: number,
) => ({
  _id: `${cause}/${account}`,
  entryId: cause,
  account,
  amount,
  currency: "EUR",
  buildingId: "house",
  at: now,
  cause,
  subject,
  correlationId: null,
});
const paymentPostings = [
  posting("payment.succeeded/p", "provider_clearing:x", 100),
  posting("payment.succeeded/p", "receivable:ann", -100),
];
const refund = newRefund("r", payment, { key: "k", reason: "cancellation" }, now);
const refundPostings = [
  posting("refund.accepted/r", "receivable:ann", 100),
  posting("refund.accepted/r", "refunds_pending", -100),
];
const books: Books = {
  postings: paymentPostings,
  payments: [payment],
  refunds: [],
  bookings: [{ _id: "b", status: "confirmed" }],
};
const refunded = {
  payments: [{ ...payment, refundedAmount: 100 }],
  refunds: [refund],
  postings: [...paymentPostings, ...refundPostings],
};
const expired = { bookings: [{ _id: "b", status: "expired" }] };

describe("ledger checker of the fault suite", () => {
  it("reports nothing for a correct payment or a correct refund", () => {
    expect(findBookFaults(books)).toEqual([]);
    expect(findBookFaults({ ...books, ...refunded, ...expired })).toEqual([]);
  });

  it.each<[string, Partial<Books>, RegExp]>([
    [
      "an entry that is not 0",
      { postings: paymentPostings.slice(0, 1) },
      /adds up to 100/,
    ],
    ["a payment without its credit", { postings: [] }, /succeeded and has 0 credits/],
    [
      "a payment that was booked twice",
      { postings: [...paymentPostings, ...paymentPostings] },
      /has 2 credits/,
    ],
    [
      "a refund without a claim",
      { refunds: [refund], postings: [...paymentPostings, ...refundPostings] },
      /0 are claimed and 100 refunded/,
    ],
    [
      "a refund that nobody has booked",
      { ...refunded, postings: paymentPostings },
      /refund r is in no entry/,
    ],
    [
      "money for a booking that nobody has",
      expired,
      /its booking expired, and only 0 went back/,
    ],
    [
      "a booking that nobody has paid",
      { payments: [{ ...payment, status: "cancelled" }], postings: [] },
      /not paid/,
    ],
  ])("reports %s", (_, overrides, expectedMessage) => {
    expect(findBookFaults({ ...books, ...overrides }).join("\n")).toMatch(
      expectedMessage,
    );
  });
});
