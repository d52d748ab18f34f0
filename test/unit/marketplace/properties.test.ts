/** Property tests for quotes and jobs under random actions of customers, providers, billing and time. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { computeSlots } from "../../../services/marketplace/jobs/claims.ts";
import {
  bookPaidJob,
  cancel,
  transition,
} from "../../../services/marketplace/jobs/decisions.ts";
import {
  computeNextTransition,
  type JobDoc,
  type JobStatus,
  newJob,
  withStatus,
} from "../../../services/marketplace/jobs/model.ts";
import {
  accept,
  closeCompetingQuote,
  decline,
  expire,
  makeCounterOffer,
  makeOffer,
  getExpiry as quoteDueOf,
  reopenAcceptedQuote,
  reopenCompetingQuote,
  withdraw,
} from "../../../services/marketplace/quotes/decisions.ts";
import {
  getLatestOffer,
  OPEN_STATUSES,
  type QuoteDoc,
  type Side,
} from "../../../services/marketplace/quotes/model.ts";
import {
  DAY,
  HOUR,
  MINUTE,
  offerAt,
  quoteOf,
  someone,
  start,
} from "../../support/fixtures/marketplace-model.ts";

/**
 * An in-memory version of the marketplace service. It has three providers, and one of them has quotes in two requests.
 */
class Market {
  now = start;
  quotes = new Map(
    [
      quoteOf("a"),
      quoteOf("b", 1, "other"),
      quoteOf("c", 2, "third"),
      quoteOf("d", 0, "bright", "another"),
    ].map((quote) => [quote._id, quote]),
  );
  jobs = new Map<string, JobDoc>();
  /** The outcome of each payment, by payment id. */
  payments = new Map<string, "booked" | "refused">();
  released = 0;

  put = (quote: QuoteDoc): void => void this.quotes.set(quote._id, quote);
  rivals = ({ _id, requestId }: QuoteDoc): QuoteDoc[] =>
    [...this.quotes.values()].filter(
      (quote) => quote.requestId === requestId && quote._id !== _id,
    );
  claimed = (providerId: string): number[] =>
    [...this.jobs.values()]
      .filter((job) => job.providerId === providerId && job.status !== "cancelled")
      .flatMap((job) => computeSlots(job));

  accept(quote: QuoteDoc, offerVersion: number): void {
    const id = `job-${this.jobs.size}`;
    const accepted = accept(quote, { offerVersion }, id, this.now);
    const job = newJob(id, accepted.quote, accepted.offer, accepted.span, this.now);
    const takenSlots = new Set(this.claimed(job.providerId));
    if (computeSlots(job).some((slot) => takenSlots.has(slot)))
      throw new Error("HOURS_TAKEN");
    this.jobs.set(id, job);
    this.put(accepted.quote);
    for (const competitor of this.rivals(quote))
      if (OPEN_STATUSES.includes(competitor.status))
        this.put(closeCompetingQuote(competitor, this.now));
  }

  end(job: JobDoc): void {
    this.jobs.set(job._id, job);
    const quote = this.quotes.get(job.quoteId);
    if (job.status !== "cancelled" || job.paymentId !== null || quote?.jobId !== job._id)
      return;
    this.put(reopenAcceptedQuote(quote, "Not paid.", this.now));
    this.released++;
    for (const competitor of this.rivals(quote))
      if (competitor.status === "closed")
        this.put(reopenCompetingQuote(competitor, this.now));
  }

  pay(quoteId: string): void {
    const paymentId = `payment-${this.payments.size}`;
    const job = [...this.jobs.values()].find(
      (candidate) =>
        candidate.quoteId === quoteId && candidate.status === "payment_pending",
    );
    this.payments.set(paymentId, job ? "booked" : "refused");
    if (job) this.jobs.set(job._id, bookPaidJob(job, paymentId, this.now));
  }

  pass(ms: number): void {
    this.now = new Date(this.now.getTime() + ms);
    for (const job of [...this.jobs.values()]) {
      const due = computeNextTransition(job);
      if (!due || due.at > this.now) continue;
      this.end(
        due.to === "cancelled"
          ? cancel(job, "customer", due.reason, this.now)
          : withStatus(job, due.to, {}, this.now),
      );
    }
    for (const quote of [...this.quotes.values()]) {
      const due = quoteDueOf(quote);
      if (due && due <= this.now) this.put(expire(quote, this.now));
    }
  }
}

type Move = (market: Market) => void;
const ids = fc.constantFrom("a", "b", "c", "d");
const sides = fc.constantFrom<Side>("customer", "provider");
const steps = fc.constantFrom<JobStatus>(
  "in_progress",
  "delivered",
  "completed",
  "cancelled",
  "disputed",
);
const getQuote = (market: Market, id: string): QuoteDoc =>
  market.quotes.get(id) as QuoteDoc;
