/** Tests the gateway's hub of server-sent event streams, with an in-memory log in place of the stream service. */
import { describe, expect, it } from "@jest/globals";
import { UnauthenticatedError } from "#backbone/basics";
import { waitFor } from "#harness/waits";
import { getAudienceAccess, isInAudience } from "#shared/access/audience";
import type { Actor } from "#shared/actor";
import { StreamHub } from "../../../services/gateway/streams/hub.ts";
import { type StreamedEventName, toEntry } from "../../../services/stream/model.ts";
import { FakeLine } from "../../support/fake-line.ts";

const person = (userId: string, more: Partial<Actor> = {}): Actor => ({
  userId,
  sessionId: "s",
  roles: [],
  memberships: [],
  ...more,
});
const staffOf = (buildingId: string): Partial<Actor> => ({
  roles: [{ role: "staff", buildingId }],
});
const at = new Date("2026-01-31T09:30:00Z");
const entry = (eventType: StreamedEventName, payload: object) => {
  const streamEntry = toEntry({ eventType, payload, timestamp: at } as never);
  if (!streamEntry) throw new Error(`${eventType} makes no entry.`);
  return streamEntry;
};
const ticket = (reporterId: string, buildingId = "lime") =>
  entry("ticket.created", { ticketId: "t", buildingId, reporterId, version: 1 });
const toPosition = (n: number): string => String(n).padStart(15, "0");

function createHub() {
  const log: ReturnType<typeof entry>[] = [];
  const actors = new Map<string, Actor>();
  const checkedTokens: string[] = [];
  const items = (after: string | undefined) =>
    log.flatMap((logEntry, index) =>
      toPosition(index + 1) > (after ?? toPosition(log.length))
        ? [{ ...logEntry, position: toPosition(index + 1) }]
        : [],
    );
  const hub = new StreamHub({
    readSince: async ({ after }) => ({
      items: items(after),
      position: toPosition(log.length),
      isMore: false,
    }),
    readMissed: async ({ after }, actor) => {
      const visibleEntries = items(after).filter((logEntry) =>
        isInAudience(getAudienceAccess(actor), logEntry),
      );
      return {
        items: visibleEntries.flatMap(({ position, event }) =>
          event ? [{ position, event }] : [],
        ),
        position: toPosition(log.length),
        isGap: false,
      };
    },
    authenticate: async (token) => {
      checkedTokens.push(token);
      const actor = actors.get(token);
      if (!actor) throw new UnauthenticatedError("Gone.");
      return actor;
    },
    logger: { debug() {}, info() {}, warn() {}, error() {} },
  });
  const open = async (actor: Actor, after?: string) => {
    actors.set(actor.userId, actor);
    const line = new FakeLine();
    const from = await hub.prepareOpen(actor.userId);
    const options = {
      actor,
      token: actor.userId,
      expiresAt: Number.POSITIVE_INFINITY,
      topics: undefined,
    };
    hub.open({ output: line, ...options }, after, from);
    return line;
  };
  const add = (...entries: ReturnType<typeof entry>[]) => {
    log.push(...entries);
    hub.wake();
  };
  return { hub, open, add, actors, checked: checkedTokens };
}

const waitForIds = (res: FakeLine, ids: number[]) =>
  waitFor(async () => JSON.stringify(res.ids) === JSON.stringify(ids), {
    message: `${ids} in ${res.ids}`,
  });

