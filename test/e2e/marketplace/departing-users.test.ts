/**
 * Tests what happens to quotes and jobs in each state when the customer or provider leaves, and tickets that providers
 * work on.
 */
import { describe, expect, it } from "@jest/globals";
import { buildOfferLines, buildWorkSlot, Market } from "#harness/market";
import { startProductWithPayments } from "#harness/paying";
import { type Body, createProductWorld, type Person } from "#harness/product";
import { setUp } from "../../support/fixtures/set-up.ts";

const EARLY_STATES = ["requested", "offered", "countered", "payment_pending", "booked"];
/** For each later state, the transitions that take a booked job there, and who makes them. */
const STEPS_BY_STATE: Readonly<
  Record<string, readonly ["provider" | "customer", string][]>
> = {
  in_progress: [["provider", "in_progress"]],
  delivered: [["provider", "delivered"]],
  changes_requested: [
    ["provider", "delivered"],
    ["customer", "changes_requested"],
  ],
  disputed: [
    ["provider", "in_progress"],
    ["customer", "disputed"],
  ],
  completed: [
    ["provider", "delivered"],
    ["customer", "completed"],
  ],
};
const ALL_STATES = [...EARLY_STATES, ...Object.keys(STEPS_BY_STATE)];

const { world, rest, market, admin, manager, buildingId, unitId } = await setUp(
  async (defer) => {
    const world = await createProductWorld();
    defer(() => world.dispose());
    const till = await startProductWithPayments(world);
    defer(() => till.close());
    const { rest } = till;
    const market = new Market(till);
    const admin = await rest.admin();
    const { buildingId, manager, unitId } = await rest.newBuilding(admin, "Lime");
    return { world, rest, market, admin, manager, buildingId, unitId };
  },
);

