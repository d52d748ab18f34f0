/** Tests the summary for the portal's start page (GET /start), and the visits shown with tickets. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { buildOfferLines } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { allServices } from "#harness/product";
import { profileReads } from "../../support/examined.ts";
import { DAY, setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { newStaff } from "../../support/fixtures/product.ts";

const {
  world,
  rest,
  till,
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
  wait,
} = await setUpMarketplace(allServices);
const carl = await newStaff(rest, admin, "Carl", buildingId);

const get = (person: Person, path: string): Promise<Body> =>
  market.ok(200, rest.as(person).get(path));
const create = (person: Person, path: string, body: object): Promise<Body> =>
  market.ok(201, rest.as(person).post(path, body));
const unitId: string = (await get(manager, `/buildings/${buildingId}/units`)).items[0].id;
const report = (person: Person, title: string, more: object = {}): Promise<Body> =>
  create(person, "/tickets", {
    unitId,
    category: "plumbing",
    title,
    description: "It drips.",
    ...more,
  });
async function fetchStartPage(person: Person): Promise<Body> {
  await rest.settled();
  return get(person, "/start");
}
const fetchWorkCounts = async (person: Person): Promise<unknown[]> =>
  (await fetchStartPage(person)).work.map((one: Body) => [
    one.kind,
    one.buildingId,
    one.count,
  ]);
const titles = (items: Body[]): string[] => items.map(({ title }) => title);

describe("start page", () => {
  it("shows the user's own tickets and visible posts, and shows staff the counts of their pending work", async () => {
    await report(olga, "Of Olga", { priority: "urgent" });
    await report(carl, "Of Carl");
    await report(carl, "Of a caller", { caller: { name: "Mrs Brandt" } });
    const withdrawn = await report(olga, "Withdrawn");
    await market.ok(
      200,
      rest.as(olga).post(`/tickets/${withdrawn.id}/transitions`, {
        to: "cancelled",
        reason: "Gone.",
      }),
    );
    const post = await create(bob, "/posts", { title: "Bikes", body: "Cheap ones." });
    const gone = await create(bob, "/posts", { title: "Gone", body: "Sorry." });
    await rest.ok(204, rest.as(bob).delete(`/posts/${gone.id}`));
    expect(titles((await fetchStartPage(olga)).posts)).toEqual(["Bikes"]);
    await create(olga, `/posts/${post.id}/flags`, { reason: "spam" });
    const nina = await rest.newPerson(admin, "Nina");
    await create(nina, "/residencies", { unitId });
    const room = await create(manager, `/buildings/${buildingId}/resources`, {
      name: "Hall",
      kind: "room",
      unit: "hour",
      slotMinutes: 15,
      maxSlots: 8,
      needsApproval: true,
      openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }],
    });
    const day = time().from.slice(0, 10);
    await create(olga, "/bookings", {
      resourceId: room.id,
      from: `${day}T10:00:00Z`,
      to: `${day}T11:00:00Z`,
    });

    expect(await fetchStartPage(olga)).toMatchObject({
      tickets: [{ title: "Of Olga", status: "open" }],
      nextBooking: { resourceName: "Hall", status: "pending_approval" },
      unread: await get(olga, "/unread"),
      work: [],
      incomplete: false,
    });
    expect(titles((await fetchStartPage(carl)).tickets)).toEqual([]);
    expect(await fetchStartPage(nina)).toMatchObject({
      posts: [],
      claims: [{ unitName: "A1", buildingName: "Lime", status: "pending" }],
    });
    expect(await fetchStartPage(manager)).not.toHaveProperty("nextBooking");
    const desk = [
      ["urgent_tickets", null, 1],
      ["unassigned_tickets", null, 3],
    ];
    expect(await fetchWorkCounts(carl)).toEqual(desk);
    expect(await fetchWorkCounts(manager)).toEqual([
      ...desk,
      ["claims", buildingId, 1],
      ["moderation_cases", buildingId, 1],
      ["bookings", buildingId, 1],
    ]);
  });

  it("a marketplace order is shown to whichever party must act next", async () => {
    const turns = async () => [
      (await fetchStartPage(bob)).awaiting.map(({ type, status, toPay }: Body) => [
        type,
        status,
        toPay?.amount,
      ]),
      await fetchWorkCounts(pat),
      (await fetchStartPage(pat)).awaiting,
    ];
    const quote = await market.ok(201, market.request(bob, listing));
    expect(await turns()).toEqual([[], [["requests", null, 1]], []]);
    await market.ok(
      200,
      rest
        .as(pat)
        .post(`/quotes/${quote.id}/offers`, { lines: buildOfferLines(4_000), ...time() }),
    );
    expect(await turns()).toEqual([[["quote", "offered", undefined]], [], []]);
    const { jobId } = await market.ok(200, market.accept(bob, quote));
    await market.payable(bob, jobId);
    expect(await turns()).toEqual([[["job", "payment_pending", 4_000]], [], []]);
    await market.paid(bob, { quoteId: quote.id });
    await market.becomes(bob, jobId, "booked");
    expect(await turns()).toEqual([[], [["jobs", null, 1]], []]);
    await market.ok(200, market.step(pat, jobId, "delivered"));
    expect(await turns()).toEqual([[["job", "delivered", undefined]], [], []]);
  });

  it("shows an unpaid invoice to its payer, not to the manager who wrote it", async () => {
    await market.ok(
      200,
      rest.as(manager).patch(`/buildings/${buildingId}/billing`, { currency: "EUR" }),
    );
    const lines = [{ text: "A second key", unitPrice: 2_500 }];
    const { id } = await create(manager, "/invoices", {
      buildingId,
      payerId: olga.id,
      lines,
    });
    expect((await fetchStartPage(olga)).awaiting).toEqual([]);
    const { dueAt, currency } = await market.ok(
      200,
      rest.as(manager).post(`/invoices/${id}/issue`),
    );
    expect((await fetchStartPage(olga)).awaiting).toEqual([
      {
        type: "invoice",
        id,
        status: "issued",
        title: "A second key",
        until: dueAt,
        toPay: { amount: 2_500, currency },
      },
    ]);
    expect((await fetchStartPage(manager)).awaiting).toEqual([]);
  });
});

describe("repair visits and other items on the start page", () => {
  it("a repair visit is shown to everyone who reported the problem, until it is cancelled or they move out", async () => {
    const [ticket, duplicate] = [await report(olga, "Tap"), await report(bob, "Tap")];
    const fetchVisit = async (person: Person, { id }: Body) =>
      (await get(person, `/tickets/${id}/visit`)).visit;
    expect(await fetchVisit(olga, ticket)).toBeNull();
    await market.ok(
      200,
      rest
        .as(manager)
        .post(`/tickets/${ticket.id}/merge`, { duplicateIds: [duplicate.id] }),
    );
    const quote = await market.ok(
      201,
      market.request(manager, listing, { ticketId: ticket.id }),
    );
    await market.ok(
      200,
      rest
        .as(pat)
        .post(`/quotes/${quote.id}/offers`, { lines: buildOfferLines(1_000), ...time() }),
    );
    const { jobId } = await market.ok(200, market.accept(manager, quote));
    await market.paid(manager, { quoteId: quote.id });
    const job = await market.becomes(manager, jobId, "booked");
    await rest.settled();
    const visit = { name: provider.name, startsAt: job.from, endsAt: job.to };
    expect(await fetchVisit(olga, ticket)).toEqual(visit);
    expect(await fetchVisit(bob, duplicate)).toEqual(visit);

    await rest.moveOut(olga);
    await rest.renew(olga);
    expect(await fetchVisit(olga, ticket)).toBeNull();
    await market.ok(200, market.step(pat, jobId, "cancelled", "I am ill."));
    expect(await fetchVisit(bob, duplicate)).toBeNull();
  });
});

it("the member list can be filtered to a building's staff", async () => {
  const { items } = await get(bob, "/members?staff=true");
  expect(items.map(({ userId }: Body) => userId).sort()).toEqual(
    [manager.id, carl.id].sort(),
  );
});

it("the start page's count of overdue tickets matches the ticket list", async () => {
  await wait(21 * DAY);
  await rest.renew(carl);
  const { items } = await get(carl, "/tickets?overdue=true");
  expect(titles(items)).toContain("Of Carl");
  expect(await fetchWorkCounts(carl)).toContainEqual([
    "overdue_tickets",
    null,
    items.length,
  ]);
});

it("the start page shows open incidents, and shows a ticket with a planned visit even if five newer tickets exist", async () => {
  const rita = await rest.newPerson(admin, "Rita");
  await rest.moveIn(rita, manager, unitId);
  const { id } = await report(rita, "Old tap");
  for (const title of "ABCDE") await report(rita, title);
  const visitAt = "2100-03-02T09:00:00.000Z";
  await market.ok(200, rest.as(carl).patch(`/tickets/${id}`, { visitAt }));
  const incident = await create(carl, `/buildings/${buildingId}/incidents`, {
    title: "No hot water",
    text: "Until noon.",
  });
  const start = await fetchStartPage(rita);
  expect(start.tickets.slice(5)).toMatchObject([{ id, visitAt }]);
  expect(titles(start.incidents)).toEqual(["No hot water"]);
  expect(titles((await get(rita, "/notifications")).items)).toContainEqual(
    expect.stringMatching(/^Visit for ticket \d+: Old tap$/),
  );
  await market.ok(
    200,
    rest.as(carl).post(`/incidents/${incident.id}/resolve`, { resolution: "Repaired." }),
  );
  expect((await fetchStartPage(rita)).incidents).toBeUndefined();
});

it("a manager's start page doesn't read for each building, and an app that opens repeats no read", async () => {
  const call = (actor, action, params = {}) =>
    till.broker.call(action, params, { meta: { actor: { ...actor } } });
  const buildingIds = [buildingId, ...Array.from({ length: 49 }, () => newId())];
  const firm = {
    ...(await till.broker.call("iam.getActor", { userId: manager.id })),
    roles: buildingIds.map((id) => ({ role: "manager", buildingId: id })),
  };
  const rolf = await rest.newPerson(admin, "Rolf");
  await rest.moveIn(rolf, manager, unitId);
  const resident = await till.broker.call("iam.getActor", { userId: rolf.id });
  await rest.settled();
  const [start, overview, app] = await profileReads(world, [
    () => call(firm, "stream.start"),
    () => call(firm, "stream.overview", { buildingIds }),
    () =>
      Promise.all([
        call(resident, "tickets.list"),
        call(resident, "community.listPosts"),
        call(resident, "search.query", { q: "drips" }),
      ]),
  ]);
  const count = (reads, pattern) =>
    reads.filter(({ collection, command }) =>
      pattern.test(`${collection} ${JSON.stringify(command)}`),
    ).length;
  expect(count(start, /^(billing|residency|tickets)\./)).toBeLessThan(30);
  expect(count(overview, /^(billing|tickets)\./)).toBeLessThan(30);
  expect({
    residencies: count(app, /^residency\.residencies /),
    tickets: count(app, /^tickets\.(tickets|names|\$cmd)/),
    posts: count(app, /^community\.(posts|people|comments) /),
    wordForms: count(app, /^search\.vocabulary(?!.*"grams")/),
  }).toEqual({ residencies: 1, tickets: 3, posts: 3, wordForms: 1 });
});

it("when a service is unavailable, the start page still loads and is marked as incomplete", async () => {
  await rest.settled();
  await till.broker.destroyService("community");
  const start = await get(carl, "/start");
  expect(start).toMatchObject({ incomplete: true, posts: [], unread: null });
  expect(start.work).not.toEqual([]);
});

it("counts a request for a partner as work, and asks for no decision once the resident's account is deleted", async () => {
  const renate = await rest.newPerson(admin, "Renate");
  await rest.moveIn(renate, manager, unitId);
  const countRequests = async () =>
    (await fetchStartPage(manager)).work.find(({ kind }) => kind === "claims")?.count ??
    0;
  const readInbox = async (who) => JSON.stringify(await get(who, "/notifications"));
  const before = await countRequests();
  const path = `/residencies/${(await get(renate, "/residencies")).items[0].id}/partner-request`;
  const ask = () =>
    rest.ok(
      200,
      rest.as(renate).post(path, { name: "Kim Kale", email: "kim@example.com" }),
    );
  await ask();
  await rest.ok(204, rest.as(manager).delete(path));
  await ask();
  expect(await countRequests()).toBe(before + 1);
  expect(await readInbox(renate)).toContain("has not added Kim Kale");
  expect(await readInbox(manager)).toContain("partner_to_decide");
  await rest.ok(204, rest.as(renate).delete("/users/me"));
  expect(await countRequests()).toBe(before);
  expect(await readInbox(manager)).not.toContain("partner_to_decide");
});
