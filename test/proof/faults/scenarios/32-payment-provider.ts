/**
 * The payment provider is down, is slow, and responds with 500 to requests that it has executed. The product is killed
 * in between. Each booking must still be charged only once.
 */
import { setTimeout as delay } from "node:timers/promises";
import { CARD } from "#harness/paying";
import { waitFor } from "#harness/waits";
import { withProduct } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";

const BOOKING_COUNT = 8;
const REQUEST_TIMEOUT_MS = 10_000;

export default scenario({
  row: 32,
  name: "payment-provider",
  fault:
    "The payment provider is down, is slow, and responds with 500 to requests that it has carried out. The product is killed in between.",
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 480_000,
  run: (lab) =>
    withProduct(
      lab,
      { requestTimeoutMs: REQUEST_TIMEOUT_MS },
      async ({ sandbox, checkout, house, resident, mainNode, court }) => {
        const { rest } = checkout;
        const bookings = [];
        for (let hour = 0; hour < BOOKING_COUNT; hour++)
          bookings.push(await house.book(resident, court, 48 + hour));
        const pay = async ({ id }: { id: string }): Promise<void> => {
          const findPayment = () =>
            checkout.paymentOf(resident, id).catch(() => undefined);
          const payment = await waitFor(findPayment, {
            deadlineMs: 60_000,
            message: "its payment",
            everyMs: 250,
          });
          const url = await waitFor(
            () => checkout.confirm(resident, payment.id).catch(() => undefined),
            { deadlineMs: 60_000, message: "a page to pay at", everyMs: 250 },
          );
          await checkout.pay(url, CARD.breaks);
        };
        sandbox.trouble = { status: 503 };
        const allPayments = Promise.all(bookings.map(pay));
        await delay(1_000);
        sandbox.trouble = { status: 500, afterwards: true };
        await delay(1_000);
        await mainNode.kill();
        sandbox.trouble = { delayMs: 500 };
        await allPayments;
        const startedAt = performance.now();
        for (const { id } of bookings)
          await house.becomes(`/bookings/${id}`, "confirmed");
        const healedMs = performance.now() - startedAt;
        sandbox.trouble = { status: 500, afterwards: true };
        for (const { id } of bookings.slice(0, BOOKING_COUNT / 2))
          await rest.ok(200, rest.as(resident).post(`/bookings/${id}/cancel`));
        await delay(1_000);
        sandbox.trouble = {};
        /**
         * Pays for one more booking, and kills the product when it asks the provider about that payment. At that point,
         * the card is charged and the webhook is stored.
         */
        const killDuringProviderCall = async (): Promise<void> => {
          const lastBooking = await house.book(resident, court, 48 + BOOKING_COUNT);
          const url = await checkout.confirm(
            resident,
            (await checkout.paymentOf(resident, lastBooking.id)).id,
          );
          let isKilled = false;
          sandbox.trouble = {
            meanwhile: async () => {
              sandbox.trouble = {};
              await mainNode.kill();
              isKilled = true;
            },
          };
          await checkout.pay(url);
          await waitFor(() => isKilled, { deadlineMs: 60_000, message: "the kill" });
          const isConfirmed = async () => {
            const response = await rest
              .as(resident)
              .get(`/bookings/${lastBooking.id}`)
              .catch(() => undefined);
            return response?.body?.status === "confirmed";
          };
          await waitFor(isConfirmed, {
            deadlineMs: 150_000,
            message: "the booking to be confirmed",
            everyMs: 500,
          });
        };
        const areRefundsDone = () =>
          sandbox.book.all.filter(({ refunds }) => refunds.length === 1).length ===
          BOOKING_COUNT / 2;
        await waitFor(areRefundsDone, {
          deadlineMs: 60_000,
          message: "the refunds",
          everyMs: 250,
        });
        await killDuringProviderCall();
        const chargedCount = sandbox.book.all.filter(
          ({ status }) => status === "succeeded",
        ).length;
        if (chargedCount !== BOOKING_COUNT + 1)
          throw new Error(
            `${chargedCount} payments were charged for ${BOOKING_COUNT + 1} bookings.`,
          );
        return {
          happened:
            `${BOOKING_COUNT} bookings paid once each, ${BOOKING_COUNT / 2} cancelled and paid back once; ` +
            "one confirmed whose charge was about to be written when the product was killed",
          healedMs,
        };
      },
    ),
});