/**
 * Moves that lead to a job are weighted higher than moves that end a deal. Otherwise few runs would ever create a job.
 */
const often = (arbitrary: fc.Arbitrary<Move>) => ({ arbitrary, weight: 5 });
const seldom = (arbitrary: fc.Arbitrary<Move>) => ({ arbitrary, weight: 1 });
const moves: fc.Arbitrary<Move> = fc.oneof(
  often(
    fc.tuple(ids, fc.integer({ min: 1, max: 12 })).map(([id, inHours]) => (market) => {
      const from = (Math.floor(market.now.getTime() / HOUR) + inHours) * HOUR;
      market.put(makeOffer(getQuote(market, id), offerAt(from), market.now));
    }),
  ),
  often(
    fc
      .tuple(ids, fc.integer({ min: 0, max: 1 }))
      .map(([id, versionsBehind]) => (market) => {
        const quote = getQuote(market, id);
        market.accept(quote, (getLatestOffer(quote)?.version ?? 1) - versionsBehind);
      }),
  ),
  often(ids.map((id) => (market) => market.pay(id))),
  seldom(
    ids.map(
      (id) => (market) =>
        market.put(makeCounterOffer(getQuote(market, id), { amount: 1 }, market.now)),
    ),
  ),
  seldom(
    fc.tuple(ids, sides).map(
      ([id, side]) =>
        (market) =>
          market.put(withdraw(getQuote(market, id), side, null, market.now)),
    ),
  ),
  seldom(
    fc.tuple(ids, sides).map(
      ([id, side]) =>
        (market) =>
          market.put(decline(getQuote(market, id), side, null, market.now)),
    ),
  ),
  seldom(
    fc
      .tuple(ids, steps, fc.constantFrom("olga", "pat"))
      .map(([id, to, userId]) => (market) => {
        const job = [...market.jobs.values()].findLast(({ quoteId }) => quoteId === id);
        if (job)
          market.end(transition(job, { to, reason: "So." }, someone(userId), market.now));
      }),
  ),
  seldom(
    fc
      .constantFrom(10 * MINUTE, 20 * MINUTE, 5 * HOUR, 3 * DAY)
      .map((ms) => (market) => market.pass(ms)),
  ),
);

/** Describes the first violated invariant, or returns undefined if all hold. */
function findViolation({ quotes, jobs, payments, claimed }: Market): string | undefined {
  const allQuotes = [...quotes.values()];
  const accepted = allQuotes
    .filter(({ status }) => status === "accepted")
    .map(({ requestId }) => requestId);
  if (new Set(accepted).size < accepted.length)
    return "a request has two accepted quotes";
  const inconsistentQuote = allQuotes.find(
    ({ jobId, status }) => (jobId !== null) !== (status === "accepted"),
  );
  if (inconsistentQuote)
    return `a quote that is ${inconsistentQuote.status} has the job ${inconsistentQuote.jobId}`;
  for (const providerId of ["bright", "other", "third"]) {
    const hours = claimed(providerId);
    if (new Set(hours).size < hours.length)
      return `${providerId} works twice in one hour`;
  }
  const usedPaymentIds = [...jobs.values()].flatMap(({ paymentId }) => paymentId ?? []);
  for (const { status, paymentId } of jobs.values())
    if (
      !["payment_pending", "cancelled"].includes(status) &&
      payments.get(paymentId ?? "") !== "booked"
    )
      return `a job that is ${status} was never paid`;
  for (const [paymentId, outcome] of payments)
    if (
      usedPaymentIds.filter((usedId) => usedId === paymentId).length !==
      (outcome === "booked" ? 1 : 0)
    )
      return `${paymentId} was ${outcome}, and has another number of jobs`;
  return undefined;
}

/** Recognises an expected rejection of a move, which changes nothing. Any other error is a bug. */
const isRefusal = (error: unknown): boolean =>
  (error as Error).message === "HOURS_TAKEN" ||
  (error as { status?: number }).status !== undefined;

describe("marketplace invariants under random actions", () => {
  it("every booked job is paid, every payment books one job or is rejected, and no hour is booked twice", async () => {
    // Counts the outcomes over all runs, to check at the end that each occurred often enough for the test to be
    // meaningful.
    const outcomeCounts = { booked: 0, refused: 0, released: 0 };
    await fc.assert(
      fc.property(fc.array(moves, { minLength: 30, maxLength: 80 }), (steps) => {
        const market = new Market();
        for (const move of steps) {
          try {
            move(market);
          } catch (error) {
            if (!isRefusal(error)) throw error;
          }
          const violation = findViolation(market);
          if (violation) throw new Error(violation);
        }
        for (const outcome of market.payments.values()) outcomeCounts[outcome]++;
        outcomeCounts.released += market.released;
      }),
      { numRuns: 500 },
    );

    expect(Object.values(outcomeCounts).filter((count) => count < 20)).toEqual([]);
  });
});
