/** What the caller has to pay, answer or accept as a resident or customer. */
import type { TolerantReader } from "#shared/domain/reader";
import type { Awaiting } from "./schemas.ts";

type Part = (reader: TolerantReader, userId: string) => Promise<Awaiting[]>;

/** Staff and providers also get the entries of others, which are dropped here. */
const MIXED = { limit: 100 };

const invoices: Part = async ({ list }, payerId) => {
  const unpaid = await list("billing.listInvoices", {
    status: ["issued", "partly_paid", "overdue"],
    kind: "invoice",
    payerId,
    limit: 10,
  });
  return unpaid.map(({ id, status, number, lines, period, dueAt, rest, currency }) => ({
    type: "invoice",
    id,
    status,
    title: lines[0]?.text ?? number ?? "",
    ...(period && { period }),
    until: dueAt,
    toPay: { amount: rest, currency },
  }));
};

/** Billing knows of a payment before the booking or job does, by minutes if their service is paused. */
async function checkPaid(
  { list }: TolerantReader,
  subjectId: string,
): Promise<{ isPaid?: true }> {
  const [newest] = await list("billing.listPayments", { subjectId, limit: 1 });
  const isPaid = newest?.status === "succeeded" && newest.refundedAmount < newest.amount;
  return isPaid ? { isPaid } : {};
}

const bookings: Part = async (reader, userId) =>
  Promise.all(
    (await reader.list("booking.list", { status: "pending_payment", ...MIXED }))
      .filter((booking) => booking.userId === userId)
      .map(async ({ id, status, resourceName, holdExpiresAt, amount, currency }) => ({
        type: "booking",
        id,
        status,
        title: resourceName,
        until: holdExpiresAt,
        toPay: { amount, currency },
        ...(await checkPaid(reader, id)),
      })),
  );

const freedSlots: Part = async ({ list }) =>
  (await list("booking.listWaiting", {}))
    .filter(({ status }) => status === "offered")
    .map(({ id, status, resourceName, offeredUntil }) => ({
      type: "waiting",
      id,
      status,
      title: resourceName,
      until: offeredUntil,
      toPay: null,
    }));

const quotes: Part = async ({ list }) =>
  (await list("marketplace.listQuotes", { status: "offered", ...MIXED }))
    .filter(({ side }) => side === "customer")
    .map(({ id, status, title, expiresAt }) => ({
      type: "quote",
      id,
      status,
      title,
      until: expiresAt,
      toPay: null,
    }));

const jobsIn =
  (status: "payment_pending" | "delivered"): Part =>
  async (reader, userId) =>
    Promise.all(
      (await reader.list("marketplace.listJobs", { status, ...MIXED }))
        // Only whoever has accepted an offer can pay it.
        .filter((job) =>
          status === "delivered" ? job.side === "customer" : job.customerId === userId,
        )
        .map(async ({ id, quoteId, title, payBefore, nextStepAt, amount, currency }) => ({
          type: "job",
          id,
          status,
          title,
          ...(status === "delivered"
            ? { until: nextStepAt, toPay: null }
            : {
                until: payBefore,
                toPay: { amount, currency },
                ...(await checkPaid(reader, quoteId)),
              }),
        })),
    );

/** What lapses within minutes comes first. */
const PARTS = [
  freedSlots,
  bookings,
  jobsIn("payment_pending"),
  quotes,
  jobsIn("delivered"),
  invoices,
];

export const awaitingOf: Part = async (reader, userId) =>
  (await Promise.all(PARTS.map((part) => part(reader, userId)))).flat();
