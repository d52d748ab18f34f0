/** A customer and a tradesperson perform thousands of random marketplace actions concurrently, across three nodes. */
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import type { ApiResponse, Person, Rest } from "#harness/product";
import { createRandom } from "../lib/chaos-plan.ts";
import { expireUnpaidJobs, withProduct } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";

const STEP_COUNT = 2_000;
const CONCURRENCY = 24;
const QUOTE_COUNT = 40;
/** All offers use only this many different time slots, so that they conflict. */
const SLOT_COUNT = 6;
/** Some offers are valid only this long, so that they expire during the negotiation. */
const SHORT_OFFER_MS = 2_000;
const EXTRA_NODE_SERVICES = ["gateway", "marketplace"];

export default scenario({
  row: 41,
  name: "random-deals",
  fault: `Three processes take ${STEP_COUNT} random steps in the marketplace: offers, counter-offers, acceptances, withdrawals, payments and expiries.`,
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 900_000,
  run: (lab) =>
    withProduct(
      lab,
      { extraServices: [EXTRA_NODE_SERVICES, EXTRA_NODE_SERVICES] },
      async ({ checkout, market, resident, tradesperson, listing, getClient }) => {
        const nextRandom = createRandom(28);
        const randomInt = (limit: number): number => Math.floor(nextRandom() * limit);
        const slots = Array.from({ length: SLOT_COUNT }, (_, index) =>
          buildWorkSlot(new Date(), 48 + index),
        );
        const { id } = await market.offered(
          resident,
          tradesperson,
          listing,
          slots[0] ?? {},
        );
        const ids = await market.copies(lab.world, id, QUOTE_COUNT);
        const randomQuotePath = (): string => `/quotes/${ids[randomInt(QUOTE_COUNT)]}`;
        const counterOffer = (rest: (person: Person) => Rest): Promise<ApiResponse> =>
          rest(resident).post(`${randomQuotePath()}/counter`, { amount: 900 });
        const randomExpiry = (): object =>
          randomInt(4) === 0
            ? { expiresAt: new Date(Date.now() + SHORT_OFFER_MS).toISOString() }
            : {};
        const offer = (rest: (person: Person) => Rest): Promise<ApiResponse> =>
          rest(tradesperson).post(`${randomQuotePath()}/offers`, {
            lines: buildOfferLines(1_000),
            ...slots[randomInt(SLOT_COUNT)],
            ...randomExpiry(),
          });
        /**
         * Reads a random quote and accepts its latest offer. A concurrent action has often replaced that offer in
         * between.
         */
        const accept = async (rest: (person: Person) => Rest): Promise<ApiResponse> => {
          const path = randomQuotePath();
          const { body } = await rest(resident).get(path);
          return rest(resident).post(`${path}/accept`, {
            offerVersion: body.offers?.length ?? 1,
          });
        };
        const pay = async (rest: (person: Person) => Rest): Promise<ApiResponse> => {
          const { items: openPayments } = (
            await rest(resident).get("/payments?status=initiated")
          ).body;
          if (openPayments.length === 0) return accept(rest);
          const confirmed = await rest(resident).post(
            `/payments/${openPayments[randomInt(openPayments.length)].id}/confirm`,
          );
          if (confirmed.body.payUrl) await checkout.pay(confirmed.body.payUrl);
          return confirmed;
        };
        const cancel = async (rest: (person: Person) => Rest): Promise<ApiResponse> => {
          const { items } = (await rest(resident).get("/jobs?status=booked")).body;
          if (items.length === 0) return counterOffer(rest);
          const person = randomInt(2) === 0 ? resident : tradesperson;
          const step = { to: "cancelled", reason: "At random." };
          return rest(person).post(
            `/jobs/${items[randomInt(items.length)].id}/transitions`,
            step,
          );
        };
        /** Withdraws a quote and replaces it with a new one. */
        const withdraw = async (rest: (person: Person) => Rest): Promise<ApiResponse> => {
          const index = randomInt(QUOTE_COUNT);
          const response = await rest(randomInt(2) === 0 ? resident : tradesperson).post(
            `/quotes/${ids[index]}/withdraw`,
          );
          [ids[index]] = (await market.copies(lab.world, id, 1)) as [string];
          return response;
        };
        const actions = [
          offer,
          offer,
          accept,
          accept,
          accept,
          pay,
          pay,
          cancel,
          counterOffer,
          withdraw,
        ];
        const statusCounts = new Map<number, number>();
        let remainingSteps = STEP_COUNT;
        const runWorker = async (): Promise<void> => {
          while (remainingSteps-- > 0) {
            const index = remainingSteps;
            const { status } = (await actions[randomInt(actions.length)]?.((person) =>
              getClient(index, person),
            )) ?? { status: 0 };
            statusCounts.set(status, (statusCounts.get(status) ?? 0) + 1);
          }
        };
        await Promise.all(Array.from({ length: CONCURRENCY }, runWorker));
        const serverErrors = [...statusCounts].filter(([status]) => status >= 500);
        if (serverErrors.length > 0)
          throw new Error(`Some were answered with ${JSON.stringify(serverErrors)}.`);
        await expireUnpaidJobs(lab);
        const bookedCount = await lab
          .database("billing")
          .collection("earnings")
          .countDocuments();
        if (bookedCount === 0) throw new Error("No job was booked: nothing was tried.");
        const statusSummary = [...statusCounts]
          .sort(([a], [b]) => a - b)
          .map(([status, count]) => `${count} × ${status}`);
        return {
          happened: `${STEP_COUNT} steps (${statusSummary.join(", ")}), ${bookedCount} jobs booked and paid`,
          healedMs: null,
        };
      },
    ),
});
