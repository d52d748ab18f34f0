/**
 * The marketplace and billing services are killed at every step of a tradesperson's job. A retry or the restarted
 * process must complete each step.
 */
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import type { ApiResponse } from "#harness/product";
import { waitFor } from "#harness/waits";
import type { FaultNode } from "../lib/fault-node.ts";
import { expireUnpaidJobs, type RunningProduct, withProduct } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";

/**
 * Where the services crash while they handle a request or an event. The first pair is before the commit, and the second
 * after it.
 */
const CRASH_POINTS = [
  { onRequest: "service.in-transaction", onEvent: "consumer.mid-handler" },
  { onRequest: "service.after-commit", onEvent: "consumer.before-ack" },
] as const;
type CrashPoints = (typeof CRASH_POINTS)[number];
const WAIT_TIMEOUT_MS = 60_000;
/** The request timeout is short, because a killed service never responds and the caller has to retry. */
const REQUEST_TIMEOUT_MS = 4_000;

export default scenario({
  row: 43,
  name: "job-killed",
  fault:
    "The marketplace and billing are killed at each step of a marketplace job, inside its transaction and right after it.",
  domain: "product",
  alone: "it is the whole product, with a payment provider",
  deadlineMs: 1_200_000,
  run: (lab) =>
    withProduct(
      lab,
      {
        extraServices: [["marketplace"], ["billing"]],
        isExclusive: true,
        requestTimeoutMs: REQUEST_TIMEOUT_MS,
      },
      async (product) => {
        let kills = 0;
        for (const points of CRASH_POINTS)
          kills += await runJobWithCrashes(product, points);
        await abandonJob(product);
        await expireUnpaidJobs(lab);
        const jobs = await lab
          .database("marketplace")
          .collection("work")
          .find()
          .toArray();
        const statuses = jobs.map(({ status }) => status).sort();
        if (statuses.join() !== "cancelled,completed,completed")
          throw new Error(`The jobs are ${statuses.join()}.`);
        return {
          happened: `${kills} processes killed; two jobs paid and done once, one given up`,
          healedMs: null,
        };
      },
    ),
});

/**
 * Makes a node crash the next time that it reaches the crash point.
 * @returns a function that waits until the node has crashed and is running again
 */
async function armCrash(node: FaultNode, point: string): Promise<() => Promise<void>> {
  const exitCount = node.exits.length;
  await node.armCrash(point);
  return async () => {
    const exit = await waitFor(() => node.exits[exitCount], {
      deadlineMs: WAIT_TIMEOUT_MS,
      message: `${node.name} to die at ${point}`,
    });
    if (exit.signal !== "SIGKILL")
      throw new Error(`${node.name} has ended by ${exit.signal}.`);
    await waitFor(() => node.isUp, {
      deadlineMs: WAIT_TIMEOUT_MS,
      message: `${node.name} to be back`,
    });
  };
}

/** Repeats a request until it succeeds, and returns the response's body. `send` must reuse its idempotency key. */
async function retryUntilOk(
  description: string,
  send: () => Promise<ApiResponse>,
): Promise<ApiResponse["body"]> {
  let lastResponse: ApiResponse | undefined;
  const describeFailure = () =>
    `${description}: ${lastResponse?.status} ${JSON.stringify(lastResponse?.body)}`;
  const attempt = async () => {
    lastResponse = await send();
    return lastResponse.status < 300 ? lastResponse : undefined;
  };
  return (
    await waitFor(attempt, {
      deadlineMs: WAIT_TIMEOUT_MS,
      message: describeFailure,
      everyMs: 500,
    })
  ).body;
}

/** Takes a marketplace job from the quote to its completion, with a crash at each step. Returns the number of crashes. */
async function runJobWithCrashes(
  product: RunningProduct,
  { onRequest, onEvent }: CrashPoints,
): Promise<number> {
  const { checkout, resident, tradesperson, listing, extraNodes, getClient } = product;
  const [marketplace, billing] = extraNodes as [FaultNode, FaultNode];
  let kills = 0;
  const sendWithCrash = async (
    description: string,
    send: (key: Record<string, string>) => Promise<ApiResponse>,
  ) => {
    const waitForRestart = await armCrash(marketplace, onRequest);
    const body = await retryUntilOk(description, () =>
      send({ "idempotency-key": `${description}-${onRequest}` }),
    );
    await waitForRestart();
    kills++;
    return body;
  };
  const [customer, provider] = [getClient(0, resident), getClient(0, tradesperson)];
  const { id } = await sendWithCrash("request", (key) =>
    customer.post("/quotes", { listingId: listing.id, description: "Six windows." }, key),
  );
  const offer = {
    lines: buildOfferLines(8_000),
    ...buildWorkSlot(new Date(), onRequest === CRASH_POINTS[0].onRequest ? 48 : 72),
  };
  await sendWithCrash("offer", (key) =>
    provider.post(`/quotes/${id}/offers`, offer, key),
  );
  const waitForPaymentCrash = await armCrash(billing, onEvent);
  const { jobId } = await sendWithCrash("accept", (key) =>
    customer.post(`/quotes/${id}/accept`, { offerVersion: 1 }, key),
  );
  await waitForPaymentCrash();
  const payment = await retryUntilOk("payment", async () => {
    const response = await customer.get(`/payments?subjectId=${id}`);
    return response.body.items?.length === 1 ? response : { ...response, status: 404 };
  });
  const { payUrl } = await retryUntilOk("confirm", () =>
    customer.post(`/payments/${payment.items[0].id}/confirm`),
  );
  const waitForBookingCrash = await armCrash(marketplace, onEvent);
  await checkout.pay(payUrl);
  await waitForBookingCrash();
  await retryUntilOk("the booked job", async () => {
    const response = await customer.get(`/jobs/${jobId}`);
    return response.body.status === "booked" ? response : { ...response, status: 503 };
  });
  const changeStatus = (to: string) => (key: Record<string, string>) =>
    (to === "delivered" ? provider : customer).post(
      `/jobs/${jobId}/transitions`,
      { to },
      key,
    );
  await sendWithCrash("delivered", changeStatus("delivered"));
  const waitForEarningCrash = await armCrash(billing, onEvent);
  await sendWithCrash("completed", changeStatus("completed"));
  await waitForEarningCrash();
  return kills + 3;
}

/** Accepts an offer but never pays, so that the payment deadline's timer has to cancel the job. */
async function abandonJob({
  market,
  resident,
  tradesperson,
  listing,
  extraNodes,
  getClient,
}: RunningProduct): Promise<void> {
  // The request is retried, because the gateway may not yet have discovered the restarted marketplace.
  const requestOffer = () =>
    market
      .offered(resident, tradesperson, listing, buildWorkSlot(new Date(), 96))
      .catch(() => undefined);
  const quote = await waitFor(requestOffer, {
    deadlineMs: WAIT_TIMEOUT_MS,
    message: "a third quote",
    everyMs: 500,
  });
  const waitForRestart = await armCrash(
    extraNodes[0] as FaultNode,
    "service.after-commit",
  );
  const key = { "idempotency-key": `forgotten-${quote.id}` };
  await retryUntilOk("accept", () =>
    getClient(0, resident).post(`/quotes/${quote.id}/accept`, { offerVersion: 1 }, key),
  );
  await waitForRestart();
}
