/** Tests what people get of a building's tickets after they have moved out or left the staff, or after its retirement. */
import { expect, it } from "@jest/globals";
import { DAY_MS, later } from "#backbone/basics";
import { PNG } from "#harness/product";
import { scheduleRecordingCheck } from "../../../services/tickets/migrations/recordings.ts";
import { scheduleRetiredBuildings } from "../../../services/tickets/migrations/retired-buildings.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { openHouse } from "../../support/ticket-histories/house.ts";

const house = await setUp(openHouse);
const { admin, call, cast, get, list, places, post, rest } = house;
const { backbone } = house.broker;
const stored = backbone.database("tickets");
const tomorrow = () => later(house.clock(), DAY_MS).toISOString();

async function report(who, place: string, more = {}) {
  const ticket = {
    unitId: places[place].id,
    category: "other",
    title: "Damp wall",
    description: "It is wet.",
    ...more,
  };
  const { id } = await post(who, "/tickets", ticket);
  return { id, path: `/tickets/${id}` };
}
async function begin() {
  await house.resetPeople();
  await house.takeNotices();
}
async function moveOut(who) {
  await house.moveOut(who);
  await rest.settled();
}
async function dismiss(who) {
  await call(cast.max, "DELETE", `/buildings/${house.id}/staff/${who.id}`);
  who.role = undefined;
  await rest.settled();
}
/** Returns all that a person can read of a ticket, and all that was sent to them. */
async function readAll(who, { path }): Promise<string> {
  await rest.settled();
  const paths = ["", "/comments", "/history", "/attachments"].map((part) => path + part);
  const read = [await house.broker.call("tickets.exportPerson", { userId: who.id })];
  for (const each of [...paths, "/tickets?covers=tiny", "/start", "/notifications"])
    read.push(await get(who, each));
  return JSON.stringify([
    read,
    await list(admin, `/ops/deliveries?to=${encodeURIComponent(who.email)}`),
  ]);
}
const listNotices = async (who) => {
  await rest.settled();
  return list(who, "/notifications");
};
const canOpen = (who, { path }) =>
  get(who, path).then(
    () => true,
    () => false,
  );

it("a former tenant keeps the earlier conversation and the status, and gets only what staff address to him", async () => {
  await begin();
  const { ann, nia, cat } = cast;
  const [ticket, duplicate] = [await report(ann, "A"), await report(nia, "B")];
  const say = (who, body, more = {}) =>
    post(who, `${ticket.path}/comments`, { body, ...more });
  const sendPhoto = (query) =>
    call(cat, "POST", `${ticket.path}/attachments?${query}`, PNG, {
      "content-type": "image/png",
    });
  await post(cat, `${ticket.path}/merge`, { duplicateIds: [duplicate.id] });
  await say(cat, "A washer is ordered.");
  await moveOut(ann);
  await say(cat, "The key is under the doormat.");
  await sendPhoto("name=doormat.png&notify=true");
  expect((await list(ann, "/tickets?covers=tiny"))[0].coverUrl).toBeNull();
  await sendPhoto("name=meter.png&toFormerReporter=true");
  await say(ann, "What about my deposit?");
  await expect(say(cat, "The doormat is red.")).rejects.toThrow("READERS_UNCLEAR");
  await say(cat, "A note on the doormat.", { visibility: "internal" });
  await say(cat, "The doormat is blue.", { toFormerReporter: false });
  await say(cat, "You get it back.", { toFormerReporter: true });
  await post(cat, `${ticket.path}/transitions`, {
    to: "resolved",
    resolution: "Key back under the doormat.",
    reason: "See the doormat.",
    skipStart: true,
  });
  expect(await readAll(ann, ticket)).toMatch(/Ticket \d+ is resolved/);
  expect(await get(ann, ticket.path)).toMatchObject({
    status: "resolved",
    resolution: null,
  });
  await post(ann, `${ticket.path}/transitions`, { to: "open", reason: "Still wet." });

  const text = await readAll(ann, ticket);
  expect(text).not.toContain("doormat");
  for (const kept of ["washer", "deposit", "get it back", "meter.png", "Still wet"])
    expect(text).toContain(kept);
  expect(
    JSON.stringify(await house.broker.call("tickets.thread", { id: ticket.id })),
  ).not.toContain("doormat");
  expect(await list(nia, `${duplicate.path}/comments`)).toHaveLength(4);

  await house.resetPeople();
  await say(cat, "Welcome back.");
  const afterReturn = await readAll(ann, ticket);
  expect(afterReturn).not.toContain("doormat");
  for (const kept of ["washer", "get it back", "Welcome back"])
    expect(afterReturn).toContain(kept);
});

