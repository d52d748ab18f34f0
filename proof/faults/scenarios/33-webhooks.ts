/** Webhooks arrive late, twice and in reverse order, and some are forged. */
import { Webhooks } from "../../../sandbox/webhooks.ts";
import type { Body } from "../../world/product.ts";
import { type House, inHouse } from "../lib/house.ts";
import { scenario } from "../lib/scenario.ts";

const PAID = 8;
const UNPAID = 4;

/** Sends success webhooks for unpaid payments, signed with the wrong secret. @returns the response statuses */
async function forge(
  { sandbox, till, olga }: House,
  unpaid: readonly Body[],
): Promise<number[]> {
  const forger = new Webhooks("another secret");
  forger.url = sandbox.webhooks.url;
  const forged = [];
  for (const { id } of unpaid) {
    const payment = await till.paymentOf(olga, id);
    await till.confirm(olga, payment.id);
    const isOurs = ({ reference }: { reference: string }) => reference === payment.id;
    const ref = sandbox.book.all.find(isOurs)?.id ?? "";
    const createdAt = new Date().toISOString();
    const data = { payment: ref, reference: payment.id };
    forged.push(
      forger.send({ id: `evt_${ref}`, type: "payment.succeeded", createdAt, data }),
    );
  }
  return Promise.all(forged);
}

const refuseOthers = (statuses: readonly number[], expected: number): void => {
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
    inHouse(lab, {}, async (home) => {
      const { till, house, olga, court } = home;
      const { webhooks } = home.sandbox;
      const bookings = [];
      for (let hour = 0; hour < PAID + UNPAID; hour++)
        bookings.push(await house.book(olga, court, 48 + hour));
      const [paid, unpaid] = [bookings.slice(0, PAID), bookings.slice(PAID)];
      webhooks.held = [];
      for (const { id } of paid) await till.payFor(olga, id);
      refuseOthers(await forge(home, unpaid), 400);
      const late = webhooks.held.splice(0).reverse();
      webhooks.held = undefined;
      const since = performance.now();
      const sent = [...late, ...late].map((event) => webhooks.send(event));
      refuseOthers(await Promise.all(sent), 200);
      for (const { id } of paid) await house.becomes(`/bookings/${id}`, "confirmed");
      const healedMs = performance.now() - since;
      for (const { id } of unpaid) {
        const { status } = (await till.rest.as(olga).get(`/bookings/${id}`)).body;
        if (status !== "pending_payment")
          throw new Error(`A forged webhook has made a booking ${status}.`);
      }
      return {
        happened: `${PAID} bookings confirmed once, ${UNPAID} with forged news still wait`,
        healedMs,
      };
    }),
});
