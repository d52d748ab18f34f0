/** Tests that each action sends each person at most one e-mail, and that this e-mail has all the information. */

import { beforeAll, describe, expect, it } from "@jest/globals";
import { createTestClock } from "#harness/clock";
import { buildOfferLines, buildWorkSlot, Market } from "#harness/market";
import { startProductWithPayments } from "#harness/paying";
import { type Body, createProductWorld, type Person } from "#harness/product";
import { waitFor } from "#harness/waits";
import { DIGEST_WINDOW_MS } from "../../services/notifications/planning/gather.ts";
import { ALWAYS_OPEN } from "../support/bookable.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const HOUR = 3_600_000;
const APP = "https://app.example.com";

const { clock, till, rest, admin, buildingId, unitId, manager, ann, pat } = await setUp(
  async (defer) => {
    const clock = createTestClock();
    const world = await createProductWorld({ APP_URL: APP });
    defer(() => world.dispose());
    const till = await startProductWithPayments(world, { clock });
    defer(() => till.close());
    const { rest } = till;
    const admin = await rest.admin();
    const house = await rest.newBuilding(admin, "Lime");
    const ann = await rest.newPerson(admin, "Ann");
    const pat = await rest.newPerson(admin, "Pat");
    await rest.moveIn(ann, house.manager, house.unitId);
    const billing = { country: "DE", currency: "EUR", iban: "DE89370400440532013000" };
    const path = `/buildings/${house.buildingId}/billing`;
    await rest.ok(200, rest.as(house.manager).patch(path, billing));
    return { clock, till, rest, admin, ...house, ann, pat };
  },
);

async function post(person: Person, path: string, body: object = {}): Promise<Body> {
  const answer = await rest.as(person).post(path, body);
  expect(answer.status < 300 || answer.body).toBe(true);
  return answer.body;
}
const mailbox = async (email: string): Promise<Body[]> =>
  (await rest.as(admin).get(`/ops/deliveries?limit=100&channel=email&to=${email}`)).body
    .items;

/** Runs an action, and returns its result and each person's new e-mails, as subject and text. */
async function captureMails<T>(action: () => Promise<T>) {
  const read = () => Promise.all([ann, manager, pat].map(({ email }) => mailbox(email)));
  // Starts the action at the beginning of a gathering window, so that all its events fall into that window.
  await rest.settled();
  await clock.advance(DIGEST_WINDOW_MS - (clock().getTime() % DIGEST_WINDOW_MS) + 1);
  const existingIds = new Set((await read()).flat().map(({ id }) => id));
  const result = await action();
  // Advances the clock, because e-mails about several objects are held back to be combined.
  await clock.advance(61_000);
  await rest.renew(admin, ann, manager, pat);
  const [toAnn = [], toManager = [], toPat = []] = (await read()).map((mails) =>
    mails
      .filter(({ id }) => !existingIds.has(id))
      .map((mail) => `${mail.subject}\n${mail.text}`),
  );
  return { result, toAnn, toManager, toPat };
}

function expectOne(mails: string[], ...parts: (string | RegExp)[]): void {
  expect(mails).toHaveLength(1);
  for (const part of parts) expect(mails[0]).toMatch(part);
}

/** Pays, and polls until the payment has succeeded, because `settled` does not wait for the provider's webhook. */
async function pay(subjectId: string): Promise<void> {
  await till.payFor(ann, subjectId);
  await waitFor(
    async () => (await till.paymentOf(ann, subjectId)).status === "succeeded",
    {
      message: "the payment",
    },
  );
}
const waitForRefund = (subjectId: string) =>
  waitFor(
    async () => {
      const { id } = await till.paymentOf(ann, subjectId);
      const { items } = (await rest.as(ann).get("/notifications?limit=100")).body;
      return items.some(
        (notification: Body) =>
          notification.template === "refund_issued" && notification.subject.id === id,
      );
    },
    { message: "the refund in the app" },
  );