describe("StreamHub", () => {
  it("sends each event once to every permitted user, including users who resume from an earlier position", async () => {
    const { hub, open, add } = createHub();
    add(ticket("ann"));
    const [ann, sam] = [
      await open(person("ann"), toPosition(0)),
      await open(person("sam", staffOf("lime"))),
    ];
    const oak = await open(person("olga", staffOf("oak")));
    add(ticket("ann"), ticket("bob"));
    const late = await open(person("lea", staffOf("lime")), toPosition(0));
    add(ticket("ann", "oak"));
    await waitForIds(ann, [1, 2, 4]);
    await waitForIds(sam, [2, 3]);
    await waitForIds(oak, [4]);
    await waitForIds(late, [1, 2, 3]);
    hub.stop();
  });

  it("buffers nothing for a slow client, which catches up from the event log once its socket drains", async () => {
    const { hub, open, add } = createHub();
    const slowClient = await open(person("ann"));
    slowClient.isFull = true;
    add(ticket("ann"));
    await waitForIds(slowClient, [1]);
    const fastClient = await open(person("ann"));
    add(ticket("ann"), ticket("ann"));
    await waitForIds(fastClient, [2, 3]);
    expect(slowClient.ids).toEqual([1]);
    slowClient.isFull = false;
    slowClient.emit("drain");
    await waitForIds(slowClient, [1, 2, 3]);
    add(ticket("ann"));
    await waitForIds(slowClient, [1, 2, 3, 4]);
    hub.stop();
  });

  it("applies a role change to an open stream, and ends the stream when the user is deleted", async () => {
    const { hub, open, add, actors, checked: checkedTokens } = createHub();
    const sam = await open(person("sam", staffOf("lime")));
    actors.set("sam", person("sam"));
    add(entry("user.role_changed", { userId: "sam" }));
    await waitFor(async () => checkedTokens.includes("sam"), {
      message: "a look at the rights",
    });
    add(ticket("ann"), ticket("sam"));
    await waitForIds(sam, [3]);
    actors.delete("sam");
    add(entry("user.deleted", { userId: "sam" }));
    await waitFor(async () => sam.writableEnded, { message: "the end" });
    expect(sam.text).toContain('data: {"reason":"signed_out"}');
    hub.stop();
  });

  it("stops sending a building's events to a user who moved out, even if the iam service lags behind", async () => {
    const { hub, open, add, actors, checked: checkedTokens } = createHub();
    const home = { buildingId: "lime", unitId: "a1", relation: "tenant" };
    const ann = await open(person("ann", { memberships: [home] }));
    const message = entry("message.sent", {
      messageId: "m",
      conversationId: "c",
      buildingId: "lime",
      senderId: "bob",
      recipientIds: ["ann"],
    });
    const countMessages = () => ann.text.split("event: message.sent").length - 1;
    add(message);
    await waitFor(() => countMessages() === 1, { message: "the message" });
    add(entry("resident.unverified", { userId: "ann" }));
    await waitFor(() => checkedTokens.length === 1, { message: "a look at the rights" });
    actors.set("ann", person("ann"));
    await waitFor(() => checkedTokens.length === 2, { message: "a second look" });
    add(message, ticket("ann"));
    await waitForIds(ann, [4]);
    expect(countMessages()).toBe(1);
    hub.stop();
  });

  it("tells clients to reconnect when the gateway stops, and rejects new streams", async () => {
    const { hub, open } = createHub();
    const ann = await open(person("ann"));
    hub.stop();
    expect(ann.text).toMatch(/retry: \d+\nevent: end\ndata: \{"reason":"restart"\}\n\n$/);
    expect(hub.size).toBe(0);
    await expect(open(person("bob"))).rejects.toMatchObject({ code: "UNAVAILABLE" });
  });
});

describe("stream entries", () => {
  it("an entry contains only ids, and none of the event's text", () => {
    const payload = {
      ticketId: "t",
      buildingId: "b",
      reporterId: "r",
      version: 1,
      title: "secret",
      description: "secret",
    };
    expect(JSON.stringify(entry("ticket.created", payload))).not.toContain("secret");
    const message = {
      messageId: "m",
      conversationId: "c",
      buildingId: "b",
      senderId: "s",
      recipientIds: ["r"],
      body: "secret",
    };
    const streamEntry = entry("message.sent", message);
    expect(JSON.stringify(streamEntry)).not.toContain("secret");
    expect(streamEntry).toMatchObject({ audience: ["user:s", "user:r"], within: "b" });
  });

  it("a notification sent by e-mail creates no stream entry", () => {
    const sent = { notificationId: "n", userId: "u", channel: "email" };
    expect(
      toEntry({ eventType: "notification.sent", payload: sent, timestamp: at } as never),
    ).toBeNull();
  });
});
