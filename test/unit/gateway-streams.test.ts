/** The hub of open streams, with a log of entries in place of the stream service. */
import { describe, expect, it } from "@jest/globals";
import { UnauthenticatedError } from "#backbone/basics";
import { getAudienceAccess, isInAudience } from "#shared/access/audience";
import type { Actor } from "#shared/actor";
import { waitFor } from "../../proof/world/waits.ts";
import { StreamHub } from "../../services/gateway/streams/hub.ts";
import { type StreamedEventName, toEntry } from "../../services/stream/model.ts";
import { FakeLine } from "../support/fake-line.ts";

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
  const made = toEntry({ eventType, payload, timestamp: at } as never);
  if (!made) throw new Error(`${eventType} makes no entry.`);
  return made;
};
const ticket = (reporterId: string, buildingId = "lime") =>
  entry("ticket.created", { ticketId: "t", buildingId, reporterId, version: 1 });
const place = (n: number): string => String(n).padStart(15, "0");

function house() {
  const log: ReturnType<typeof entry>[] = [];
  const actors = new Map<string, Actor>();
  const checked: string[] = [];
  const items = (after: string | undefined) =>
    log.flatMap((one, index) =>
      place(index + 1) > (after ?? place(log.length))
        ? [{ ...one, position: place(index + 1) }]
        : [],
    );
  const hub = new StreamHub({
    since: async ({ after }) => ({
      items: items(after),
      position: place(log.length),
      isMore: false,
    }),
    missed: async ({ after }, actor) => {
      const heard = items(after).filter((one) =>
        isInAudience(getAudienceAccess(actor), one),
      );
      return {
        items: heard.flatMap(({ position, event }) =>
          event ? [{ position, event }] : [],
        ),
        position: place(log.length),
        isGap: false,
      };
    },
    authenticate: async (token) => {
      checked.push(token);
      const actor = actors.get(token);
      if (!actor) throw new UnauthenticatedError("Gone.");
      return actor;
    },
    logger: { debug() {}, info() {}, warn() {}, error() {} },
  });
  const open = async (actor: Actor, after?: string) => {
    actors.set(actor.userId, actor);
    const line = new FakeLine();
    const from = await hub.admit(actor.userId);
    const options = {
      actor,
      token: actor.userId,
      expiresAt: Number.POSITIVE_INFINITY,
      topics: undefined,
    };
    hub.open({ line, ...options }, after, from);
    return line;
  };
  const add = (...entries: ReturnType<typeof entry>[]) => {
    log.push(...entries);
    hub.wake();
  };
  return { hub, open, add, actors, checked };
}

const has = (res: FakeLine, ids: number[]) =>
  waitFor(async () => JSON.stringify(res.ids) === JSON.stringify(ids), {
    message: `${ids} in ${res.ids}`,
  });

describe("open streams", () => {
  it("tell each event once to whoever may hear it, also to those who come while it is read", async () => {
    const { hub, open, add } = house();
    add(ticket("ann"));
    const [ann, sam] = [
      await open(person("ann"), place(0)),
      await open(person("sam", staffOf("lime"))),
    ];
    const oak = await open(person("olga", staffOf("oak")));
    add(ticket("ann"), ticket("bob"));
    const late = await open(person("lea", staffOf("lime")), place(0));
    add(ticket("ann", "oak"));
    await has(ann, [1, 2, 4]);
    await has(sam, [2, 3]);
    await has(oak, [4]);
    await has(late, [1, 2, 3]);
    hub.stop();
  });

  it("hold nothing for a slow reader: they read it again when there is room", async () => {
    const { hub, open, add } = house();
    const slow = await open(person("ann"));
    slow.isFull = true;
    add(ticket("ann"));
    await has(slow, [1]);
    const quick = await open(person("ann"));
    add(ticket("ann"), ticket("ann"));
    await has(quick, [2, 3]);
    expect(slow.ids).toEqual([1]);
    slow.isFull = false;
    slow.emit("drain");
    await has(slow, [1, 2, 3]);
    add(ticket("ann"));
    await has(slow, [1, 2, 3, 4]);
    hub.stop();
  });

  it("follow a change of rights that only the events tell of, and end where there are none left", async () => {
    const { hub, open, add, actors, checked } = house();
    const sam = await open(person("sam", staffOf("lime")));
    actors.set("sam", person("sam"));
    add(entry("user.role_changed", { userId: "sam" }));
    await waitFor(async () => checked.includes("sam"), {
      message: "a look at the rights",
    });
    add(ticket("ann"), ticket("sam"));
    await has(sam, [3]);
    actors.delete("sam");
    add(entry("user.deleted", { userId: "sam" }));
    await waitFor(async () => sam.writableEnded, { message: "the end" });
    expect(sam.text).toContain('data: {"reason":"signed_out"}');
    hub.stop();
  });

  it("tell who has moved out no more of the house, also if iam learns of it a moment later", async () => {
    const { hub, open, add, actors, checked } = house();
    const home = { buildingId: "lime", unitId: "a1", relation: "tenant" };
    const ann = await open(person("ann", { memberships: [home] }));
    const message = entry("message.sent", {
      messageId: "m",
      conversationId: "c",
      buildingId: "lime",
      senderId: "bob",
      recipientIds: ["ann"],
    });
    const told = () => ann.text.split("event: message.sent").length - 1;
    add(message);
    await waitFor(() => told() === 1, { message: "the message" });
    add(entry("resident.unverified", { userId: "ann" }));
    await waitFor(() => checked.length === 1, { message: "a look at the rights" });
    actors.set("ann", person("ann"));
    await waitFor(() => checked.length === 2, { message: "a second look" });
    add(message, ticket("ann"));
    await has(ann, [4]);
    expect(told()).toBe(1);
    hub.stop();
  });

  it("send their clients away when the gateway stops, and take no new ones", async () => {
    const { hub, open } = house();
    const ann = await open(person("ann"));
    hub.stop();
    expect(ann.text).toMatch(/retry: \d+\nevent: end\ndata: \{"reason":"restart"\}\n\n$/);
    expect(hub.size).toBe(0);
    await expect(open(person("bob"))).rejects.toMatchObject({ code: "UNAVAILABLE" });
  });
});

describe("an entry of the stream", () => {
  it("names ids only, whatever the event says", () => {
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
    const made = entry("message.sent", message);
    expect(JSON.stringify(made)).not.toContain("secret");
    expect(made).toMatchObject({ audience: ["user:s", "user:r"], within: "b" });
  });

  it("of a message that leaves the house is none", () => {
    const sent = { notificationId: "n", userId: "u", channel: "email" };
    expect(
      toEntry({ eventType: "notification.sent", payload: sent, timestamp: at } as never),
    ).toBeNull();
  });
});