describe("e-mails about bookings", () => {
  const newSauna = (rules: object) =>
    post(manager, `/buildings/${buildingId}/resources`, {
      name: "Sauna",
      kind: "room",
      unit: "hour",
      openingHours: ALWAYS_OPEN,
      ...rules,
    });
  const buildSlot = ({ id: resourceId }: Body) => {
    const from = (Math.floor(clock().getTime() / HOUR) + 100) * HOUR;
    const [start, end] = [from, from + HOUR].map((ms) => new Date(ms).toISOString());
    return { resourceId, from: start, to: end };
  };
  const book = async (rules: object = {}) =>
    post(ann, "/bookings", buildSlot(await newSauna({ price: 1_200, ...rules })));

  it("creating, paying and cancelling a booking each send one e-mail", async () => {
    const created = await captureMails(book);
    const { id } = created.result;
    expectOne(
      created.toAnn,
      "Hello Ann,",
      "Building: Lime, 1 Lime Street",
      /Please pay €12\.00 by \d+ \w+ \d{4}, \d\d:\d\d\./,
      `${APP}/bookings/${id}`,
    );
    const paid = await captureMails(() => pay(id));
    expectOne(
      paid.toAnn,
      "Sauna is confirmed",
      "Amount: €12.00",
      "invoices/document?token=",
    );
    const cancelled = await captureMails(async () => {
      await post(ann, `/bookings/${id}/cancel`);
      await waitForRefund(id);
    });
    expectOne(cancelled.toAnn, "Sauna was cancelled", "We are refunding €12.00");
  });

  it("rejecting a paid booking sends one e-mail that also mentions the refund", async () => {
    const { id } = await book({ needsApproval: true });
    await rest.settled();
    const paid = await captureMails(() => pay(id));
    expectOne(paid.toAnn, "Sauna is awaiting approval");
    expectOne(paid.toManager, "Please approve or reject it before");
    const rejected = await captureMails(async () => {
      await post(manager, `/bookings/${id}/reject`, { reason: "It is being repaired." });
      await waitForRefund(id);
    });
    expectOne(rejected.toAnn, "Reason: It is being repaired.", "We are refunding €12.00");
  });

  it("a user who has turned off payment e-mails still gets the booking's confirmation", async () => {
    const choose = (types: object) =>
      rest.ok(200, rest.as(ann).call("PUT", "/notifications/preferences", { types }));
    await choose({ payments: { email: false } });
    const { id } = await book();
    const { toAnn } = await captureMails(() => pay(id));
    await choose({});
    expectOne(toAnn, /^Your booking of Sauna is confirmed\n/);
  });

  it("a manager's manual refund sends one e-mail", async () => {
    const { id } = await book();
    await pay(id);
    const { toAnn } = await captureMails(async () => {
      const payment = await till.paymentOf(ann, id);
      await post(manager, `/payments/${payment.id}/refunds`, {
        amount: 300,
        reason: "goodwill",
      });
      await waitForRefund(id);
    });
    expectOne(toAnn, "We are refunding €3.00", "For: Sauna");
  });

  it("when a time zone correction moves several bookings, one e-mail lists them all", async () => {
    const house = await rest.newBuilding(admin, "Elm");
    await rest.moveIn(ann, house.manager, house.unitId);
    const path = `/buildings/${house.buildingId}`;
    for (const name of ["Loft", "Gym"]) {
      const room = { name, kind: "room", unit: "hour", openingHours: ALWAYS_OPEN };
      const created = await post(house.manager, `${path}/resources`, room);
      await post(ann, "/bookings", buildSlot(created));
    }
    const timeZone = "Asia/Tokyo";
    const { toAnn } = await captureMails(async () => {
      const preview = `${path}/time-zone-preview?timeZone=${timeZone}`;
      const { affected } = (await rest.as(house.manager).get(preview)).body;
      await post(house.manager, `${path}/time-zone`, { timeZone, affected });
    });
    expectOne(toAnn, "Loft", "Gym");
  });

  it("approving a series of bookings sends one e-mail for all dates", async () => {
    const slot = buildSlot(await newSauna({ needsApproval: true }));
    const { id } = await post(ann, "/booking-series", {
      ...slot,
      every: "day",
      count: 3,
    });
    const { toAnn } = await captureMails(() =>
      post(manager, `/booking-series/${id}/approve`),
    );
    expectOne(toAnn, "Hello Ann,", /(Sauna is confirmed.*){3}/s);
  });
});

