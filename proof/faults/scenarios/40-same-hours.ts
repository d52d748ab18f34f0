/** Two hundred offers for the same time slot of one provider are accepted concurrently, across three processes. */
import { workTime } from "../../world/market.ts";
import { inHouse } from "../lib/house.ts";
import { scenario } from "../lib/scenario.ts";

const ACCEPTS = 200;
const MORE = ["gateway", "marketplace"];

export default scenario({
  row: 40,
  name: "same-hours",
  fault: `Three processes accept ${ACCEPTS} offers for the same hours of one provider at once.`,
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 400_000,
  run: (lab) =>
    inHouse(lab, { others: [MORE, MORE] }, async ({ market, olga, pat, listing, on }) => {
      const { id } = await market.offered(olga, pat, listing, workTime(new Date()));
      const ids = await market.copies(lab.world, id, ACCEPTS);
      const answers = await Promise.all(
        ids.map((quoteId, index) =>
          on(index, olga).post(`/quotes/${quoteId}/accept`, { offerVersion: 1 }),
        ),
      );
      const won = answers.filter(({ status }) => status === 200);
      const lost = answers.filter(
        ({ status, body }) => status === 409 && body.code === "HOURS_TAKEN",
      );
      if (won.length !== 1 || lost.length !== ACCEPTS - 1)
        throw new Error(
          `${won.length} have won, ${lost.length} were told that the hours are taken.`,
        );
      await market.paid(olga, { quoteId: won[0]?.body.id });
      await market.becomes(olga, won[0]?.body.jobId, "booked");
      const charged = await lab
        .database("billing")
        .collection("payments")
        .countDocuments();
      if (charged !== 1) throw new Error(`${charged} customers were asked to pay.`);
      return {
        happened: `one job booked and paid, ${lost.length} refused with 409 and never charged`,
        healedMs: null,
      };
    }),
});
