/**
 * Tests that the firm's records survive the deletion of a user account: who owes a flat's fees, and a building's
 * orders.
 */
import { describe, expect, it } from "@jest/globals";
import { MINUTE_MS } from "#backbone/basics";
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { addDays } from "#shared/days";
import { markBuildingOrders } from "../../../services/marketplace/migrations/mark-building-orders.ts";
import { scheduleJobStateBackfill } from "../../../services/tickets/migrations/job-states.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { newStaff, openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, world, broker, clock, admin, manager, buildingId, unitId } = await setUp(
  (defer) =>
    openHouse(
      defer,
      { RATE_LIMIT_AUTH_PER_MINUTE: 0 },
      { services: ["billing", "tickets", "marketplace", "community"] },
    ),
);

const building = `/buildings/${buildingId}`;
const db = (service: string) => world.client.db(`${world.env.DB_PREFIX}_${service}`);
const month = (months: number): string =>
  Temporal.Now.plainDateISO().toPlainYearMonth().add({ months }).toString();
async function callOk(
  by: Person,
  method: string,
  path: string,
  body?: object,
): Promise<Body> {
  const answer = await rest.as(by).call(method, path, body);
  // Logs in again and retries, because advancing the clock makes tokens expire.
  if (answer.body?.code === "TOKEN_EXPIRED")
    return rest.renew(by).then(() => callOk(by, method, path, body));
  expect(answer.status < 300 || answer.body).toBe(true);
  if (method !== "GET") await rest.settled();
  return answer.body;
}
const read = (path: string, by = manager) => callOk(by, "GET", path);
const post = (path: string, body = {}, by = manager) => callOk(by, "POST", path, body);
const fetchStatus = async (by: Person, path: string) =>
  (await rest.as(by).get(path)).status;
const mailsTo = async ({ email }: Person): Promise<string> =>
  JSON.stringify(await read(`/ops/deliveries?to=${email}`, admin));
async function newWorker(name: string, role: string): Promise<Person> {
  const person = await rest.newPerson(admin, name);
  await post(`/users/${person.id}/roles`, { role, buildingId }, admin);
  return rest.login(person.email, person.password);
}

const plan = await setUp(async () => {
  await callOk(manager, "PATCH", `${building}/billing`, {
    currency: "EUR",
    country: "DE",
  });
  const fee = { name: "Fee", basis: "unit", amount: 25_000, interval: "month" };
  return post(`${building}/charge-plans`, { ...fee, from: `${month(-1)}-01` });
});