it("an invoice's e-mail names purpose, period, amount, bank account and reference", async () => {
  const { id } = await post(manager, "/invoices", {
    buildingId,
    payerId: ann.id,
    lines: [{ text: "Garage", unitPrice: 2_500 }],
    period: { from: "2020-03-01", to: "2020-03-31" },
  });
  const { result, toAnn } = await captureMails(() =>
    post(manager, `/invoices/${id}/issue`),
  );
  expectOne(
    toAnn,
    "For: Garage",
    "Period: 1 Mar 2020 – 31 Mar 2020",
    "Amount: €25.00",
    "IBAN: DE89 3704 0044 0532 0130 00",
    "Please transfer the amount by",
  );
  expect(toAnn[0]?.replaceAll(" ", "")).toContain(
    `Reference:${result.reference.replaceAll(" ", "")}`,
  );
});

describe("e-mails about tickets", () => {
  const report = (title: string, category = "other") =>
    post(ann, "/tickets", {
      unitId,
      category,
      title,
      description: "It drips.\nAll night.",
    });
  const step = (id: string, body: object) =>
    post(manager, `/tickets/${id}/transitions`, body);

  it("every e-mail about a ticket names the problem and its location", async () => {
    const created = await captureMails(() => report("Kitchen tap"));
    const { id, unitName } = created.result;
    const commonLines = [
      "Problem: Kitchen tap",
      "Building: Lime",
      `Where: ${unitName}`,
      `${APP}/tickets/${id}`,
    ];
    expectOne(created.toAnn, ...commonLines);
    expectOne(
      created.toManager,
      ...commonLines,
      "Ann has reported",
      "> It drips.\n> All night.",
      "Resolve by",
    );
    const comment = (visibility: string) =>
      captureMails(() =>
        post(manager, `/tickets/${id}/comments`, { body: "At nine?", visibility }),
      );
    expect((await comment("internal")).toAnn).toEqual([]);
    expectOne((await comment("public")).toAnn, ...commonLines, "> At nine?");
    const begun = await captureMails(() => step(id, { to: "in_progress" }));
    expectOne(begun.toAnn, ...commonLines, "is being worked on");
    const resolved = await captureMails(async () => {
      await step(id, { to: "resolved", resolution: "A new seal." });
    });
    expectOne(resolved.toAnn, ...commonLines, "A new seal.", "reopen the ticket by");
    expect(resolved.toManager).toEqual([]);
  });

  it("merging a ticket into one that is in progress sends its reporter one e-mail", async () => {
    const [main, duplicate] = [await report("Lift"), await report("Lift again")];
    await step(main.id, { to: "in_progress" });
    const { toAnn } = await captureMails(() =>
      post(manager, `/tickets/${main.id}/merge`, { duplicateIds: [duplicate.id] }),
    );
    expectOne(toAnn, "is being handled together with");
  });

  it("a bulk status change lists a reporter's tickets in one e-mail, or sends the usual e-mail for a single ticket", async () => {
    const own = await post(manager, "/tickets", {
      unitId,
      category: "other",
      title: "Roof",
      description: "A tile.",
    });
    const [door, bell, lamp] = [
      await report("Door"),
      await report("Bell"),
      await report("Lamp"),
    ];
    const begin = (...ticketList: Body[]) =>
      captureMails(() =>
        post(manager, "/tickets/transitions", {
          ids: ticketList.map(({ id }) => id),
          to: "in_progress",
        }),
      );
    expectOne((await begin(door, bell)).toAnn, "Door", "Bell");
    expectOne(
      (await begin(lamp, own)).toAnn,
      /^Ticket \d+ is being worked on/,
      "Problem: Lamp",
    );
  });

  it("resolving an incident sends one e-mail for both the incident and the linked ticket", async () => {
    const { id: ticketId } = await report("No lift");
    const sent = { title: "Lift stands still", text: "We know." };
    const { id } = await post(manager, `/buildings/${buildingId}/incidents`, sent);
    await post(manager, `/incidents/${id}/tickets`, { ticketIds: [ticketId] });
    const { toAnn } = await captureMails(() =>
      post(manager, `/incidents/${id}/resolve`, { resolution: "A new motor." }),
    );
    expectOne(
      toAnn,
      "Resolved: Lift stands still",
      "Problem: No lift",
      "reopen the ticket",
    );
  });

  it("a manager who is automatically assigned a new ticket as a team member gets one e-mail", async () => {
    const team = {
      name: "Quiet",
      categories: ["noise"],
      members: [{ userId: manager.id }],
      assigns: true,
    };
    await post(manager, `/buildings/${buildingId}/teams`, team);
    const { result, toManager } = await captureMails(() => report("Drums", "noise"));
    expect(result.assigneeId).toBe(manager.id);
    expectOne(toManager, "Problem: Drums");
  });
});

