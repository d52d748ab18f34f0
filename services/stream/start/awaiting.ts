/** Loads what the caller has to pay, answer or accept as a resident or customer, for the app's start page. */
import type { TolerantReader } from "#shared/domain/reader";
import type { PendingItem } from "./schemas.ts";

type PendingItemLoader = (
  reader: TolerantReader,
  userId: string,
) => Promise<PendingItem[]>;

/**
 * The page size for lists from which only the caller's own items are kept afterwards. It is large because, for staff
 * and providers, these lists also contain other people's items.
 */
const LARGE_PAGE = { limit: 100 };

const loadUnpaidInvoices: PendingItemLoader = async ({ list }, payerId) => {
  const unpaidInvoices = await list("billing.listInvoices", {
    status: ["issued", "partly_paid", "overdue"],
    kind: "invoice",
    payerId,
    limit: 10,
  });
  return unpaidInvoices.map(
    ({ id, status, number, lines, period, dueAt, rest: outstanding, currency }) => ({
      type: "invoice",
      id,
      status,
      title: lines[0]?.text ?? number ?? "",
      ...(period && { period }),
      until: dueAt,
      toPay: { amount: outstanding, currency },
    }),
  );
};

/**
 * Asks the billing service whether the booking or quote has been paid. Billing learns of a payment first. The booking
 * or marketplace service may still show it as unpaid for minutes, if that service's event consumer is paused.
 */
async function checkPaid(
  { list }: TolerantReader,
  subjectId: string,
): Promise<{ isPaid?: true }> {
  const [newestPayment] = await list("billing.listPayments", { subjectId, limit: 1 });
  const isPaid =
    newestPayment?.status === "succeeded" &&
    newestPayment.refundedAmount < newestPayment.amount;
  return isPaid ? { isPaid } : {};
}

const loadUnpaidBookings: PendingItemLoader = async (reader, userId) =>
  Promise.all(
    (await reader.list("booking.list", { status: "pending_payment", ...LARGE_PAGE }))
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

const loadOfferedSlots: PendingItemLoader = async ({ list }) =>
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

const loadOfferedQuotes: PendingItemLoader = async ({ list }) =>
  (await list("marketplace.listQuotes", { status: "offered", ...LARGE_PAGE }))
    .filter(({ side }) => side === "customer")
    .map(({ id, status, title, expiresAt }) => ({
      type: "quote",
      id,
      status,
      title,
      until: expiresAt,
      toPay: null,
    }));

const createJobLoader =
  (status: "payment_pending" | "delivered"): PendingItemLoader =>
  async (reader, userId) =>
    Promise.all(
      (await reader.list("marketplace.listJobs", { status, ...LARGE_PAGE }))
        // An unpaid job is listed only for the user who accepted the offer, because nobody else can pay for it.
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

/** The loaders in the order in which their items are shown. Items that expire within minutes come first. */
const LOADERS = [
  loadOfferedSlots,
  loadUnpaidBookings,
  createJobLoader("payment_pending"),
  loadOfferedQuotes,
  createJobLoader("delivered"),
  loadUnpaidInvoices,
];

export const loadPendingItems: PendingItemLoader = async (reader, userId) =>
  (await Promise.all(LOADERS.map((load) => load(reader, userId)))).flat();