describe("an owner who deletes her user account", () => {
  async function newOwner(name: string, listedAs?: string) {
    const { id } = await post(`${building}/units`, { name });
    const owner = await rest.newPerson(admin, name);
    const entry = {
      name: listedAs,
      email: owner.email,
      phone: "+4930901820",
      relation: "owner",
    };
    if (listedAs) await post(`/units/${id}/contacts`, entry);
    const { code } = listedAs
      ? {}
      : await post(`/units/${id}/codes`, { relation: "owner" });
    await post("/residencies", { unitId: id, code, relation: "owner" }, owner);
    return { ...owner, unitId: id };
  }
  const draft = (months: number) =>
    post(`/charge-plans/${plan.id}/runs`, { period: month(months) });
  const charge = async (months: number) =>
    post(`/charge-runs/${(await draft(months)).id}/issue`);
  const listInvoices = async ({ unitId: id }: Body): Promise<Body[]> =>
    (await read(`/invoices?buildingId=${buildingId}&unitId=${id}`)).items;
  const listPeople = async ({ unitId: id }: Body): Promise<Body[]> =>
    (await read(`${building}/people?unitId=${id}`)).items[0].people;
  const corrections = async () => (await read(`${building}/fee-corrections`)).corrections;

  it("the owner is still charged fees on the same payer account, until a manager ends and erases her owner record", async () => {
    const owners = [
      await newOwner("Ida", "Winter, Ida"),
      await newOwner("Jo"),
      await newOwner("Kim"),
    ];
    const [ida, jo, kim] = owners;
    const holders = [{ payerId: kim.id }];
    await callOk(manager, "PUT", `${building}/fee-units`, {
      units: [{ unitId: kim.unitId, holders }],
    });
    await charge(-1);
    const [{ accountId }] = await listInvoices(ida);
    await callOk(manager, "PATCH", `/payer-accounts/${accountId}`, {
      address: "9 Far Road",
    });
    const waiting = await draft(0);
    for (const owner of owners) await callOk(owner, "DELETE", "/users/me");

    expect(await listPeople(ida)).toMatchObject([
      {
        name: "Winter, Ida",
        status: "listed",
        email: null,
        phone: null,
        loginDeletedAt: expect.any(String),
      },
    ]);
    expect(await corrections()).toEqual([]);
    const notifications = (await read("/notifications")).items.filter(
      ({ template }: Body) => /^(login_deleted|fees_outdated)/.test(template),
    );
    expect(notifications.map(({ title }: Body) => title)).toEqual(
      ["Kim", "Jo", "Ida"].map((name) => `Flat ${name}: please send letters from now on`),
    );

    await post(`/charge-runs/${waiting.id}/issue`);
    const again = [{ unitId: kim.unitId, holders: [{ name: "Kim" }] }];
    await callOk(manager, "PUT", `${building}/fee-units`, { units: again });
    const run = await charge(1);
    for (const [at, names] of [
      ["Winter, Ida", "Ida", "Ida"],
      ["Jo", "Jo", "Jo"],
      ["Kim", "Kim", "Kim"],
    ].entries()) {
      const invoices = await listInvoices(owners[at]);
      expect(invoices.map(({ buyer }) => buyer.name)).toEqual(names);
      expect(new Set(invoices.map((one) => one.accountId)).size).toBe(1);
    }
    expect((await listInvoices(ida))[0].buyer.address).toBe("9 Far Road");
    expect(await fetchStatus(manager, `/charge-runs/${run.id}/letters.pdf`)).toBe(200);

    const [{ contactId }] = await listPeople(jo);
    const to = addDays(`${month(0)}-01`, -1);
    await callOk(manager, "PATCH", `/contacts/${contactId}`, { to });
    await post(`/units/${jo.unitId}/contacts`, { name: "Buyer", relation: "owner" });
    const before = await corrections();
    expect(before).toHaveLength(2);
    await callOk(manager, "DELETE", `/contacts/${contactId}`);
    expect(await corrections()).toEqual(before);
    expect(await read(`${building}/people?unitId=${jo.unitId}`)).toMatchObject({
      items: [{ people: [{ name: "Buyer" }] }],
      lostPayers: [],
    });

    const back = await rest.newPerson(admin, "Ida-again");
    await callOk(manager, "PATCH", `/contacts/${(await listPeople(ida))[0].contactId}`, {
      email: back.email,
    });
    await post("/residencies", { unitId: ida.unitId }, back);
    expect((await read("/invoices", back)).items).toHaveLength(3);
    expect(await corrections()).toEqual(before);
  });

  it("the owner's record is kept without a name if the `user.deleted` event contains no name", async () => {
    const lea = await newOwner("Lea");
    await db("iam").collection("users").deleteOne({ _id: lea.id });
    await broker.backbone
      .store("iam", { correlationId: lea.id, actorId: lea.id })
      .inTransaction(async (tx) =>
        tx.publish(
          "user.deleted",
          { userId: lea.id, version: 9 },
          { aggregateId: lea.id },
        ),
      );
    await clock.advance(11 * MINUTE_MS);
    expect(await listPeople(lea)).toMatchObject([
      { name: null, relation: "owner", status: "listed" },
    ]);
  });

  /** Leaves the data as an account deletion under release 1.1.0 did: the residency is ended, and no record is kept. */
  async function simulateOldDeletion({ id }: Body): Promise<void> {
    await db("iam").collection("users").deleteOne({ _id: id });
    const $set = {
      status: "ended",
      reason: "The account was deleted.",
      updatedAt: clock(),
    };
    await db("residency")
      .collection("residencies")
      .updateOne({ userId: id }, { $set, $unset: { live: 1 } });
  }
  const listLostPayers = async () =>
    (await read(`${building}/people?limit=1`)).lostPayers;

  it("a flat whose owner an earlier release removed is listed as having lost its payer, until a new owner is entered", async () => {
    const mia = await newOwner("Mia");
    await simulateOldDeletion(mia);
    expect(await listLostPayers()).toMatchObject([
      { unitName: "Mia", relation: "owner" },
    ]);
    await post(`/units/${mia.unitId}/contacts`, { name: "A tenant" });
    expect(await listLostPayers()).toHaveLength(1);
    await post(`/units/${mia.unitId}/contacts`, { name: "A buyer", relation: "owner" });
    expect(await listLostPayers()).toEqual([]);
  });

  it("an owner whom an earlier release removed, and who is entered again, is charged whole months on her old payer account", async () => {
    const nia = await newOwner("Nia");
    await callOk(manager, "PATCH", `/units/${nia.unitId}`, {
      firstDay: `${month(-1)}-01`,
    });
    await charge(-1);
    await simulateOldDeletion(nia);
    const [{ residencyId: continues }] = await listLostPayers();
    const add = async (id: string, name: string) =>
      (await rest.as(manager).post(`/units/${id}/contacts`, { name, continues })).status;
    expect(await add(unitId, "In another flat")).toBe(404);
    expect([await add(nia.unitId, "Nia"), await add(nia.unitId, "Twice")]).toEqual([
      201, 404,
    ]);
    expect(await listLostPayers()).toEqual([]);
    expect(await listPeople(nia)).toMatchObject([{ name: "Nia", relation: "owner" }]);
    await charge(0);
    const invoices = await listInvoices(nia);
    const [{ accountId }] = invoices;
    const whole = { accountId, total: 25_000, buyer: { name: "Nia" } };
    expect(invoices).toMatchObject([whole, whole]);
  });
});