it("a corrected last day and a restored flat show what was kept from a tenant since, also in a finished ticket, but not in an earlier absence", async () => {
  await begin();
  const { nia, cat } = cast;
  const ticket = await report(nia, "B");
  async function sayWhileAway(body) {
    await rest.settled();
    await post(cat, `${ticket.path}/comments`, { body });
    expect(await readAll(nia, ticket)).not.toContain(body);
  }
  await house.moveOut(nia);
  await sayWhileAway("The key is in the geranium.");
  await house.resetPeople();
  await house.moveOut(nia);
  await sayWhileAway("We come on Monday.");
  await call(admin, "PATCH", `/residencies/${nia.residencyId}`, { to: null });
  expect(await readAll(nia, ticket)).toContain("on Monday");
  const unit = `/units/${places.B.id}`;
  const { affected } = await get(admin, `${unit}/retirement-preview`);
  await post(admin, `${unit}/retire`, { affected });
  await sayWhileAway("We come on Friday.");
  await post(cat, `${ticket.path}/transitions`, {
    to: "cancelled",
    reason: "It has dried.",
  });
  await house.restore("B");
  const text = await readAll(nia, ticket);
  for (const shown of ["on Friday", "It has dried"]) expect(text).toContain(shown);
  expect(text).not.toContain("geranium");
});

it("staff change the text of a former tenant's ticket only if they say that he may read it", async () => {
  await begin();
  const { ann, cat } = cast;
  const ticket = await report(ann, "A");
  const edit = (who, body) => call(who, "PATCH", ticket.path, body);
  await edit(cat, { title: "Kitchen tap" });
  await moveOut(ann);
  await expect(edit(cat, { description: "Key in the flowerpot." })).rejects.toThrow(
    "READERS_UNCLEAR",
  );
  await edit(cat, { title: "Kitchen tap", priority: "low" });
  await edit(cat, { title: "Kitchen sink", toFormerReporter: true });
  expect(await readAll(ann, ticket)).not.toContain("flowerpot");
  expect((await get(ann, ticket.path)).title).toBe("Kitchen sink");
});

it("staff are asked about a duplicate's former tenant who has written, and can answer him on the main ticket", async () => {
  await begin();
  const { ann, nia, cat } = cast;
  const [main, duplicate] = [await report(nia, "B"), await report(ann, "A")];
  await post(cat, `${main.path}/merge`, { duplicateIds: [duplicate.id] });
  await moveOut(ann);
  await post(ann, `${duplicate.path}/comments`, { body: "Any news?" });
  expect((await get(cat, main.path)).duplicates).toMatchObject([
    { reporterLeft: true, hasWrittenSinceLeaving: true },
  ]);
  await expect(post(cat, `${main.path}/comments`, { body: "Soon." })).rejects.toThrow(
    "READERS_UNCLEAR",
  );
  await post(cat, `${main.path}/comments`, { body: "Soon.", toFormerReporter: true });
  expect((await list(ann, `${duplicate.path}/comments`))[0].body).toBe("Soon.");
});

it("a flat's present and next residents are told of a visit for a former tenant's ticket, without its text", async () => {
  await begin();
  const { ann, abe, neo, cat } = cast;
  const ticket = await report(ann, "A");
  const listVisits = async (who) =>
    (await listNotices(who)).filter(({ template }) => template.startsWith("visit"));
  await call(cat, "PATCH", ticket.path, { visitAt: tomorrow() });
  expect(await listVisits(abe)).toEqual([]);
  await moveOut(ann);
  await call(cat, "PATCH", ticket.path, { visitAt: tomorrow() });
  await house.moveIn(neo, "A");
  expect(await listVisits(abe)).toMatchObject([
    { title: "New time for the visit to your flat", subject: null },
  ]);
  expect(await listVisits(neo)).toMatchObject([
    { title: "Visit to your flat", subject: null },
  ]);
  expect(await listVisits(ann)).toHaveLength(1);
  for (const { email } of [abe, neo])
    expect(
      JSON.stringify(
        await list(admin, `/ops/deliveries?to=${encodeURIComponent(email)}`),
      ),
    ).not.toContain("Damp");
});

