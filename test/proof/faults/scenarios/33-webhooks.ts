/**
 * Payment webhooks arrive late, twice and in reverse order, and some are forged. Only the bookings that were really
 * paid may be confirmed.
 */

import type { Body } from "#harness/product";
import { Webhooks } from "../../../../cli/sandbox/webhooks.ts";
import { type RunningProduct, withProduct } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";

const PAID_COUNT = 8;
const UNPAID_COUNT = 4;

/** Sends a success webhook for each unpaid booking, signed with the wrong secret. Returns the response statuses. */
async function sendForgedWebhooks(
  { sandbox, checkout, resident }: RunningProduct,
  unpaidBookings: readonly Body[],
): Promise<number[]> {
  const forger = new Webhooks("another secret");
  forger.url = sandbox.webhooks.url;
  const pendingStatuses = [];
  for (const { id } of unpaidBookings) {
    const payment = await checkout.paymentOf(resident, id);
    await checkout.confirm(resident, payment.id);
    const isThisPayment = ({ reference }: { reference: string }) =>
      reference === payment.id;
    const providerPaymentId = sandbox.book.all.find(isThisPayment)?.id ?? "";
    const createdAt = new Date().toISOString();
    const data = { payment: providerPaymentId, reference: payment.id };
    pendingStatuses.push(
      forger.send({
        id: `evt_${providerPaymentId}`,
        type: "payment.succeeded",
        createdAt,
        data,
      }),
    );
  }
  return Promise.all(pendingStatuses);
}

const assertAllStatuses = (statuses: readonly number[], expected: number): void => {
  if (statuses.some((status) => status !== expected))
    throw new Error(`Webhooks got ${statuses.join(", ")} instead of ${expected}.`);
};

export default scenario({
  row: 33,
  name: "webhooks",
  fault:
    "Payment webhooks arrive late, twice, all at once and in reverse order. Some are forged.",
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 300_000,
  run: (lab) =>
    withProduct(lab, {}, async (product) => {
      const { checkout, house, resident, court } = product;
      const { webhooks } = product.sandbox;
      const bookings = [];
      for (let hour = 0; hour < PAID_COUNT + UNPAID_COUNT; hour++)
        bookings.push(await house.book(resident, court, 48 + hour));
      const [paidBookings, unpaidBookings] = [
        bookings.slice(0, PAID_COUNT),
        bookings.slice(PAID_COUNT),
      ];
      webhooks.held = [];
      for (const { id } of paidBookings) await checkout.payFor(resident, id);
      assertAllStatuses(await sendForgedWebhooks(product, unpaidBookings), 400);
      const delayedWebhooks = webhooks.held.splice(0).reverse();
      webhooks.held = undefined;
      const startedAt = performance.now();
      const deliveries = [...delayedWebhooks, ...delayedWebhooks].map((event) =>
        webhooks.send(event),
      );
      assertAllStatuses(await Promise.all(deliveries), 200);
      for (const { id } of paidBookings)
        await house.becomes(`/bookings/${id}`, "confirmed");
      const healedMs = performance.now() - startedAt;
      for (const { id } of unpaidBookings) {
        const { status } = (await checkout.rest.as(resident).get(`/bookings/${id}`)).body;
        if (status !== "pending_payment")
          throw new Error(`A forged webhook has made a booking ${status}.`);
      }
      return {
        happened: `${PAID_COUNT} bookings confirmed once, ${UNPAID_COUNT} with forged news still wait`,
        healedMs,
      };
    }),
});
