/** Customer and provider perform thousands of random actions concurrently, across three processes. */
import { line, workTime } from "../../world/market.ts";
import type { Answer, Person, Rest } from "../../world/product.ts";
import { randomOf } from "../lib/chaos-plan.ts";
import { endWaiting, inHouse } from "../lib/house.ts";
import { scenario } from "../lib/scenario.ts";

const STEPS = 2_000;
const AT_ONCE = 24;
const QUOTES = 40;
/** Offers share this many time slots, so that they conflict. */
const TIMES = 6;
/** A short lifetime makes some offers expire during negotiation. */
const SHORT_MS = 2_000;
const MORE = ["gateway", "marketplace"];

export default scenario({
  row: 41,
  name: "random-deals",
  fault: `Three processes take ${STEPS} random steps in the marketplace: offers, counter-offers, acceptances, withdrawals, payments and expiries.`,
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 900_000,
  run: (lab) =>
    inHouse(
      lab,
      { others: [MORE, MORE] },
      async ({ till, market, olga, pat, listing, on }) => {
        const draw = randomOf(28);
        const random = (below: number): number => Math.floor(draw() * below);
        const hours = Array.from({ length: TIMES }, (_, index) =>
          workTime(new Date(), 48 + index),
        );
        const { id } = await market.offered(olga, pat, listing, hours[0] ?? {});
        const ids = await market.copies(lab.world, id, QUOTES);
        const quote = (): string => `/quotes/${ids[random(QUOTES)]}`;
        const counter = (rest: (person: Person) => Rest): Promise<Answer> =>
          rest(olga).post(`${quote()}/counter`, { amount: 900 });
        const ends = (): object =>
          random(4) === 0
            ? { expiresAt: new Date(Date.now() + SHORT_MS).toISOString() }
            : {};
        const offer = (rest: (person: Person) => Rest): Promise<Answer> =>
          rest(pat).post(`${quote()}/offers`, {
            lines: line(1_000),
            ...hours[random(TIMES)],
            ...ends(),
          });
        /** Accepts the version that it has read a moment before: often that is stale by then. */
        const accept = async (rest: (person: Person) => Rest): Promise<Answer> => {
          const path = quote();
          const { body } = await rest(olga).get(path);
          return rest(olga).post(`${path}/accept`, {
            offerVersion: body.offers?.length ?? 1,
          });
        };
        const pay = async (rest: (person: Person) => Rest): Promise<Answer> => {
          const { items: open } = (await rest(olga).get("/payments?status=initiated"))
            .body;
          if (open.length === 0) return accept(rest);
          const confirmed = await rest(olga).post(
            `/payments/${open[random(open.length)].id}/confirm`,
          );
          if (confirmed.body.payUrl) await till.pay(confirmed.body.payUrl);
          return confirmed;
        };
        const cancel = async (rest: (person: Person) => Rest): Promise<Answer> => {
          const { items } = (await rest(olga).get("/jobs?status=booked")).body;
          if (items.length === 0) return counter(rest);
          const who = random(2) === 0 ? olga : pat;
          const step = { to: "cancelled", reason: "At random." };
          return rest(who).post(
            `/jobs/${items[random(items.length)].id}/transitions`,
            step,
          );
        };
        /** Withdraws a quote and replaces it with a new one. */
        const withdraw = async (rest: (person: Person) => Rest): Promise<Answer> => {
          const place = random(QUOTES);
          const answer = await rest(random(2) === 0 ? olga : pat).post(
            `/quotes/${ids[place]}/withdraw`,
          );
          [ids[place]] = (await market.copies(lab.world, id, 1)) as [string];
          return answer;
        };
        const moves = [
          offer,
          offer,
          accept,
          accept,
          accept,
          pay,
          pay,
          cancel,
          counter,
          withdraw,
        ];
        const outcomes = new Map<number, number>();
        let left = STEPS;
        const walk = async (): Promise<void> => {
          while (left-- > 0) {
            const index = left;
            const { status } = (await moves[random(moves.length)]?.((person) =>
              on(index, person),
            )) ?? { status: 0 };
            outcomes.set(status, (outcomes.get(status) ?? 0) + 1);
          }
        };
        await Promise.all(Array.from({ length: AT_ONCE }, walk));
        const broken = [...outcomes].filter(([status]) => status >= 500);
        if (broken.length > 0)
          throw new Error(`Some were answered with ${JSON.stringify(broken)}.`);
        await endWaiting(lab);
        const booked = await lab
          .database("billing")
          .collection("earnings")
          .countDocuments();
        if (booked === 0) throw new Error("No job was booked: nothing was tried.");
        const told = [...outcomes]
          .sort(([a], [b]) => a - b)
          .map(([status, count]) => `${count} × ${status}`);
        return {
          happened: `${STEPS} steps (${told.join(", ")}), ${booked} jobs booked and paid`,
          healedMs: null,
        };
      },
    ),
});