it("an e-mailed invoice link stops working when its recipient is unlinked from the payer account", async () => {
  const tom = await rest.newPerson(admin, "Tom");
  await rest.moveIn(tom, manager, unitId);
  const buyer = { name: "Nora", address: "1 Lime Street", country: "DE" };
  const { id } = await post("/invoices", {
    buildingId,
    buyer,
    lines: [{ text: "A key", unitPrice: 100 }],
  });
  const { accountId } = await post(`/invoices/${id}/issue`);
  await callOk(manager, "PATCH", `/payer-accounts/${accountId}`, { payerId: tom.id });
  const more = await post("/invoices", {
    buildingId,
    accountId,
    buyer,
    lines: [{ text: "A lock", unitPrice: 100 }],
  });
  await post(`/invoices/${more.id}/issue`);
  await clock.advance(MINUTE_MS);
  const [link] = /\/invoices\/document\?token=[\w.-]+/.exec(await mailsTo(tom));
  expect((await rest.get(link)).status).toBe(200);
  await post(`/payer-accounts/${accountId}/unlink`, { payerId: tom.id, moveIds: [] });
  expect((await rest.get(link)).body.code).toMatch(/LINK_INVALID/);
  expect(JSON.stringify(await read("/notifications", tom))).not.toContain(more.id);
});

it("a payment reminder is withdrawn when its recipient is unlinked from the payer account", async () => {
  const uma = await rest.newPerson(admin, "Uma");
  await rest.moveIn(uma, manager, unitId);
  const { id } = await post(`${building}/payer-accounts`, { name: "Otto Old" });
  const account = `/payer-accounts/${id}`;
  await post(`${account}/opening-balance`, { day: `${month(-2)}-01`, amount: 77_700 });
  await callOk(manager, "PATCH", account, { payerId: uma.id });
  await post(`${account}/remind`);
  const readAll = async () =>
    JSON.stringify(await read("/notifications", uma)) + (await mailsTo(uma));
  expect(await mailsTo(uma)).toContain("777.00");
  await post(`${account}/unlink`, { payerId: uma.id, moveIds: [] });
  expect(await readAll()).not.toContain("777.00");
});

