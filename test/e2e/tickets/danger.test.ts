/** Tests tickets that report a danger, such as a gas leak, through the REST API while the AI provider is down. */
import { describe, expect, it } from "@jest/globals";
import type { Body, Person } from "#harness/product";
import { ChatServer, fault } from "../../support/chat-server.ts";
import { newStaff, openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, buildingId, unitId, manager, carl, sue, ann } = await setUp(
  async (defer) => {
    const server = await ChatServer.start();
    defer(() => server.stop());
    server.behave = () => fault(400, "The model has been retired.");
    const env = { AI_BASE_URL: server.url, AI_API_KEY: "sk-test", AI_MODEL: "old" };
    const house = await openHouse(
      defer,
      {},
      { env, services: ["ai", "community", "tickets"] },
    );
    const { rest, admin, buildingId, unitId, manager } = house;
    const carl = await newStaff(rest, admin, "Carl", buildingId);
    const sue = await newStaff(rest, admin, "Sue", buildingId);
    const ann = await rest.newPerson(admin, "Ann");
    await rest.ok(200, rest.as(ann).patch("/users/me", { locale: "de" }));
    await rest.moveIn(ann, manager, unitId);
    await rest.renew(ann);
    return { ...house, carl, sue, ann };
  },
);

const GAS = "There is a strong smell of gas in my kitchen.";
const report = async (description: string, more: object = {}): Promise<Body> => {
  const sent = { unitId, category: "other", title: "Kitchen", description, ...more };
  return (await rest.ok(201, rest.as(ann).post("/tickets", sent))).body;
};
const get = async ({ id }: Body): Promise<Body> =>
  (await rest.ok(200, rest.as(manager).get(`/tickets/${id}`))).body;
const change = async (by: Person, { id }: Body, changes: object): Promise<Body> =>
  (await rest.ok(200, rest.as(by).patch(`/tickets/${id}`, changes))).body;
const comment = (by: Person, { id }: Body, body: string) =>
  rest.ok(201, rest.as(by).post(`/tickets/${id}/comments`, { body }));
async function findNotifications(
  person: Person,
  { id }: Body,
  template: string,
): Promise<Body[]> {
  await rest.settled();
  const { items } = (await rest.as(person).get("/notifications?limit=100")).body;
  return items.filter((one: Body) => one.subject?.id === id && one.template === template);
}
const countNotifications = (
  people: Person[],
  ticket: Body,
  template: string,
): Promise<number[]> =>
  Promise.all(
    people.map(async (one) => (await findNotifications(one, ticket, template)).length),
  );

it("moderation doesn't flag a German post that uses the word 'dick' (thick)", async () => {
  const body = "Die Wand ist sehr dick, da braucht man eine Schlagbohrmaschine.";
  const sent = { buildingId, title: "Bohrmaschine gesucht", body };
  const { id } = (await rest.ok(201, rest.as(ann).post("/posts", sent))).body;
  await rest.settled();
  const path = `/ai/results?subjectType=post&subjectId=${id}`;
  const { items } = (await rest.as(admin).get(path)).body;
  expect(items.flatMap(({ moderation }: Body) => moderation ?? [])).toMatchObject([
    { flagged: false },
  ]);
  expect((await rest.as(carl).get(`/posts/${id}`)).body.status).toBe("visible");
});

