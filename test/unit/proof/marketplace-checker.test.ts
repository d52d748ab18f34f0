/** Tests that the marketplace's consistency checker finds disagreements between jobs, reserved hours and money. */
import { describe, expect, it } from "@jest/globals";
import { newPayment } from "../../../services/billing/documents/card-payments/model.ts";
import { applyJobEventToEarning } from "../../../services/billing/sources/payouts/model.ts";
import type { JobDoc } from "../../../services/marketplace/jobs/model.ts";
import { type Deals, findDealErrors } from "../../proof/faults/lib/deals.ts";

const now = new Date("2027-01-01T12:00:00Z");
const subject = { type: "quote" as const, id: "quote" };
const charge = {
  subject,
  payerId: "olga",
  buildingId: "lime",
  amount: 100,
  currency: "EUR",
  expiresAt: null,
};
const payment = {
  ...newPayment("payment", charge, null, now),
  status: "succeeded" as const,
};
const parties = {
  quoteId: "quote",
  title: "Windows",
  providerId: "bright",
  providerUserId: "pat",
  customerId: "olga",
};
const money = {
  amount: 100,
  currency: "EUR",
  commission: 10,
  refundAmount: null,
  paymentId: "payment",
};
const job: JobDoc = {
  _id: "job",
  ...parties,
  providerName: "Bright",
  ...money,
  buildingId: "lime",
  unitId: null,
  ticketId: null,
  offerVersion: 1,
  listingId: "windows",
  status: "booked",
  reason: null,
  cancellation: [],
  refundedAmount: 0,
  chargeback: null,
  from: now,
  to: now,
  payBefore: null,
  stepAt: now,
  completedAt: null,
  version: 2,
  createdAt: now,
  updatedAt: now,
};
const jobEvent = {
  jobId: "job",
  ...parties,
  ...money,
  buildingId: "lime",
  ticketId: null,
  version: 2,
};
const earning = applyJobEventToEarning(
  null,
  { ...jobEvent, from: "payment_pending", to: "booked" },
  now,
);
const claim = { _id: "job", providerId: "bright", slots: [1, 2], to: now };
const consistentDeals: Deals = {
  jobs: [job],
  claims: [claim],
  payments: [payment],
  earnings: earning ? [earning] : [],
  postings: [],
};

describe("marketplace consistency checker", () => {
  it("reports nothing for a correctly booked job", () =>
    expect(findDealErrors(consistentDeals)).toEqual([]));

  it.each<[string, Partial<Deals>, RegExp]>([
    [
      "an hour given twice",
      { claims: [claim, { ...claim, _id: "other" }] },
      /2 quarters of an hour are given twice/,
    ],
    ["a job without hours", { claims: [] }, /booked, and has no hours/],
    [
      "a cancelled job that keeps its hours",
      { jobs: [{ ...job, status: "cancelled", refundAmount: 0 }] },
      /keeps hours/,
    ],
    ["a job that was never paid", { payments: [] }, /never paid/],
    [
      "a payment for nothing",
      { jobs: [], claims: [], earnings: [] },
      /for no job: 100 are to go back, and 0 have/,
    ],
    [
      "a completed job that earned nothing",
      { jobs: [{ ...job, status: "completed" }] },
      /has earned 0, not 90/,
    ],
  ])("reports %s", (_, overrides, expectedMessage) =>
    expect(findDealErrors({ ...consistentDeals, ...overrides }).join("\n")).toMatch(
      expectedMessage,
    ),
  );
});