describe("orders placed for a building", () => {
  let hours = 48;
  const team = setUp(async () => ({
    joe: await newWorker("Joe", "provider"),
    next: await newWorker("Next", "manager"),
  }));
  async function createOfferedQuote(by: Person, fields = {}): Promise<Body> {
    const { joe } = await team;
    const request = {
      userId: joe.id,
      title: "Roof",
      description: "It leaks.",
      ...fields,
    };
    const quote = await post(`${building}/quotes`, request, by);
    hours += 3;
    await post(
      `/quotes/${quote.id}/offers`,
      { lines: buildOfferLines(80_000), ...buildWorkSlot(clock(), hours) },
      joe,
    );
    return quote;
  }
  const book = async ({ id }: Body, by: Person, onAccount = true): Promise<string> =>
    `/jobs/${(await post(`/quotes/${id}/accept`, { offerVersion: 1, onAccount }, by)).jobId}`;

  it("an order continues after the ordering manager's account is deleted, and its history names each actor", async () => {
    const { joe, next } = await team;
    const leaver = await newWorker("Leaver", "manager");
    const [open, job] = [
      await createOfferedQuote(leaver),
      await book(await createOfferedQuote(leaver), leaver),
    ];
    await callOk(leaver, "DELETE", "/users/me");
    expect(await read(`/quotes/${open.id}`, next)).toMatchObject({
      status: "offered",
      side: "customer",
      description: "It leaks.",
    });
    expect((await read("/notifications", next)).items).toContainEqual(
      expect.objectContaining({ template: "quote_offered" }),
    );
    expect(await read(job, joe)).toMatchObject({
      status: "booked",
      contact: { email: manager.email },
    });
    expect(await read(job, joe)).not.toHaveProperty("history");

    await post(`${job}/transitions`, { to: "delivered" }, joe);
    const disputed = await post(
      `${job}/transitions`,
      { to: "disputed", reason: "Wet." },
      next,
    );
    expect(disputed.canDecide).toBe(false);
    expect(
      (await rest.as(next).post(`${job}/transitions`, { to: "completed" })).status,
    ).toBe(409);
    await post(`${job}/transitions`, { to: "completed" });
    expect(
      (await read(job)).history.map(
        ({ step, actorName }: Body) => `${step}: ${actorName}`,
      ),
    ).toEqual([
      "requested: Deleted account",
      "offered: Joe",
      "accepted: Deleted account",
      "booked: Deleted account",
      "delivered: Joe",
      "disputed: Next",
      "completed: Lime-manager",
    ]);
    expect((await read(job, joe)).contact).toBeNull();
  });

  it("the migration transfers old orders billed to the building from the manager to the building, but not personal orders", async () => {
    const { joe, next } = await team;
    const tickets = [];
    for (const title of ["Open", "Done"])
      tickets.push(
        await post("/tickets", { unitId, category: "other", title, description: title }),
      );
    const [open, done] = [
      await book(await createOfferedQuote(manager, { ticketId: tickets[0].id }), manager),
      await book(await createOfferedQuote(manager, { ticketId: tickets[1].id }), manager),
    ];
    await post(`${done}/transitions`, { to: "delivered" }, joe);
    await post(`${done}/transitions`, { to: "completed" });
    const asked = await createOfferedQuote(manager);
    const own = await book(await createOfferedQuote(manager), manager, false);
    expect((await read(own, next)).side).toBeNull();

    for (const name of ["quotes", "work"])
      await db("marketplace")
        .collection(name)
        .updateMany({}, { $unset: { forBuilding: 1 } });
    await db("marketplace").collection("order_history").deleteMany({});
    await db("tickets")
      .collection("tickets")
      .updateMany({}, { $unset: { "work.isOpen": 1 } });
    for (const _ of [1, 2]) await markBuildingOrders(db("marketplace"), broker.logger);
    await migrate(broker.backbone, "tickets", scheduleJobStateBackfill);
    await rest.settled();

    const sides = [open, done, `/quotes/${asked.id}`, own].map(
      async (path) => (await read(path, next)).side,
    );
    expect(await Promise.all(sides)).toEqual(["customer", "customer", "customer", null]);
    expect((await read(open, next)).history).toMatchObject([
      { step: "requested", actorId: manager.id },
      { step: "accepted" },
    ]);
    expect(
      await Promise.all(tickets.map(({ id }) => fetchStatus(joe, `/tickets/${id}`))),
    ).toEqual([200, 404]);
  });

  it("a manager who placed an order gets no e-mail about it after losing the role", async () => {
    const { joe } = await team;
    const gone = await newWorker("Gone", "manager");
    const request = { userId: joe.id, title: "Chimney", description: "It smokes." };
    const { id } = await post(`${building}/quotes`, request, gone);
    await callOk(
      admin,
      "DELETE",
      `/users/${gone.id}/roles/manager?buildingId=${buildingId}`,
    );
    await clock.advance(3 * MINUTE_MS);
    await post(
      `/quotes/${id}/offers`,
      { lines: buildOfferLines(100), ...buildWorkSlot(clock()) },
      joe,
    );
    await clock.advance(MINUTE_MS);
    expect(await mailsTo(manager)).toContain("Chimney");
    expect(await mailsTo(gone)).not.toContain("Chimney");
  });

  it("a tradesperson who is removed from the staff list loses their approval for the building, and gets no more orders", async () => {
    const pete = await newWorker("Pete", "provider");
    const request = { userId: pete.id, title: "Gate", description: "It sticks." };
    const { providerId } = await post(`${building}/quotes`, request);
    await callOk(manager, "DELETE", `${building}/staff/${pete.id}`);
    expect((await read(`/providers/${providerId}`, admin)).admittedIds).toEqual([]);
    const rejected = await rest.as(manager).post(`${building}/quotes`, request);
    expect(rejected.body.code).toBe("PROVIDER_NOT_ADMITTED");
  });
});