describe("tickets that report a danger", () => {
  it("the ticket is urgent immediately, and shows safety advice in each reader's language", async () => {
    const ticket = await report(GAS, { priority: "low" });
    expect(ticket).toMatchObject({
      priority: "urgent",
      version: 1,
      danger: { kind: "gas", advice: expect.stringContaining("Gashahn") },
    });
    expect((await get(ticket)).danger.advice).toContain("gas tap");
    const [advice] = await findNotifications(ann, ticket, "danger_advice");
    expect(advice.body).toContain(ticket.danger.advice);
    const high = await report("The tap drips.", { priority: "high" });
    expect(ticket.dueAt < high.dueAt).toBe(true);
  });

  it("all staff and the manager get an alert that names the building and unit", async () => {
    const ticket = await report(GAS);
    expect(
      await countNotifications([carl, sue, manager, ann], ticket, "danger_alert"),
    ).toEqual([1, 1, 1, 0]);
    const [alert] = await findNotifications(carl, ticket, "danger_alert");
    expect(alert.title).toBe(`Danger, urgent ticket ${ticket.number}: Kitchen`);
    expect(alert.body).toContain(`Gas: ${ticket.buildingName}, ${ticket.unitName}.`);
  });

  it("after a false alarm, only a report of a different danger raises the priority again", async () => {
    const ticket = await report(GAS);
    const falseAlarm = { message: "It was the drain.", priority: "low" };
    expect(
      (await rest.as(carl).post(`/tickets/${ticket.id}/false-alarm`, falseAlarm)).body,
    ).toMatchObject({
      priority: "low",
      danger: null,
    });
    await change(ann, ticket, { description: "Never mind." });
    await change(ann, ticket, { description: GAS });
    await comment(ann, ticket, GAS);
    expect((await get(ticket)).priority).toBe("low");
    await comment(ann, ticket, "Now the socket sparks.");
    expect(await get(ticket)).toMatchObject({
      priority: "urgent",
      danger: { kind: "electricity" },
    });
    expect(await findNotifications(sue, ticket, "danger_alert")).toHaveLength(2);
  });

  it("an edit that adds a danger makes the ticket urgent, and the history attributes this to the system", async () => {
    const ticket = await report("The tap drips.");
    const raised = await change(ann, ticket, { description: "The pipe has burst!" });
    expect(raised).toMatchObject({ priority: "urgent", danger: { kind: "water" } });
    expect(raised.dueAt < ticket.dueAt).toBe(true);
    expect((await get(ticket)).version).toBe(raised.version);
    const { items } = (await rest.as(ann).get(`/tickets/${ticket.id}/history`)).body;
    expect(items).toContainEqual(
      expect.objectContaining({
        actorName: "System",
        changes: [{ field: "priority", from: "normal", to: "urgent" }],
      }),
    );
    expect(await findNotifications(carl, ticket, "danger_alert")).toHaveLength(1);
  });

  it("a staff comment, or a staff edit that sets a priority, does not trigger a danger alert", async () => {
    const ticket = await report("I have a question about the gas bill.");
    await comment(carl, ticket, "Call us if you ever smell gas.");
    await change(carl, ticket, { title: "Sparks", priority: "high" });
    await change(ann, ticket, { description: "It is the bill of last year." });
    expect(await get(ticket)).toMatchObject({ priority: "high", danger: null });
    expect(await findNotifications(sue, ticket, "danger_alert")).toEqual([]);
  });

  it("the built-in rules triage the ticket when the AI provider rejects the request", async () => {
    const { id } = await report(GAS);
    await rest.settled();
    const path = `/ai/results?subjectType=ticket&subjectId=${id}`;
    expect((await rest.as(admin).get(path)).body.items).toContainEqual(
      expect.objectContaining({ task: "triage", provider: "local" }),
    );
  });
});

describe("alerts and teams", () => {
  it("all staff are notified of a new ticket if the building has no teams", async () => {
    const ticket = await report("The tap drips.");
    expect(
      await countNotifications([carl, sue, manager], ticket, "ticket_reported"),
    ).toEqual([1, 1, 1]);
  });

  it("staff outside the responsible team get no alert, unless all team members are absent", async () => {
    const team = {
      name: "Heat",
      categories: ["heating"],
      members: [{ userId: carl.id }],
    };
    const { id } = (
      await rest.ok(201, rest.as(manager).post(`/buildings/${buildingId}/teams`, team))
    ).body;
    const first = await report(GAS, { category: "heating" });
    expect(await countNotifications([carl, sue, manager], first, "danger_alert")).toEqual(
      [1, 0, 1],
    );
    expect(await findNotifications(sue, first, "ticket_reported")).toEqual([]);
    const members = [{ userId: carl.id, awayUntil: "2099-01-01T00:00:00.000Z" }];
    await rest.ok(200, rest.as(manager).patch(`/teams/${id}`, { members }));
    const second = await report(GAS, { category: "heating" });
    expect(await countNotifications([sue, manager], second, "danger_alert")).toEqual([
      1, 1,
    ]);
  });
});

it("a medical emergency triggers an alert, and its advice begins with calling the emergency number", async () => {
  const ticket = await report("Meine Mutter ist ohnmächtig geworden.");
  expect(ticket.danger).toMatchObject({
    kind: "medical",
    advice: expect.stringMatching(/^Rufen Sie zuerst den Notruf/),
  });
  expect(await countNotifications([manager], ticket, "danger_alert")).toEqual([1]);
  expect(await countNotifications([ann], ticket, "danger_advice")).toEqual([1]);
});