it.each(["this release", "1.9.0"])(
  "a removed caretaker keeps only the tickets about her own flat and common areas that she recorded under %s",
  async (release) => {
    await begin();
    const { cat, cal, nia, max } = cast;
    await house.moveIn(cat, "C");
    await rest.renew(cat);
    const title = `Mould${release.length}`;
    const tickets = [
      [cat, await report(cat, "C", { title }), true],
      [cat, await report(cat, "L", { title }), true],
      [cat, await report(cat, "A", { title }), false],
      [cal, await report(cal, "L", { title }), false],
      [nia, await report(cal, "B", { title, reporterId: nia.id }), true],
      [nia, await report(nia, "B", { title }), true],
    ];
    await call(max, "PATCH", tickets[5][1].path, { unitId: places.A.id });
    if (release === "1.9.0") {
      await stored
        .collection("tickets")
        .updateMany({}, { $unset: { isForBuilding: "" } });
      await migrate(backbone, "tickets", scheduleRecordingCheck);
    }
    await dismiss(cat);
    await dismiss(cal);
    for (const [who, ticket, isKept] of tickets) {
      expect(await canOpen(who, ticket)).toBe(isKept);
      for (const path of ["/tickets", `/search?q=${title}&type=ticket`])
        expect((await list(who, path)).some(({ id }) => id === ticket.id)).toBe(isKept);
    }
    await post(max, `${tickets[2][1].path}/comments`, {
      body: "The key is under the doormat.",
    });
    expect(
      JSON.stringify([
        await listNotices(cat),
        await list(admin, `/ops/deliveries?to=${encodeURIComponent(cat.email)}`),
      ]),
    ).not.toContain("doormat");
    await moveOut(cat);
  },
);

it("all managers are told of a visit whose caretaker has left, including the one who removed her", async () => {
  await begin();
  const { nia, cat, max, mia } = cast;
  const [visited, other] = [await report(nia, "B"), await report(nia, "B")];
  await post(max, "/tickets/assign", { ids: [visited.id, other.id], assigneeId: cat.id });
  await call(cat, "PATCH", visited.path, { visitAt: tomorrow() });
  await dismiss(cat);
  const readNotices = async (who) =>
    (await listNotices(who)).filter(({ template }) => template === "ticket_unassigned");
  expect(await readNotices(max)).toMatchObject([
    { subject: { id: visited.id }, body: expect.stringContaining("is still promised") },
  ]);
  expect(await readNotices(mia)).toHaveLength(2);
});

it("a retired building's tickets leave the start page and the desk until it is restored, and managers still read them", async () => {
  await begin();
  const { nia, max } = cast;
  const ticket = await report(nia, "B", { description: "It smells strongly of gas." });
  const path = `/buildings/${house.id}`;
  async function expectAtWork(isAtWork: boolean) {
    await rest.settled();
    for (const who of [max, admin])
      for (const view of ["/start", "/tickets"])
        expect(JSON.stringify(await get(who, view)).includes(ticket.id)).toBe(isAtWork);
    expect((await get(max, "/tickets/totals")).total > 0).toBe(isAtWork);
    expect(JSON.stringify(await get(nia, "/start")).includes(ticket.id)).toBe(isAtWork);
    expect((await list(max, `/tickets?buildingId=${house.id}`))[0].id).toBe(ticket.id);
    expect([await canOpen(max, ticket), await canOpen(nia, ticket)]).toEqual([
      true,
      true,
    ]);
  }
  await expectAtWork(true);
  const { affected } = await get(admin, `${path}/retirement-preview`);
  await post(admin, `${path}/retire`, { affected });
  await expectAtWork(false);

  // An earlier release has retired the building, and has not told the tickets service.
  await stored.collection("retiredBuildings").deleteMany({});
  await migrate(backbone, "tickets", scheduleRetiredBuildings);
  await expectAtWork(false);

  await house.takeNotices();
  await house.clock.advance(5 * DAY_MS);
  expect((await house.takeNotices()).map(({ template }) => template)).not.toContain(
    "ticket_overdue",
  );
  await post(admin, `${path}/restore`);
  await expectAtWork(true);
});
