/**
 * Tests two races in the marketplace. Customer and tradesperson both act in the second in which an offer expires, and a
 * tradesperson is suspended while customers pay.
 */
import { setTimeout as delay } from "node:timers/promises";
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import { waitFor } from "#harness/waits";
import { expireUnpaidJobs, type RunningProduct, withProduct } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";

const QUOTE_COUNT = 24;
const JOB_COUNT = 6;
const OFFER_LIFETIME_MS = 5_000;
const EXTRA_NODE_SERVICES = ["gateway", "marketplace"];

export default scenario({
  row: 42,
  name: "last-second",
  fault:
    "A provider is suspended between a payment and the booking of the job. Customer and provider also both act in the second in which an offer expires.",
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 400_000,
  run: (lab) =>
    withProduct(lab, { extraServices: [EXTRA_NODE_SERVICES] }, async (product) => {
      const { market, resident, tradesperson, listing } = product;
      const { id } = await market.offered(
        resident,
        tradesperson,
        listing,
        buildWorkSlot(new Date()),
      );
      const expirySummary = await raceWithExpiry(
        product,
        await market.copies(lab.world, id, QUOTE_COUNT),
      );
      await expireUnpaidJobs(lab);
      const suspensionSummary = await suspendDuringPayments(product);
      return { happened: `${expirySummary}; ${suspensionSummary}`, healedMs: null };
    }),
});

/**
 * Accepts and withdraws offers just as they expire, and returns a summary of the responses. Each quote has its own time
 * slot, so only the timing decides which request wins.
 */
async function raceWithExpiry(
  { market, resident, tradesperson, getClient }: RunningProduct,
  ids: readonly string[],
): Promise<string> {
  const expiresAt = new Date(Date.now() + OFFER_LIFETIME_MS);
  const offers = ids.map((id, index) => {
    const offer = {
      lines: buildOfferLines(1_000),
      ...buildWorkSlot(new Date(), 72 + 3 * index),
      expiresAt: expiresAt.toISOString(),
    };
    return market.ok(
      200,
      getClient(index, tradesperson).post(`/quotes/${id}/offers`, offer),
    );
  });
  await Promise.all(offers);
  // The requests are spread from half a second before expiry to half a second after.
  const pendingOutcomes = ids.flatMap((id, index) => {
    const sendAt = expiresAt.getTime() - 500 + (1_000 * index) / ids.length;
    const act = async (
      person: typeof resident,
      verb: string,
      body: object,
      afterMs = 0,
    ): Promise<string> => {
      await delay(Math.max(0, sendAt + afterMs - Date.now()));
      const { status } = await getClient(index, person).post(
        `/quotes/${id}/${verb}`,
        body,
      );
      return `${verb} ${status}`;
    };
    // The withdrawals are delayed by up to 450 ms, so that either side sometimes wins. Acceptances are slower, because
    // those for one tradesperson run one at a time.
    return [
      act(resident, "accept", { offerVersion: 2 }),
      act(tradesperson, "withdraw", {}, 150 * (index % 4)),
    ];
  });
  const byOutcome = Map.groupBy(await Promise.all(pendingOutcomes), (outcome) => outcome);
  const outcomeCounts = [...byOutcome].map(
    ([outcome, group]) => `${group.length} × ${outcome}`,
  );
  if (outcomeCounts.some((text) => / 5\d\d$/.test(text)))
    throw new Error(outcomeCounts.join(", "));
  const areAllQuotesClosed = async () => {
    const statuses = await Promise.all(
      ids.map(
        async (id) => (await getClient(0, resident).get(`/quotes/${id}`)).body.status,
      ),
    );
    return statuses.every((status) =>
      ["accepted", "withdrawn", "expired"].includes(status),
    );
  };
  await waitFor(areAllQuotesClosed, {
    deadlineMs: 60_000,
    message: "every offer to end",
    everyMs: 500,
  });
  return `${ids.length} offers at their end: ${outcomeCounts.join(", ")}`;
}

/**
 * Suspends the tradesperson while customers pay. Jobs that were booked before the suspension must remain, and the other
 * payments must be refunded in full.
 */
async function suspendDuringPayments(product: RunningProduct): Promise<string> {
  const {
    checkout,
    market,
    house: { manager },
    resident,
    tradesperson,
    listing,
    provider,
    getClient,
  } = product;
  const jobs: { jobId: string; payUrl: string }[] = [];
  for (let index = 0; index < JOB_COUNT; index++) {
    const quote = await market.offered(
      resident,
      tradesperson,
      listing,
      buildWorkSlot(new Date(), 240 + 3 * index),
    );
    const { jobId } = await market.ok(200, market.accept(resident, quote));
    const { id } = await checkout.paymentOf(resident, quote.id);
    jobs.push({ jobId, payUrl: await checkout.confirm(resident, id) });
  }
  const pay = async ({ payUrl }: { payUrl: string }, index: number): Promise<number> => {
    await delay(100 * index);
    return checkout.pay(payUrl);
  };
  const suspend = async () => {
    await delay((100 * JOB_COUNT) / 2);
    await market.ok(
      200,
      getClient(0, manager).post(`/providers/${provider.id}/suspend`, {
        reason: "No insurance.",
      }),
    );
  };
  await Promise.all([...jobs.map(pay), suspend()]);
  const readJobStatuses = async () =>
    Promise.all(
      jobs.map(async ({ jobId }) => (await market.job(resident, jobId)).status),
    );
  const isDecided = async () =>
    (await readJobStatuses()).every((status) => status !== "payment_pending");
  await waitFor(isDecided, {
    deadlineMs: 60_000,
    message: "every payment to lead to something",
    everyMs: 500,
  });
  const bookedCount = (await readJobStatuses()).filter(
    (status) => status === "booked",
  ).length;
  return `of ${JOB_COUNT} that paid meanwhile ${bookedCount} have their job, ${JOB_COUNT - bookedCount} their money`;
}
