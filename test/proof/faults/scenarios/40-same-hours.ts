/**
 * Three nodes concurrently accept 200 offers for the same time slot of one tradesperson. Exactly one offer may be
 * booked and charged.
 */
import { buildWorkSlot } from "#harness/market";
import { withProduct } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";

const OFFER_COUNT = 200;
const EXTRA_NODE_SERVICES = ["gateway", "marketplace"];

export default scenario({
  row: 40,
  name: "same-hours",
  fault: `Three processes accept ${OFFER_COUNT} offers for the same hours of one provider at once.`,
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 400_000,
  run: (lab) =>
    withProduct(
      lab,
      { extraServices: [EXTRA_NODE_SERVICES, EXTRA_NODE_SERVICES] },
      async ({ market, resident, tradesperson, listing, getClient }) => {
        const { id } = await market.offered(
          resident,
          tradesperson,
          listing,
          buildWorkSlot(new Date()),
        );
        const ids = await market.copies(lab.world, id, OFFER_COUNT);
        const responses = await Promise.all(
          ids.map((quoteId, index) =>
            getClient(index, resident).post(`/quotes/${quoteId}/accept`, {
              offerVersion: 1,
            }),
          ),
        );
        const successes = responses.filter(({ status }) => status === 200);
        const conflicts = responses.filter(
          ({ status, body }) => status === 409 && body.code === "HOURS_TAKEN",
        );
        if (successes.length !== 1 || conflicts.length !== OFFER_COUNT - 1)
          throw new Error(
            `${successes.length} have won, ${conflicts.length} were told that the hours are taken.`,
          );
        await market.paid(resident, { quoteId: successes[0]?.body.id });
        await market.becomes(resident, successes[0]?.body.jobId, "booked");
        const paymentCount = await lab
          .database("billing")
          .collection("payments")
          .countDocuments();
        if (paymentCount !== 1)
          throw new Error(`${paymentCount} customers were asked to pay.`);
        return {
          happened: `one job booked and paid, ${conflicts.length} refused with 409 and never charged`,
          healedMs: null,
        };
      },
    ),
});