describe("quotes and jobs of users who move out or delete their account", () => {
  const taken = { hours: 24 };
  const time = () => {
    taken.hours += 24;
    return buildWorkSlot(new Date(), taken.hours);
  };

  /** Creates one deal in each state, and returns the ids of its quote, job and payment by state. */
  async function createDeals(
    customer: Person,
    provider: Person,
    listing: Body,
  ): Promise<Record<string, Body>> {
    const dealsByState: Record<string, Body> = {};
    for (const state of ALL_STATES) {
      const level = ALL_STATES.indexOf(state);
      const { id } = await market.ok(
        201,
        market.request(customer, listing, { description: `For ${state}.` }),
      );
      dealsByState[state] = { quoteId: id };
      if (level >= 1)
        await market.ok(
          200,
          rest
            .as(provider)
            .post(`/quotes/${id}/offers`, { lines: buildOfferLines(1_000), ...time() }),
        );
      if (state === "countered")
        await market.ok(
          200,
          rest
            .as(customer)
            .post(`/quotes/${id}/counter`, { message: "I am on the third floor." }),
        );
      if (level < 3) continue;
      const { jobId } = await market.ok(200, market.accept(customer, { id }));
      dealsByState[state].jobId = jobId;
      if (level < 4) continue;
      await market.paid(customer, { quoteId: id });
      dealsByState[state].paymentId = (
        await market.becomes(customer, jobId, "booked")
      ).paymentId;
      for (const [who, to] of STEPS_BY_STATE[state] ?? [])
        await market.ok(
          200,
          market.step(who === "provider" ? provider : customer, jobId, to, "So."),
        );
    }
    return dealsByState;
  }

  /** Reads the deals' states from the database, because only the two parties can see a quote. */
  async function loadStates(
    dealsByState: Record<string, Body>,
  ): Promise<Record<string, string>> {
    const db = world.client.db(`${world.env.DB_PREFIX}_marketplace`);
    const states = Object.entries(dealsByState).map(
      async ([state, { quoteId, jobId }]) => {
        const quote = await db.collection<Body>("quotes").findOne({ _id: quoteId });
        const job = jobId && (await db.collection<Body>("work").findOne({ _id: jobId }));
        return [state, [quote.status, ...(job ? [job.status] : [])].join(" ")] as const;
      },
    );
    return Object.fromEntries(await Promise.all(states));
  }
  const becomes = async (
    dealsByState: Record<string, Body>,
    expected: Record<string, string>,
  ): Promise<void> => {
    let got = {};
    await rest.whenSettled(
      async () => {
        got = await loadStates(dealsByState);
        return JSON.stringify(got) === JSON.stringify(expected);
      },
      () => `${JSON.stringify(expected)}; it is ${JSON.stringify(got)}`,
    );
  };

  /**
   * The expected quote and job statuses after the customer has left. Deals whose work has not begun are ended, and the
   * others continue.
   */
  const CUSTOMER_GONE = {
    requested: "withdrawn",
    offered: "withdrawn",
    countered: "withdrawn",
    payment_pending: "withdrawn cancelled",
    booked: "accepted cancelled",
    in_progress: "accepted in_progress",
    delivered: "accepted delivered",
    changes_requested: "accepted changes_requested",
    disputed: "accepted disputed",
    completed: "accepted completed",
  };

  it("a customer's move-out cancels and refunds the orders whose work has not begun", async () => {
    const [olga, pat] = [
      await rest.newPerson(admin, "Olga"),
      await rest.newPerson(admin, "Pat"),
    ];
    await rest.moveIn(olga, manager, unitId);
    const { listing } = await market.provider(pat, manager, buildingId);
    const dealsByState = await createDeals(olga, pat, listing);
    await rest.moveOut(olga);
    await becomes(dealsByState, CUSTOMER_GONE);
    const refunded = async () =>
      (await rest.as(olga).get(`/payments/${dealsByState.booked.paymentId}`)).body
        .refundedAmount;
    await rest.settled();
    expect(await refunded()).toBe(1_000);
    const { services } = (await rest.ok(200, rest.as(olga).get("/users/me/export"))).body;
    expect(services.marketplace.quotes).toHaveLength(ALL_STATES.length);
    expect(services.marketplace.jobs).toHaveLength(ALL_STATES.length - 3);

    await rest.ok(204, rest.as(olga).delete("/users/me"));
    await rest.settled();
    expect((await market.job(pat, dealsByState.delivered.jobId)).customerId).toBeNull();
    const kept = JSON.stringify((await rest.as(pat).get("/quotes?limit=100")).body);
    expect(kept).not.toContain(olga.id);
    for (const written of ["For requested.", "third floor"])
      expect(kept).not.toContain(written);
    expect((await market.job(pat, dealsByState.delivered.jobId)).contact).toBeNull();
  });

  it("a customer's account deletion cancels and refunds only the orders whose work has not begun", async () => {
    const [eve, jim] = [
      await rest.newPerson(admin, "Eve"),
      await rest.newPerson(admin, "Jim"),
    ];
    await rest.moveIn(eve, manager, unitId);
    const { listing } = await market.provider(jim, manager, buildingId, "Jim's Gardens");
    const dealsByState = await createDeals(eve, jim, listing);
    await rest.ok(204, rest.as(eve).delete("/users/me"));
    await becomes(dealsByState, CUSTOMER_GONE);
    const payments = world.client
      .db(`${world.env.DB_PREFIX}_billing`)
      .collection<Body>("payments");
    const refunded = async () =>
      (await payments.findOne({ _id: dealsByState.booked.paymentId })).refundedAmount;
    await rest.settled();
    expect(await refunded()).toBe(1_000);
  });

  it("a provider's account deletion refunds unstarted jobs, and leaves jobs in progress to a manager's decision", async () => {
    const [ann, rob] = [
      await rest.newPerson(admin, "Ann"),
      await rest.newPerson(admin, "Rob"),
    ];
    await rest.moveIn(ann, manager, unitId);
    const { listing, provider } = await market.provider(
      rob,
      manager,
      buildingId,
      "Rob's Tools",
    );
    const dealsByState = await createDeals(ann, rob, listing);
    await rest.ok(204, rest.as(rob).delete("/users/me"));
    await becomes(dealsByState, {
      ...CUSTOMER_GONE,
      in_progress: "accepted disputed",
      changes_requested: "accepted disputed",
    });
    const refunded = async () =>
      (await rest.as(ann).get(`/payments/${dealsByState.booked.paymentId}`)).body
        .refundedAmount;
    await rest.settled();
    expect(await refunded()).toBe(1_000);
    expect(
      (await rest.as(ann).get("/listings")).body.items.map(({ id }: Body) => id),
    ).not.toContain(listing.id);
    const gone = JSON.stringify(
      (await rest.ok(200, rest.as(manager).get(`/providers/${provider.id}`))).body,
    );
    for (const personal of [rob.id, "Rob", "bright.example"])
      expect(gone).not.toContain(personal);
    const decided = await market.ok(
      200,
      market.step(manager, dealsByState.in_progress.jobId, "cancelled", "Nobody came."),
    );
    expect(decided.refundAmount).toBe(1_000);
  });

  it("a ticket that is handed to a tradesperson follows the status of their job, and they can see no other ticket", async () => {
    const [ned, tom] = [
      await rest.newPerson(admin, "Ned"),
      await rest.newPerson(admin, "Tom"),
    ];
    await rest.moveIn(ned, manager, unitId);
    const { listing } = await market.provider(tom, manager, buildingId, "Tom's Taps");
    const report = (title: string) =>
      market.ok(
        201,
        rest.as(ned).post("/tickets", {
          unitId,
          category: "plumbing",
          title,
          description: "It drips.",
        }),
      );
    const [ticket, other] = [await report("A tap"), await report("A shower")];
    const handOver = (person: Person) =>
      market.request(person, listing, { ticketId: ticket.id });
    expect((await handOver(ned)).body.code).toBe("TICKET_STAFF_ONLY");
    const quote = await market.ok(201, handOver(manager));
    expect(quote.ticketId).toBe(ticket.id);
    expect((await rest.as(tom).get(`/tickets/${ticket.id}`)).status).toBe(404);

    await market.ok(
      200,
      rest
        .as(tom)
        .post(`/quotes/${quote.id}/offers`, { lines: buildOfferLines(1_000), ...time() }),
    );
    const { jobId } = await market.ok(200, market.accept(manager, quote));
    await market.paid(manager, { quoteId: quote.id });
    await market.becomes(manager, jobId, "booked");
    const ticketBecomes = (status: string) =>
      rest.whenSettled(
        async () =>
          (await rest.as(ned).get(`/tickets/${ticket.id}`)).body.status === status,
        `the ticket to be ${status}`,
      );
    await ticketBecomes("in_progress");
    expect(
      (await rest.as(tom).get("/tickets")).body.items.map(({ id }: Body) => id),
    ).toEqual([ticket.id]);
    await market.ok(
      201,
      rest.as(tom).post(`/tickets/${ticket.id}/comments`, { body: "I come at nine." }),
    );
    expect(
      (
        await rest
          .as(tom)
          .post(`/tickets/${ticket.id}/transitions`, { to: "cancelled", reason: "No." })
      ).status,
    ).toBe(404);
    expect((await rest.as(tom).get(`/tickets/${other.id}`)).status).toBe(404);
    await market.completed(manager, tom, jobId);
    await ticketBecomes("resolved");
  });
});
