/** Tests who is notified of a visit or a dispute when a manager hires a provider for a resident's ticket. */
import { describe, expect, it } from "@jest/globals";
import { buildOfferLines } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { newStaff } from "../../support/fixtures/product.ts";

const {
  clock,
  rest,
  market,
  admin,
  buildingId,
  manager,
  olga,
  bob,
  pat,
  provider,
  listing,
  time,
} = await setUpMarketplace();
const [carl, dora] = [
  await newStaff(rest, admin, "Carl", buildingId),
  await newStaff(rest, admin, "Dora", buildingId),
];
const { id: unitId } = (await rest.as(manager).get(`/buildings/${buildingId}/units`)).body
  .items[0];

const report = (person: Person): Promise<Body> =>
  market.ok(
    201,
    rest.as(person).post("/tickets", {
      unitId,
      category: "plumbing",
      title: "A tap",
      description: "It drips.",
    }),
  );
async function hire({ id: ticketId }: Body): Promise<Body> {
  const quote = await market.ok(201, market.request(manager, listing, { ticketId }));
  const offer = { lines: buildOfferLines(1_000), ...time() };
  await market.ok(200, rest.as(pat).post(`/quotes/${quote.id}/offers`, offer));
  const { jobId } = await market.ok(200, market.accept(manager, quote));
  await market.paid(manager, { quoteId: quote.id });
  return market.becomes(manager, jobId, "booked");
}
/** The person's notifications about an object, newest first. */
async function listNotifications(person: Person, { id }: Body): Promise<Body[]> {
  await clock.advance(0);
  const { items } = (await rest.as(person).get("/notifications?limit=100")).body;
  return items.filter(({ subject }: Body) => subject?.id === id);
}
const listTemplates = async (person: Person, object: Body): Promise<string[]> =>
  (await listNotifications(person, object)).map(({ template }) => template);

describe("notifications about a tradesperson's visit", () => {
  it("the reporter and the assignee are notified when a visit is booked and when it is moved", async () => {
    const ticket = await report(olga);
    await market.ok(
      200,
      rest.as(manager).post(`/tickets/${ticket.id}/assign`, { assigneeId: carl.id }),
    );
    const job = await hire(ticket);
    const [booked] = await listNotifications(olga, ticket);
    expect(booked).toMatchObject({
      title: `Ticket ${ticket.number} (A tap): ${provider.name} is coming`,
      body: expect.stringContaining((await listNotifications(manager, job))[0].body),
    });
    const hours = time();
    for (const side of [pat, manager])
      await market.ok(200, rest.as(side).post(`/jobs/${job.id}/move`, hours));
    expect(await listTemplates(olga, ticket)).toEqual([
      "visit_moved",
      "visit_booked",
      "ticket_created",
    ]);
    expect((await listNotifications(olga, ticket))[0].body).not.toBe(booked.body);
    expect((await listTemplates(carl, ticket)).slice(0, 2)).toEqual([
      "visit_moved",
      "visit_booked",
    ]);
    for (const other of [dora, bob, manager])
      expect(await listTemplates(other, ticket)).not.toContain("visit_booked");
  });

  it("reporters of duplicate tickets are notified of a visit, and so are all staff if the ticket has no assignee", async () => {
    const [ticket, duplicate] = [await report(olga), await report(bob)];
    await market.ok(
      200,
      rest
        .as(manager)
        .post(`/tickets/${ticket.id}/merge`, { duplicateIds: [duplicate.id] }),
    );
    const job = await hire(ticket);
    expect((await listTemplates(bob, duplicate))[0]).toBe("visit_booked");
    await market.ok(200, market.step(pat, job.id, "cancelled", "I am ill."));
    expect((await listTemplates(dora, ticket)).slice(0, 2)).toEqual([
      "visit_cancelled",
      "visit_booked",
    ]);
    expect((await listTemplates(olga, ticket)).slice(0, 2)).toEqual([
      "ticket_status_changed",
      "visit_booked",
    ]);
  });
});

describe("notifications about a dispute", () => {
  async function dispute(customer: Person): Promise<Body> {
    const job = await market.booked(customer, pat, listing, time());
    await market.ok(200, market.step(pat, job.id, "delivered"));
    return market.ok(200, market.step(customer, job.id, "disputed", "It still drips."));
  }

  it("a dispute raised by the only manager goes to the administrators, who can decide it", async () => {
    const job = await dispute(manager);
    expect(await listTemplates(admin, job)).toEqual(["job_to_decide"]);
    await market.ok(200, market.step(admin, job.id, "cancelled", "Not repaired."));
  });

  it("a dispute raised by a resident goes to the manager, not to the administrators", async () => {
    const job = await dispute(olga);
    expect(await listTemplates(manager, job)).toEqual(["job_to_decide"]);
    expect(await listTemplates(admin, job)).toEqual([]);
  });
});