it("a tradesperson can find and message only staff, and reads only posts addressed to tradespeople", async () => {
  const [pat, olga] = [
    await newWorker("Pat", "provider"),
    await rest.newPerson(admin, "Olga"),
  ];
  await rest.moveIn(olga, manager, unitId);
  await post("/posts", { title: "Away", body: "Until January." }, olga);
  const audience = { type: "role", roles: ["provider"] };
  await post("/posts", {
    buildingId,
    kind: "announcement",
    audience,
    title: "Park in the yard",
    body: "Please.",
  });
  expect((await read("/posts", pat)).items).toMatchObject([
    { title: "Park in the yard" },
  ]);
  expect(JSON.stringify(await read("/members", pat))).not.toContain("Olga");
  const write = async ({ id }: Person) =>
    (await rest.as(pat).post("/conversations", { participantIds: [id] })).status;
  expect([await write(manager), await write(olga)]).toEqual([201, 422]);
  expect(await fetchStatus(pat, `${building}/documents`)).toBe(404);
});

it("a dismissed caretaker loses access to a ticket that they recorded for a caller", async () => {
  const carl = await newStaff(rest, admin, "Carl", buildingId);
  const caller = { name: "Mrs Caller", phone: "030 1234" };
  const { id } = await post(
    "/tickets",
    { unitId, category: "other", title: "Door", description: "Stuck.", caller },
    carl,
  );
  await callOk(manager, "DELETE", `${building}/staff/${carl.id}`);
  await rest.renew(carl);
  expect(await fetchStatus(carl, `/tickets/${id}`)).toBe(404);
  expect((await read("/tickets", carl)).items).toEqual([]);
  expect(
    (await broker.call("tickets.exportPerson", { userId: carl.id })).tickets,
  ).toEqual([]);
});
