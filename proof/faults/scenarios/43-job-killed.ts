/** The marketplace and billing are killed at every step of a job. A retry or the restarted process completes the step. */
import { line, workTime } from "../../world/market.ts";
import type { Answer } from "../../world/product.ts";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import { endWaiting, type House, inHouse } from "../lib/house.ts";
import { scenario } from "../lib/scenario.ts";

/** Crash points for handling a request (`asked`) and for consuming an event (`told`). */
const PLACES = [
  { asked: "service.in-transaction", told: "consumer.mid-handler" },
  { asked: "service.after-commit", told: "consumer.before-ack" },
] as const;
type Places = (typeof PLACES)[number];
const PATIENCE_MS = 60_000;
/** A short timeout: a killed service never responds, so the caller has to retry. */
const ANSWER_MS = 4_000;

export default scenario({
  row: 43,
  name: "job-killed",
  fault:
    "The marketplace and billing are killed at each step of a marketplace job, inside its transaction and right after it.",
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 1_200_000,
  run: (lab) =>
    inHouse(
      lab,
      { others: [["marketplace"], ["billing"]], isApart: true, answerMs: ANSWER_MS },
      async (house) => {
        let kills = 0;
        for (const places of PLACES) kills += await workThrough(house, places);
        await forgotten(house);
        await endWaiting(lab);
        const jobs = await lab
          .database("marketplace")
          .collection("work")
          .find()
          .toArray();
        const states = jobs.map(({ status }) => status).sort();
        if (states.join() !== "cancelled,completed,completed")
          throw new Error(`The jobs are ${states.join()}.`);
        return {
          happened: `${kills} processes killed; two jobs paid and done once, one given up`,
          healedMs: null,
        };
      },
    ),
});

/**
 * Restarts a node with a crash point that fires on the first pass.
 * @returns a function that waits until it has crashed and its supervisor has restarted it
 */
async function dying(node: FaultNode, point: string): Promise<() => Promise<void>> {
  await node.stop();
  const before = node.exits.length;
  await node.start(point);
  return async () => {
    const exit = await waitFor(() => node.exits[before], {
      deadlineMs: PATIENCE_MS,
      message: `${node.name} to die at ${point}`,
    });
    if (exit.signal !== "SIGKILL")
      throw new Error(`${node.name} has ended by ${exit.signal}.`);
    await waitFor(() => node.isUp, {
      deadlineMs: PATIENCE_MS,
      message: `${node.name} to be back`,
    });
  };
}

/** Retries a request, with the same idempotency key, until it succeeds. */
async function insist(what: string, ask: () => Promise<Answer>): Promise<Answer["body"]> {
  let last: Answer | undefined;
  const told = () => `${what}: ${last?.status} ${JSON.stringify(last?.body)}`;
  const done = async () => {
    last = await ask();
    return last.status < 300 ? last : undefined;
  };
  return (await waitFor(done, { deadlineMs: PATIENCE_MS, message: told, everyMs: 500 }))
    .body;
}

/** Runs a whole job with a crash at each step. @returns the number of crashes */
async function workThrough(house: House, { asked, told }: Places): Promise<number> {
  const { till, olga, pat, listing, others, on } = house;
  const [marketplace, billing] = others as [FaultNode, FaultNode];
  let kills = 0;
  const struck = async (
    what: string,
    ask: (key: Record<string, string>) => Promise<Answer>,
  ) => {
    const died = await dying(marketplace, asked);
    const body = await insist(what, () => ask({ "idempotency-key": `${what}-${asked}` }));
    await died();
    kills++;
    return body;
  };
  const [customer, provider] = [on(0, olga), on(0, pat)];
  const { id } = await struck("request", (key) =>
    customer.post("/quotes", { listingId: listing.id, description: "Six windows." }, key),
  );
  const offer = {
    lines: line(8_000),
    ...workTime(new Date(), asked === PLACES[0].asked ? 48 : 72),
  };
  await struck("offer", (key) => provider.post(`/quotes/${id}/offers`, offer, key));
  const asksToPay = await dying(billing, told);
  const { jobId } = await struck("accept", (key) =>
    customer.post(`/quotes/${id}/accept`, { offerVersion: 1 }, key),
  );
  await asksToPay();
  const payment = await insist("payment", async () => {
    const answer = await customer.get(`/payments?subjectId=${id}`);
    return answer.body.items?.length === 1 ? answer : { ...answer, status: 404 };
  });
  const { payUrl } = await insist("confirm", () =>
    customer.post(`/payments/${payment.items[0].id}/confirm`),
  );
  const books = await dying(marketplace, told);
  await till.pay(payUrl);
  await books();
  await insist("the booked job", async () => {
    const answer = await customer.get(`/jobs/${jobId}`);
    return answer.body.status === "booked" ? answer : { ...answer, status: 503 };
  });
  const step = (to: string) => (key: Record<string, string>) =>
    (to === "delivered" ? provider : customer).post(
      `/jobs/${jobId}/transitions`,
      { to },
      key,
    );
  await struck("delivered", step("delivered"));
  const earns = await dying(billing, told);
  await struck("completed", step("completed"));
  await earns();
  return kills + 3;
}

/** Accepts a quote and abandons it, so that the timer has to cancel the job. */
async function forgotten({
  market,
  olga,
  pat,
  listing,
  others,
  on,
}: House): Promise<void> {
  // The gateway may not have heard yet that the marketplace is back.
  const ask = () =>
    market.offered(olga, pat, listing, workTime(new Date(), 96)).catch(() => undefined);
  const quote = await waitFor(ask, {
    deadlineMs: PATIENCE_MS,
    message: "a third quote",
    everyMs: 500,
  });
  const died = await dying(others[0] as FaultNode, "service.after-commit");
  const key = { "idempotency-key": `forgotten-${quote.id}` };
  await insist("accept", () =>
    on(0, olga).post(`/quotes/${quote.id}/accept`, { offerVersion: 1 }, key),
  );
  await died();
}
