/** The payment provider is down, is slow, and returns 500 for requests it has executed. The product is killed meanwhile. */
import { setTimeout as delay } from "node:timers/promises";
import { CARD } from "../../world/paying.ts";
import { waitFor } from "../../world/waits.ts";
import { inHouse } from "../lib/house.ts";
import { scenario } from "../lib/scenario.ts";

const BOOKINGS = 8;
const ANSWER_MS = 10_000;

export default scenario({
  row: 32,
  name: "payment-provider",
  fault:
    "The payment provider is down, is slow, and responds with 500 to requests that it has carried out. The product is killed in between.",
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 480_000,
  run: (lab) =>
    inHouse(
      lab,
      { answerMs: ANSWER_MS },
      async ({ sandbox, till, house, olga, first, court }) => {
        const { rest } = till;
        const bookings = [];
        for (let hour = 0; hour < BOOKINGS; hour++)
          bookings.push(await house.book(olga, court, 48 + hour));
        const pay = async ({ id }: { id: string }): Promise<void> => {
          const known = () => till.paymentOf(olga, id).catch(() => undefined);
          const payment = await waitFor(known, {
            deadlineMs: 60_000,
            message: "its payment",
            everyMs: 250,
          });
          const url = await waitFor(
            () => till.confirm(olga, payment.id).catch(() => undefined),
            { deadlineMs: 60_000, message: "a page to pay at", everyMs: 250 },
          );
          await till.pay(url, CARD.breaks);
        };
        sandbox.trouble = { status: 503 };
        const paying = Promise.all(bookings.map(pay));
        await delay(1_000);
        sandbox.trouble = { status: 500, afterwards: true };
        await delay(1_000);
        await first.kill();
        sandbox.trouble = { delayMs: 500 };
        await paying;
        const since = performance.now();
        for (const { id } of bookings)
          await house.becomes(`/bookings/${id}`, "confirmed");
        const healedMs = performance.now() - since;
        sandbox.trouble = { status: 500, afterwards: true };
        for (const { id } of bookings.slice(0, BOOKINGS / 2))
          await rest.ok(200, rest.as(olga).post(`/bookings/${id}/cancel`));
        await delay(1_000);
        sandbox.trouble = {};
        /** The card is charged and its webhook stored; the product is then killed while it polls the provider. */
        const killedWhileAsking = async (): Promise<void> => {
          const last = await house.book(olga, court, 48 + BOOKINGS);
          const url = await till.confirm(olga, (await till.paymentOf(olga, last.id)).id);
          let isKilled = false;
          sandbox.trouble = {
            meanwhile: async () => {
              sandbox.trouble = {};
              await first.kill();
              isKilled = true;
            },
          };
          await till.pay(url);
          await waitFor(() => isKilled, { deadlineMs: 60_000, message: "the kill" });
          const isConfirmed = async () => {
            const answer = await rest
              .as(olga)
              .get(`/bookings/${last.id}`)
              .catch(() => undefined);
            return answer?.body?.status === "confirmed";
          };
          await waitFor(isConfirmed, {
            deadlineMs: 150_000,
            message: "the booking to be confirmed",
            everyMs: 500,
          });
        };
        const isBack = () =>
          sandbox.book.all.filter(({ refunds }) => refunds.length === 1).length ===
          BOOKINGS / 2;
        await waitFor(isBack, {
          deadlineMs: 60_000,
          message: "the refunds",
          everyMs: 250,
        });
        await killedWhileAsking();
        const charged = sandbox.book.all.filter(
          ({ status }) => status === "succeeded",
        ).length;
        if (charged !== BOOKINGS + 1)
          throw new Error(
            `${charged} payments were charged for ${BOOKINGS + 1} bookings.`,
          );
        return {
          happened:
            `${BOOKINGS} bookings paid once each, ${BOOKINGS / 2} cancelled and paid back once; ` +
            "one confirmed whose charge was about to be written when the product was killed",
          healedMs,
        };
      },
    ),
});