it("a user who joins by invitation is welcomed once, and is not asked to claim the flat", async () => {
  const email = "ida@example.com";
  const password = "a long password of Ida";
  await post(manager, `/units/${unitId}/contacts`, {
    email,
    relation: "family",
    invite: true,
  });
  await rest.settled();
  const [{ text }] = await mailbox(email);
  const token = decodeURIComponent(/join#token=(\S+)/.exec(text)?.[1] ?? "");
  await captureMails(() =>
    rest.post("/auth/accept-invitation", { token, password, displayName: "Ida" }),
  );
  expect((await mailbox(email)).map(({ subject }) => subject).sort()).toEqual([
    expect.stringMatching(/^Join Lime: /),
    "Welcome to Lime",
  ]);
  const { items } = (
    await rest.as(await rest.login(email, password)).get("/notifications")
  ).body;
  expect(JSON.stringify(items)).not.toMatch(/claim/i);
});

it("an existing user who is added as a flat's contact is offered the flat by e-mail", async () => {
  const { toPat } = await captureMails(() =>
    post(manager, `/units/${unitId}/contacts`, { email: pat.email, relation: "family" }),
  );
  expectOne(toPat, "is ready for you", `${APP}/\n`);
});

describe("e-mails about marketplace jobs", () => {
  const market = new Market(till);
  let listing: Body;
  beforeAll(async () => {
    ({ listing } = await market.provider(pat, manager, buildingId));
  });

  it("each step of a job sends one e-mail, with the price, time or deadline", async () => {
    const offered = await captureMails(() =>
      market.offered(ann, pat, listing, buildWorkSlot(clock(), 200)),
    );
    expectOne(offered.toPat, "> Six windows.", "Building: Lime, 1 Lime Street");
    expectOne(offered.toAnn, "€80.00", "When: ", "The offer is valid until");
    const accepted = await captureMails(() =>
      market.ok(200, market.accept(ann, offered.result)),
    );
    const { jobId } = accepted.result;
    expectOne(accepted.toPat, "Price: €80.00", "Your customer has until");
    const paid = await captureMails(() => pay(offered.result.id));
    for (const mails of [paid.toAnn, paid.toPat])
      expectOne(mails, "paid and booked", "Price: €80.00");
    const delivered = await captureMails(() => market.step(pat, jobId, "delivered"));
    expectOne(delivered.toAnn, "the work will count as accepted");
    const completed = await captureMails(() => market.step(ann, jobId, "completed"));
    expectOne(completed.toAnn, "The job is completed.", "invoices/document?token=");
    expectOne(completed.toPat, "is completed");
  });

  it.each([
    ["customer", () => ann, 300],
    ["provider", () => pat, 400],
  ])(
    "a cancellation by the %s sends one e-mail that also mentions the refund",
    async (_, who, inHours) => {
      const job = await market.booked(ann, pat, listing, buildWorkSlot(clock(), inHours));
      const { toAnn } = await captureMails(async () => {
        await market.ok(200, market.step(who(), job.id, "cancelled", "I am ill."));
        await waitForRefund(job.quoteId);
      });
      expectOne(toAnn, "was cancelled", "We are refunding €80.00");
    },
  );

  it("deciding a dispute sends one e-mail with the reason and the invoice", async () => {
    const job = await market.booked(ann, pat, listing, buildWorkSlot(clock(), 500));
    await market.ok(200, market.step(pat, job.id, "delivered"));
    await market.ok(200, market.step(ann, job.id, "disputed", "Still dirty."));
    const { toAnn } = await captureMails(() =>
      market.ok(200, market.step(manager, job.id, "completed", "They look clean.")),
    );
    expectOne(toAnn, "They look clean.", "invoices/document?token=");
  });

  it("cancelling a job for a ticket sends one e-mail that also names the ticket", async () => {
    const sent = { unitId, category: "other", title: "Skylight", description: "Dull." };
    const { id: ticketId } = await post(manager, "/tickets", sent);
    const quote = await market.ok(201, market.request(manager, listing, { ticketId }));
    const offer = { lines: buildOfferLines(1_000), ...buildWorkSlot(clock(), 600) };
    await post(pat, `/quotes/${quote.id}/offers`, offer);
    const { jobId } = await market.ok(200, market.accept(manager, quote));
    await market.paid(manager, { quoteId: quote.id });
    await market.becomes(manager, jobId, "booked");
    const { toManager } = await captureMails(() =>
      market.ok(200, market.step(pat, jobId, "cancelled", "I am ill.")),
    );
    expectOne(toManager, "was cancelled", "Problem: Skylight");
  });
});

it("a ticket that reports a danger sends each staff member one e-mail, whether or not a team is responsible", async () => {
  await post(admin, `/users/${pat.id}/roles`, { role: "staff", buildingId });
  const sent = {
    unitId,
    category: "heating",
    title: "Hall",
    description: "I smell gas.",
  };
  const report = () => captureMails(() => post(ann, "/tickets", sent));
  const alone = await report();
  await post(manager, `/buildings/${buildingId}/teams`, {
    name: "Boilers",
    categories: ["heating"],
    members: [{ userId: pat.id }],
    assigns: true,
  });
  const assigned = await report();
  expect(assigned.result.assigneeId).toBe(pat.id);
  for (const { toAnn, toManager, toPat } of [alone, assigned]) {
    expectOne(toAnn, "urgent");
    for (const mails of [toManager, toPat]) expectOne(mails, "> I smell gas.");
  }
});

it("a payment reminder and the invoice for its reminder fee come in one e-mail, with both payment references", async () => {
  const rules = { reminderDays: [1], reminderFees: [250], paymentDays: 1 };
  await rest.ok(200, rest.as(manager).patch(`/buildings/${buildingId}/billing`, rules));
  const lines = [{ text: "Cellar", unitPrice: 900 }];
  const { id } = await post(manager, "/invoices", { buildingId, payerId: pat.id, lines });
  const { reference } = await post(manager, `/invoices/${id}/issue`);
  await rest.settled();
  await clock.advance(
    72 * HOUR + DIGEST_WINDOW_MS - (clock().getTime() % DIGEST_WINDOW_MS) + 1,
  );
  await clock.advance(2 * DIGEST_WINDOW_MS);
  await rest.renew(admin);
  const mails = (await mailbox(pat.email)).map(({ text }) => text as string);
  const feeMails = mails.filter((text) => text.includes("€2.50"));
  expectOne(feeMails, "Fee for reminder 1", /Reference:.*Reference:/s);
  expect(feeMails[0]?.replaceAll(" ", "")).toContain(reference.replaceAll(" ", ""));
});
