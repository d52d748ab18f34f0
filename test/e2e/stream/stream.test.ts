/**
 * Tests the event stream, GET /stream: who receives which events, and that none is lost or duplicated when connections
 * or nodes fail.
 */
import { afterEach, describe, expect, it } from "@jest/globals";
import type { BrokerOptions } from "moleculer";
import { EventStreamClient } from "#harness/listener";
import { createCommunityFixture } from "#harness/neighbours";
import { startNode } from "#harness/node-process";
import { createProductWorld, type Person } from "#harness/product";
import { waitFor } from "#harness/waits";
import { createTransporter } from "#shared/node/transporter";
import { formatPosition } from "../../../services/stream/repository.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const stops: (() => void)[] = [];

const { world, all, rest } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  defer(() => {
    for (const stop of stops) stop();
  });
  // The transporter lets a second node call the services of this one.
  const transporter = createTransporter(world.env);
  const all = await createCommunityFixture(world, {
    broker: { transporter } as BrokerOptions,
  });
  const { rest } = all;
  return { world, all, rest };
});

describe("event stream", () => {
  const open: EventStreamClient[] = [];

  const listen = async (
    person: Person,
    options: Parameters<typeof EventStreamClient.open>[2] = {},
    at = rest,
  ) => {
    const listener = await EventStreamClient.open(at, person.token, options);
    open.push(listener);
    return listener;
  };
  const report = async (person: Person, title = "A tap"): Promise<string> => {
    const unitId = person === all.bob ? all.nextUnitId : all.unitId;
    const ticket = { unitId, category: "other", title, description: "It drips." };
    return (await rest.ok(201, rest.as(person).post("/tickets", ticket))).body.id;
  };

  afterEach(() => {
    for (const listener of open.splice(0)) listener.close();
  });

  it("a new ticket's event, without the ticket's text, reaches its reporter, staff and administrators, but not neighbours", async () => {
    const [ann, bob, sam, admin] = await Promise.all(
      [all.ann, all.bob, all.staff, all.admin].map((one) => listen(one)),
    );
    const id = await report(all.ann, "A very private tap");
    const isAboutTicket = ({ data }: { data: { subject?: { id: string } } }) =>
      data.subject?.id === id;
    const [receivedEvent] = await Promise.all(
      [ann, sam, admin].map((one) => one?.hears(isAboutTicket, "the ticket")),
    );
    expect(receivedEvent).toMatchObject({
      event: "ticket.created",
      data: {
        topic: "tickets",
        subject: { type: "ticket", id },
        buildingId: all.buildingId,
        version: 1,
      },
    });
    expect(JSON.stringify(ann?.heard)).not.toContain("private");
    // Events arrive in order, so a leaked one would reach Bob before his own.
    const own = await report(all.bob);
    await bob?.hears(({ data }) => data.subject?.id === own);
    expect(bob?.events).not.toContainEqual(["ticket.created", id]);
  });

  it("a message's event reaches the participants but not managers, and streams can filter by topic", async () => {
    const bob = await listen(all.bob);
    const [manager, onlyTickets] = [
      await listen(all.manager),
      await listen(all.bob, { query: "?topics=tickets" }),
    ];
    const talk = { buildingId: all.buildingId, participantIds: [all.bob.id] };
    const { id: conversation } = (
      await rest.ok(201, rest.as(all.ann).post("/conversations", talk))
    ).body;
    const message = await rest.ok(
      201,
      rest.as(all.ann).post(`/conversations/${conversation}/messages`, { body: "Hi" }),
    );
    const receivedEvent = await bob.hears(({ event }) => event === "message.sent");
    expect(receivedEvent.data).toMatchObject({
      subject: { id: message.body.id },
      parent: { id: conversation },
    });
    // The message also creates an in-app notification.
    await bob.hears(({ event }) => event === "notification.sent");
    const count = async (person: Person) =>
      (await rest.ok(200, rest.as(person).get("/unread"))).body;
    expect(await count(all.bob)).toMatchObject({
      messages: 1,
      conversations: 1,
      notifications: expect.any(Number),
    });
    expect(await count(all.ann)).toMatchObject({ messages: 0, conversations: 0 });
    const ticket = await report(all.bob);
    for (const one of [manager, onlyTickets]) {
      await one.hears(({ data }) => data.subject?.id === ticket);
      expect(one.events.map(([event]) => event)).not.toContain("message.sent");
    }
  });

  it("a client resumes on another gateway after the first is killed, without missed or duplicate events", async () => {
    const gateway = await startNode(world, {
      SERVICES: "gateway",
      NODE_ID: `${world.env.DB_PREFIX}-second`,
    });
    stops.push(() => gateway.child.kill("SIGKILL"));
    await gateway.ready();
    const first = await listen(all.ann, { query: "?topics=tickets" }, gateway.rest);
    const before = [await report(all.ann), await report(all.ann)];
    await first.hears(({ data }) => data.subject?.id === before[1]);
    gateway.child.kill("SIGKILL");
    await first.ends();
    const meanwhile = [
      await report(all.ann),
      await report(all.ann),
      await report(all.ann),
    ];
    const second = await listen(all.ann, {
      query: "?topics=tickets",
      lastId: first.lastId,
    });
    const after = await report(all.ann);
    await second.hears(({ data }) => data.subject?.id === after);
    const created = [first, second].map(({ events }) =>
      events.filter(([event]) => event === "ticket.created"),
    );
    expect(created.map((events) => events.map(([, id]) => id))).toEqual([
      before,
      [...meanwhile, after],
    ]);
  });

  it("an unknown or expired Last-Event-ID produces a `gap` event, and a malformed one gets 422", async () => {
    const listener = await listen(all.ann, { lastId: "999999999999999" });
    const gap = await listener.hears(({ event }) => event === "gap");
    expect(Number(gap.id)).toBeLessThan(999_999_999_999_999);
    const id = await report(all.ann);
    await listener.hears(({ data }) => data.subject?.id === id);
    // Deletes the entry after the gap's position, as MongoDB does when the entry expires.
    const db = world.client.db(`${world.env.DB_PREFIX}_stream`);
    await db.collection("entries").deleteOne({ _id: formatPosition(Number(gap.id) + 1) });
    const lateListener = await listen(all.ann, { lastId: gap.id });
    const laterGap = await lateListener.hears(({ event }) => event === "gap");
    expect(Number(laterGap.id)).toBeGreaterThan(Number(gap.id));
    const refused = await rest
      .as(all.ann)
      .get("/stream", { "last-event-id": "ticket-5" });
    expect([refused.status, refused.body.code]).toEqual([422, "INVALID_INPUT"]);
  });

  it("resuming from another user's event id reveals no events that the caller may not see", async () => {
    const ann = await listen(all.ann);
    const id = await report(all.ann);
    await ann.hears(({ data }) => data.subject?.id === id);
    const bob = await listen(all.bob, { lastId: String(Number(ann.lastId) - 5) });
    const own = await report(all.bob);
    await bob.hears(({ data }) => data.subject?.id === own);
    expect(bob.events).not.toContainEqual(["ticket.created", id]);
  });

  it("revoking a role or logging out ends the user's stream immediately", async () => {
    const worker = await rest.newPerson(all.admin, "Wim");
    const role = { role: "staff", buildingId: all.buildingId };
    await rest.ok(200, rest.as(all.admin).post(`/users/${worker.id}/roles`, role));
    const dismissals = [
      () =>
        rest
          .as(all.admin)
          .delete(`/users/${worker.id}/roles/staff?buildingId=${all.buildingId}`),
      () => rest.as(worker).post("/auth/logout"),
    ];
    for (const dismiss of dismissals) {
      await rest.renew(worker);
      const listener = await listen(worker);
      await rest.ok(204, dismiss());
      const since = performance.now();
      const end = await listener.hears(({ event }) => event === "end");
      expect(end.data).toEqual({ reason: "signed_out" });
      await listener.ends();
      // Under 15 s shows that the periodic check didn't end the stream, because that check first runs after at least 30
      // s.
      expect(performance.now() - since).toBeLessThan(15_000);
    }
  });

  it("a user who has moved out gets no more message events, not even earlier ones when resuming", async () => {
    const cleo = await all.moveIn("Cleo");
    const ticket = await report(cleo);
    const [first, bob] = [await listen(cleo), await listen(all.bob)];
    const talk = { buildingId: all.buildingId, participantIds: [cleo.id, all.bob.id] };
    const { id } = (await rest.ok(201, rest.as(all.ann).post("/conversations", talk)))
      .body;
    const say = async (body: string): Promise<string> =>
      (
        await rest.ok(
          201,
          rest.as(all.ann).post(`/conversations/${id}/messages`, { body }),
        )
      ).body.id;
    await say("Hello.");
    const message = await first.hears(({ event }) => event === "message.sent");
    const later = await first.hears(
      ({ event, id: place }) => event === "notification.sent" && place > message.id,
    );
    await rest.moveOut(cleo);
    const isOut = async () =>
      (await rest.as(cleo).get(`/conversations/${id}`)).status === 404 &&
      (await rest.as(cleo).get("/users/me")).body.memberships.length === 0;
    await waitFor(isOut, { message: "the end of her membership" });
    // Cleo's open stream must skip new messages, but still deliver events about her own ticket.
    const unheard = await say("She is gone.");
    await bob.hears(({ data }) => data.subject?.id === unheard);
    const { body: changed } = await rest.ok(
      200,
      rest.as(all.manager).patch(`/tickets/${ticket}`, { priority: "high" }),
    );
    await first.hears(
      ({ data }) => data.subject?.id === ticket && data.version === changed.version,
    );
    expect(first.events).not.toContainEqual(["message.sent", unheard]);
    const second = await listen(cleo, { lastId: String(Number(message.id) - 1) });
    await second.hears(({ id: place }) => place === later.id);
    expect(second.events.filter(([event]) => event === "message.sent")).toEqual([]);
  });

  it("updatedSince returns the changed tickets in the order of their changes", async () => {
    const [first, second] = [
      await report(all.bob, "First"),
      await report(all.bob, "Second"),
    ];
    const ticket = async (id: string) =>
      (await rest.ok(200, rest.as(all.bob).get(`/tickets/${id}`))).body;
    const { updatedAt } = await ticket(second);
    await rest.ok(
      200,
      rest.as(all.bob).patch(`/tickets/${first}`, { title: "First, changed" }),
    );
    const { items } = (
      await rest.ok(200, rest.as(all.bob).get(`/tickets?updatedSince=${updatedAt}`))
    ).body;
    expect(items.map(({ id }: { id: string }) => id)).toEqual([second, first]);
  });

  it("a user can open ten streams, and an eleventh gets 429 until one is closed", async () => {
    const person = await rest.newPerson(all.admin, "Tab");
    const tabs = await Promise.all(Array.from({ length: 10 }, () => listen(person)));
    const refused = await rest.as(person).get("/stream");
    expect([refused.status, refused.body.code]).toEqual([429, "TOO_MANY_STREAMS"]);
    tabs[0]?.close();
    await tabs[0]?.ends();
    await listen(person);
  });
});
