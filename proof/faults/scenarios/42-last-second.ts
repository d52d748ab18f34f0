/** A provider is suspended while customers pay; and both sides act in the second in which an offer ends. */
import { setTimeout as delay } from "node:timers/promises";
import { line, workTime } from "../../world/market.ts";
import { waitFor } from "../../world/waits.ts";
import { endWaiting, type House, inHouse } from "../lib/house.ts";
import { scenario } from "../lib/scenario.ts";

const QUOTES = 24;
const JOBS = 6;
const OFFER_MS = 5_000;
const MORE = ["gateway", "marketplace"];

export default scenario({
  row: 42,
  name: "last-second",
  fault:
    "A provider is suspended between a payment and the booking of the job. Customer and provider also both act in the second in which an offer expires.",
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 400_000,
  run: (lab) =>
    inHouse(lab, { others: [MORE] }, async (house) => {
      const { market, olga, pat, listing } = house;
      const { id } = await market.offered(olga, pat, listing, workTime(new Date()));
      const ended = await atTheEnd(house, await market.copies(lab.world, id, QUOTES));
      await endWaiting(lab);
      const paid = await suspendedMeanwhile(house);
      return { happened: `${ended}; ${paid}`, healedMs: null };
    }),
});

/** Races accepts and withdrawals against expiry. Each quote has its own time slot, so only timing decides. */
async function atTheEnd(
  { market, olga, pat, on }: House,
  ids: readonly string[],
): Promise<string> {
  const expiresAt = new Date(Date.now() + OFFER_MS);
  const offers = ids.map((id, index) => {
    const offer = {
      lines: line(1_000),
      ...workTime(new Date(), 72 + 3 * index),
      expiresAt: expiresAt.toISOString(),
    };
    return market.ok(200, on(index, pat).post(`/quotes/${id}/offers`, offer));
  });
  await Promise.all(offers);
  // The requests are spread from half a second before expiry to half a second after.
  const answers = ids.flatMap((id, index) => {
    const at = expiresAt.getTime() - 500 + (1_000 * index) / ids.length;
    const act = async (
      person: typeof olga,
      verb: string,
      body: object,
      afterMs = 0,
    ): Promise<string> => {
      await delay(Math.max(0, at + afterMs - Date.now()));
      const { status } = await on(index, person).post(`/quotes/${id}/${verb}`, body);
      return `${verb} ${status}`;
    };
    // Accepts for one provider are serialized, so they get a head start to let either side win sometimes.
    return [
      act(olga, "accept", { offerVersion: 2 }),
      act(pat, "withdraw", {}, 150 * (index % 4)),
    ];
  });
  const told = Map.groupBy(await Promise.all(answers), (answer) => answer);
  const all = [...told].map(([answer, some]) => `${some.length} × ${answer}`);
  if (all.some((one) => / 5\d\d$/.test(one))) throw new Error(all.join(", "));
  const isOver = async () => {
    const quotes = await Promise.all(
      ids.map(async (id) => (await on(0, olga).get(`/quotes/${id}`)).body.status),
    );
    return quotes.every((status) =>
      ["accepted", "withdrawn", "expired"].includes(status),
    );
  };
  await waitFor(isOver, {
    deadlineMs: 60_000,
    message: "every offer to end",
    everyMs: 500,
  });
  return `${ids.length} offers at their end: ${all.join(", ")}`;
}

/** Jobs booked before the suspension remain; the others are fully refunded. */
async function suspendedMeanwhile(house: House): Promise<string> {
  const {
    till,
    market,
    house: { manager },
    olga,
    pat,
    listing,
    provider,
    on,
  } = house;
  const jobs: { jobId: string; payUrl: string }[] = [];
  for (let index = 0; index < JOBS; index++) {
    const quote = await market.offered(
      olga,
      pat,
      listing,
      workTime(new Date(), 240 + 3 * index),
    );
    const { jobId } = await market.ok(200, market.accept(olga, quote));
    const { id } = await till.paymentOf(olga, quote.id);
    jobs.push({ jobId, payUrl: await till.confirm(olga, id) });
  }
  const pay = async ({ payUrl }: { payUrl: string }, index: number): Promise<number> => {
    await delay(100 * index);
    return till.pay(payUrl);
  };
  const suspend = async () => {
    await delay((100 * JOBS) / 2);
    await market.ok(
      200,
      on(0, manager).post(`/providers/${provider.id}/suspend`, {
        reason: "No insurance.",
      }),
    );
  };
  await Promise.all([...jobs.map(pay), suspend()]);
  const states = async () =>
    Promise.all(jobs.map(async ({ jobId }) => (await market.job(olga, jobId)).status));
  const isDecided = async () =>
    (await states()).every((status) => status !== "payment_pending");
  await waitFor(isDecided, {
    deadlineMs: 60_000,
    message: "every payment to lead to something",
    everyMs: 500,
  });
  const booked = (await states()).filter((status) => status === "booked").length;
  return `of ${JOBS} that paid meanwhile ${booked} have their job, ${JOBS - booked} their money`;
}
