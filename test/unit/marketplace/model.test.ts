/** Tests the marketplace's rules for providers, quotes and jobs. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  bookPaidJob,
  computeRefund,
  proposeOrAcceptMove,
  transition,
} from "../../../services/marketplace/jobs/decisions.ts";
import {
  isTooLateToBook,
  type JobDoc,
  type JobStatus,
  newJob,
} from "../../../services/marketplace/jobs/model.ts";
import { computeShare } from "../../../services/marketplace/jobs/policy.ts";
import { CONTACT_PLACEHOLDER, maskContacts } from "../../../services/marketplace/mask.ts";
import {
  admit,
  changeProfile,
  dismiss,
  listWorkingBuildings,
  suspend,
  verify,
} from "../../../services/marketplace/providers/model.ts";
import { accept, makeOffer } from "../../../services/marketplace/quotes/decisions.ts";
import { pickQuoteNumber } from "../../../services/marketplace/quotes/seats.ts";
import { jobStates } from "../../../services/marketplace/states.ts";
import { codeOf } from "../../support/code-of.ts";
import {
  DAY,
  draft,
  HOUR,
  mara,
  offerAt,
  quoteOf,
  someone,
  start,
  verified,
} from "../../support/fixtures/marketplace-model.ts";

const nick = someone("nick", ["oak"]);

describe("marketplace providers", () => {
  it("a verified provider can work only in buildings whose managers have admitted the provider", () => {
    expect(listWorkingBuildings(verified)).toEqual(["lime"]);
    const inTwoBuildings = admit(verified, "oak", nick, start);
    expect(listWorkingBuildings(inTwoBuildings)).toEqual(["lime", "oak"]);
    expect(listWorkingBuildings(dismiss(inTwoBuildings, "lime", start))).toEqual(["oak"]);
    expect(
      listWorkingBuildings(
        changeProfile(inTwoBuildings, { buildingIds: ["oak"] }, start),
      ),
    ).toEqual(["oak"]);
    expect(listWorkingBuildings({ ...inTwoBuildings, status: "suspended" })).toEqual([]);
  });

  it("a manager can suspend a provider only in the manager's buildings, and can't verify the manager's own provider profile", () => {
    const inTwoBuildings = admit(verified, "oak", nick, start);
    expect(listWorkingBuildings(suspend(inTwoBuildings, mara, "No.", start))).toEqual([
      "oak",
    ]);
    expect(suspend(verified, mara, "No.", start).status).toBe("suspended");
    const pat = someone("pat", ["lime", "oak"]);
    expect(codeOf(() => verify({ ...draft, status: "pending_review" }, pat, start))).toBe(
      "PROVIDER_OWN",
    );
    expect(codeOf(() => admit(verified, "elm", someone("eve", ["elm"]), start))).toBe(
      "ADMISSION_NOT_ASKED",
    );
  });
});

describe("requests for quotes", () => {
  it("a request allows up to five different providers, until a quote is accepted", () => {
    const competingQuotes = ["a", "b", "c", "d"].map((providerId, seat) => ({
      seat,
      providerId,
      status: "requested" as const,
    }));
    expect(pickQuoteNumber(competingQuotes.slice(1), "e")).toBe(0);
    expect(pickQuoteNumber(competingQuotes, "e")).toBe(4);
    const full = [
      ...competingQuotes,
      { seat: 4, providerId: "e", status: "declined" as const },
    ];
    expect(codeOf(() => pickQuoteNumber(full, "f"))).toBe("RIVALS_TOO_MANY");
    expect(codeOf(() => pickQuoteNumber(competingQuotes, "a"))).toBe(
      "PROVIDER_ASKED_TWICE",
    );
    expect(
      codeOf(() =>
        pickQuoteNumber([{ seat: 0, providerId: "a", status: "accepted" }], "f"),
      ),
    ).toBe("REQUEST_DECIDED");
  });
});

describe("masking contact details", () => {
  it.each([
    ["ann@example.com", CONTACT_PLACEHOLDER],
    ["ann (at) example (dot) com", CONTACT_PLACEHOLDER],
    ["call 0170/1234567 today", `call ${CONTACT_PLACEHOLDER} today`],
    ["+49 (30) 901-820", CONTACT_PLACEHOLDER],
    ["0049 30 901820", CONTACT_PLACEHOLDER],
    [
      "2030-01-02 10:00, 6 windows, 80.00 EUR, room 204",
      "2030-01-02 10:00, 6 windows, 80.00 EUR, room 204",
    ],
  ])('shows "%s" as "%s"', (text, expected) => expect(maskContacts(text)).toBe(expected));

  it("masks long worst-case texts quickly", () => {
    const before = process.threadCpuUsage();
    for (const piece of ["a.", "0 1", "+1 ", "(at)", "a@a."])
      maskContacts(piece.repeat(5_000 / piece.length));
    expect(process.threadCpuUsage(before).user / 1_000).toBeLessThan(500);
  });
});

describe("marketplace jobs", () => {
  const offered = makeOffer(quoteOf("q"), offerAt(start.getTime() + 2 * DAY), start);
  const { quote, offer, span } = accept(offered, { offerVersion: 1 }, "job", start);
  const pending = newJob("job", quote, offer, span, start);
  const booked = bookPaidJob(pending, "payment", start);

  it("a payment still books a job if it arrives up to five minutes after the job's start time", () => {
    const isTooLate = (ms: number) =>
      isTooLateToBook(pending, new Date(span.from.getTime() + ms));
    expect([0, 300_000, 300_001].map(isTooLate)).toEqual([false, false, true]);
  });

  it("the commission is a whole amount between zero and the price, even for a price of one cent", async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 99_999_999 }),
        fc.integer({ min: 0, max: 5_000 }),
        (amount, rate) => {
          const commission = computeShare(amount, rate, 10_000);
          expect(
            Number.isSafeInteger(commission) && commission >= 0 && commission <= amount,
          ).toBe(true);
        },
      ),
    );
    expect([computeShare(1, 1_000, 10_000), computeShare(1, 5_000, 10_000)]).toEqual([
      0, 1,
    ]);
  });

  it("refunds everything if the provider cancels, and by the policy if the customer cancels", () => {
    const hoursBefore = (hours: number) => new Date(span.from.getTime() - hours * HOUR);
    const refund = (by: "customer" | "provider", at: Date) =>
      computeRefund(booked, by, at).refundAmount;
    expect([24, 23, 2, 1].map((hours) => refund("customer", hoursBefore(hours)))).toEqual(
      [1_000, 500, 500, 0],
    );
    expect(refund("provider", hoursBefore(1))).toBe(1_000);
    expect(computeRefund(pending, "provider", start).refundAmount).toBe(0);
  });

  it("a booked job is rescheduled when both sides propose the same time, unless the work has begun", () => {
    const [customer, firm] = [someone("olga"), someone("pat")];
    const shiftedSpan = (hours: number) => ({
      from: new Date(span.from.getTime() + hours * HOUR),
      to: new Date(span.to.getTime() + hours * HOUR),
    });
    const proposed = proposeOrAcceptMove(booked, shiftedSpan(24), firm, start);
    expect(proposed).toMatchObject({
      ...span,
      proposal: { ...shiftedSpan(24), by: "provider" },
    });
    expect(proposeOrAcceptMove(proposed, shiftedSpan(24), firm, start)).toMatchObject(
      span,
    );
    const counterProposed = proposeOrAcceptMove(
      proposed,
      shiftedSpan(48),
      customer,
      start,
    );
    expect(counterProposed).toMatchObject({
      ...span,
      proposal: { ...shiftedSpan(48), by: "customer" },
    });
    expect(
      proposeOrAcceptMove(counterProposed, shiftedSpan(48), firm, start),
    ).toMatchObject({
      ...shiftedSpan(48),
      proposal: null,
    });
    expect(
      codeOf(() => proposeOrAcceptMove(booked, shiftedSpan(-999), firm, start)),
    ).toBe("OFFER_HOURS");
    for (const job of [pending, { ...booked, status: "in_progress" as const }])
      expect(codeOf(() => proposeOrAcceptMove(job, shiftedSpan(24), firm, start))).toBe(
        "JOB_TIME_FIXED",
      );
    expect(codeOf(() => proposeOrAcceptMove(booked, shiftedSpan(24), mara, start))).toBe(
      "JOB_TIME_FIXED",
    );
  });

  it("customer, provider and manager may each take only their own steps, and another building's manager none", () => {
    const statuses = Object.keys(jobStates.steps) as JobStatus[];
    const people = { olga: someone("olga"), pat: someone("pat"), mara, nick };
    const allowedSteps = { olga: [], pat: [], mara: [], nick: [] };
    for (const from of statuses)
      for (const to of statuses)
        for (const [name, actor] of Object.entries(people)) {
          const job: JobDoc = { ...booked, status: from, completedAt: start };
          const code = codeOf(() => transition(job, { to, reason: "So." }, actor, start));
          if (code === "") expect(jobStates.steps[from]).toContain(to);
          else expect(code).toBe("JOB_STEP_ILLEGAL");
          if (actor === nick) expect(code).toBe("JOB_STEP_ILLEGAL");
          if (code === "") allowedSteps[name].push(`${from} to ${to}`);
        }
    expect(allowedSteps.olga.sort()).toEqual([
      "booked to cancelled",
      "changes_requested to disputed",
      "completed to disputed",
      "delivered to changes_requested",
      "delivered to completed",
      "delivered to disputed",
      "in_progress to disputed",
      "payment_pending to cancelled",
    ]);
    expect(allowedSteps.pat.sort()).toEqual([
      "booked to cancelled",
      "booked to delivered",
      "booked to in_progress",
      "changes_requested to delivered",
      "in_progress to cancelled",
      "in_progress to delivered",
      "payment_pending to cancelled",
    ]);
    expect(allowedSteps.mara.sort()).toEqual([
      "disputed to cancelled",
      "disputed to completed",
    ]);
  });

  it("a job can't be disputed after the dispute period has ended", () => {
    const completedJob: JobDoc = { ...booked, status: "completed", completedAt: start };
    const dispute = (days: number) => () =>
      transition(
        completedJob,
        { to: "disputed", reason: "So." },
        someone("olga"),
        new Date(start.getTime() + days * DAY),
      );
    expect([codeOf(dispute(1)), codeOf(dispute(2))]).toEqual(["", "DISPUTE_TOO_LATE"]);
  });
});
