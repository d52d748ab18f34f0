/** Tests the tickets service: reporting, reopening, merging, exports, and the detection of emergencies. */

import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { describe, expect, it } from "@jest/globals";
import { parse } from "csv-parse/sync";
import { DAY_MS, newId, UnavailableError } from "#backbone/basics";
import { PNG } from "#harness/product";
import { MAX_ROWS } from "../../../services/tickets/desk/page.ts";
import { attachmentCleaning } from "../../../services/tickets/migrations/clean-files.ts";
import { completeTickets } from "../../../services/tickets/migrations/complete-tickets.ts";
import { convertTickets } from "../../../services/tickets/migrations/convert-tickets.ts";
import { eraseCallersOfDeletedReporters } from "../../../services/tickets/migrations/erase-callers.ts";
import schema from "../../../services/tickets/tickets.service.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";
import {
  cleanStoredFiles,
  makeDirty,
  readStoredFile,
} from "../../support/services/stored-files.ts";

const [buildingId, unitId] = [newId(), newId()];
const membership = {
  verified: true,
  buildingId,
  relation: "owner",
  timeZone: "UTC",
  businessHours: { days: [1, 2, 3, 4, 5], from: "08:00", to: "17:00" },
};
const tickets = await setUpService(schema, {
  answers: {
    "residency.membership": membership,
    "residency.contactOf": { contact: null },
    "iam.displayNames": { names: [] },
    "iam.getActor": ({ userId }) => ({
      userId,
      sessionId: newId(),
      roles: [],
      memberships: [],
    }),
    "residency.placeNames": { names: [] },
  },
});
const ann = newResident(buildingId, unitId);
const report = (fields = {}, reporter = ann) =>
  tickets.as(reporter)("tickets.create", {
    unitId,
    category: "plumbing",
    title: "A tap",
    description: "It drips.",
    ...fields,
  });

it("a migration removes the hidden data from a stored attachment", async () => {
  const bea = newResident(buildingId, unitId);
  const { id } = await report({}, bea);
  const sha256 = hash("sha256", PNG);
  const photo = await tickets.as(bea)(
    "tickets.createAttachment",
    { id, name: "tap.png", sha256 },
    { stream: Readable.from([PNG]) },
  );
  await makeDirty(tickets, "attachments", photo.id);
  await cleanStoredFiles(tickets, "tickets", attachmentCleaning);
  expect(await readStoredFile(tickets, photo.id)).toEqual(PNG);
  expect((await tickets.as(bea)("tickets.listAttachments", { id })).items).toMatchObject([
    { bytes: PNG.length, sha256 },
  ]);
});

it("the failed job of an attachment that can't be cleaned names the path at which an administrator deletes it", async () => {
  const bea = newResident(buildingId, unitId);
  const { id } = await report({}, bea);
  const { id: attachmentId } = await tickets.as(bea)(
    "tickets.createAttachment",
    { id, name: "tap.png", sha256: hash("sha256", PNG) },
    { stream: Readable.from([PNG]) },
  );
  await makeDirty(tickets, "attachments", attachmentId, { content: PNG.subarray(0, 12) });
  await cleanStoredFiles(tickets, "tickets", attachmentCleaning);
  const asAdmin = tickets.as(newActor("admin"));
  const { items } = await asAdmin("tickets.failedJobs.list", { status: "open" });
  expect(items).toHaveLength(1);
  expect(items[0].error.message).toContain(`/tickets/${id}/attachments/${attachmentId}`);
  await asAdmin("tickets.deleteAttachment", { id, attachmentId });
  expect((await asAdmin("tickets.listAttachments", { id })).items).toEqual([]);
});

it("a resident's report creates an open ticket and publishes ticket.created", async () => {
  const { id: ticketId, status, number } = await report();
  expect(status).toBe("open");
  expect(await tickets.published("ticket.created", { ticketId })).toMatchObject([
    { number, buildingId, reporterId: ann.userId },
  ]);
});

it.each([
  ["reporter", "Since the repair it smells strongly of gas.", "urgent"],
  ["reporter", "It still drips.", "normal"],
  ["manager", "Since the repair it smells strongly of gas.", "normal"],
])(
  "when the %s reopens a ticket with “%s”, its priority is %s",
  async (who, reason, priority) => {
    const [{ id }, manager] = [await report(), newActor("manager", buildingId)];
    for (const step of [
      { to: "in_progress" },
      { to: "resolved", resolution: "A washer." },
    ])
      await tickets.as(manager)("tickets.transition", { id, ...step });
    const actor = who === "manager" ? manager : ann;
    expect(
      await tickets.as(actor)("tickets.transition", { id, to: "open", reason }),
    ).toMatchObject({ status: "open", priority });
    expect(
      await tickets.published("ticket.danger_reported", { ticketId: id }),
    ).toHaveLength(priority === "urgent" ? 1 : 0);
  },
);

it.each([
  ["It smells strongly of gas again.", true, 2],
  ["The tiles are still missing after the gas leak.", undefined, 1],
  ["The wall is still black from the fire.", false, 1],
])(
  "a gas ticket reopened with “%s” and isEmergency %s has raised %d alarms in total",
  async (reason, isEmergency, count) => {
    const { id } = await report({ description: "It smells strongly of gas." });
    const asManager = tickets.as(newActor("manager", buildingId));
    for (const step of [{ to: "in_progress" }, { to: "resolved", resolution: "Sealed." }])
      await asManager("tickets.transition", { id, ...step });
    await tickets.as(ann)("tickets.transition", { id, to: "open", reason, isEmergency });
    expect(
      await tickets.published("ticket.danger_reported", { ticketId: id }),
    ).toHaveLength(count);
  },
);

it.each([
  ["reporter", null],
  ["manager", "The key is under the mat."],
])(
  "when the %s reopens a main ticket, its duplicates show the reason %s",
  async (who, expectedReason) => {
    const [{ id }, duplicate] = [await report(), await report()];
    const asManager = tickets.as(newActor("manager", buildingId));
    await asManager("tickets.merge", { id, duplicateIds: [duplicate.id] });
    for (const step of [{ to: "in_progress" }, { to: "resolved", resolution: "Done." }])
      await asManager("tickets.transition", { id, ...step });
    const as = who === "manager" ? asManager : tickets.as(ann);
    await as("tickets.transition", {
      id,
      to: "open",
      reason: "The key is under the mat.",
    });
    expect(await asManager("tickets.get", { id: duplicate.id })).toMatchObject({
      status: "open",
      reason: expectedReason,
    });
  },
);

it("unassigns a ticket when its assignee loses the staff role", async () => {
  const [{ id: ticketId }, manager, userId] = [
    await report(),
    newActor("manager", buildingId),
    newId(),
  ];
  tickets.answers["iam.hasRole"] = { allowed: true };
  await tickets.as(manager)("tickets.assign", { id: ticketId, assigneeId: userId });

  tickets.answers["iam.rolesOf"] = { roles: [] };
  tickets.answers["residency.homes"] = { unitIds: [] };
  await tickets.deliver("user.role_changed", {
    userId,
    role: "staff",
    buildingId,
    change: "revoked",
    actorId: manager.userId,
    version: 2,
  });
  expect(await tickets.published("ticket.unassigned", { ticketId })).toMatchObject([
    { reason: "role_ended" },
  ]);
});

function bookJob(id: string, providerUserId = newId()) {
  const now = tickets.clock().toISOString();
  return tickets.deliver("job.status_changed", {
    jobId: newId(),
    quoteId: newId(),
    title: "A new tap",
    providerId: newId(),
    providerUserId,
    customerId: newId(),
    buildingId,
    ticketId: id,
    startsAt: now,
    endsAt: now,
    from: "payment_pending",
    to: "booked",
    reason: null,
    amount: 5_000,
    currency: "EUR",
    commission: 500,
    refundAmount: null,
    paymentId: null,
    actorId: "system:marketplace",
    version: 2,
  });
}

it("getVisit returns a partial result instead of failing while the marketplace service is down", async () => {
  const { id } = await report();
  await bookJob(id);
  tickets.answers["marketplace.visitOf"] = () =>
    Promise.reject(new UnavailableError("marketplace is down."));
  expect(await tickets.as(ann)("tickets.getVisit", { id })).toEqual({
    visit: null,
    incomplete: true,
  });
});

const deliverDangerFound = (
  ticketId: string,
  writtenAt: string,
  danger: "medical" | "fire",
) =>
  tickets.deliver("ai.danger_found", {
    ticketId,
    writtenAt,
    danger,
    provider: "local",
    model: "any",
  });

it("a danger that the ai service finds later makes the ticket urgent, with only one alarm", async () => {
  const { id, createdAt } = await report();
  await deliverDangerFound(id, createdAt, "medical");
  await deliverDangerFound(id, createdAt, "fire");
  expect(await tickets.as(ann)("tickets.get", { id })).toMatchObject({
    priority: "urgent",
    danger: { kind: "medical" },
  });
  expect(
    await tickets.published("ticket.emergency_reported", { ticketId: id }),
  ).toHaveLength(1);
  expect(await tickets.published("ticket.danger_reported", { ticketId: id })).toEqual([]);
});

it("a danger that the ai service finds later does not override a priority that staff have set in the meantime", async () => {
  const { id, createdAt } = await report();
  await tickets.as(newActor("manager", buildingId))("tickets.update", {
    id,
    priority: "low",
  });
  await deliverDangerFound(id, createdAt, "fire");
  expect((await tickets.as(ann)("tickets.get", { id })).priority).toBe("low");
  await tickets.clock.advance(1_000);
  await deliverDangerFound(id, tickets.clock().toISOString(), "fire");
  expect((await tickets.as(ann)("tickets.get", { id })).priority).toBe("urgent");
});

it('an uncertain danger gets the kind "other" until a later comment names the danger clearly', async () => {
  const guessed = "smok in bin room, cant see the back wall, door is hot";
  const asAnn = tickets.as(ann);
  const open = (description: string) =>
    asAnn("tickets.create", { unitId, category: "other", title: "Come", description });
  const commentAndReadDanger = async (id: string, body: string) => {
    await asAnn("tickets.createComment", { id, body });
    return (await asAnn("tickets.get", { id })).danger?.kind;
  };
  const { id, priority, danger } = await open(guessed);
  expect([priority, danger?.kind]).toEqual(["urgent", "other"]);
  expect(
    await tickets.published("ticket.emergency_reported", { ticketId: id }),
  ).toMatchObject([{ danger: "other" }]);
  expect(await commentAndReadDanger(id, "There is a fire")).toBe("fire");
  expect(await commentAndReadDanger((await open("There is a fire")).id, guessed)).toBe(
    "fire",
  );
});

it("the number filter matches a ticket number exactly, while the text filter also matches words", async () => {
  const asManager = tickets.as(newActor("manager", buildingId));
  const later = await tickets.as(ann)("tickets.create", {
    unitId,
    category: "other",
    title: "Room 1",
    description: "Dark.",
  });
  const listNumbers = async (params) =>
    (await asManager("tickets.list", params)).items.map(({ number }) => number);
  expect(await listNumbers({ number: 1 })).toEqual([1]);
  expect(await listNumbers({ text: "1" })).toContain(later.number);
});

describe("merging tickets", () => {
  const asManager = tickets.as(newActor("manager", buildingId));
  const bob = newResident(buildingId, unitId);
  const reportGas = () =>
    tickets.as(bob)("tickets.create", {
      unitId,
      category: "other",
      title: "Cellar",
      description: "It smells of gas.",
    });
  const merge = ({ id }, duplicate, resolveDuplicates?: boolean) =>
    asManager("tickets.merge", { id, duplicateIds: [duplicate.id], resolveDuplicates });

  it("the main ticket takes over a duplicate's urgent priority, deadline, danger and assignee", async () => {
    const [older, urgent, assigneeId] = [await report(), await reportGas(), newId()];
    tickets.answers["iam.hasRole"] = { allowed: true };
    await asManager("tickets.assign", { id: urgent.id, assigneeId });
    expect(await merge(older, urgent)).toMatchObject({
      priority: "urgent",
      dueAt: urgent.dueAt,
      danger: { kind: "gas" },
      assigneeId,
    });
    expect(await asManager("tickets.get", { id: urgent.id })).toMatchObject({
      assigneeId,
    });
    const olderFilter = { ticketId: older.id };
    expect(await tickets.published("ticket.danger_reported", olderFilter)).toEqual([]);
    await tickets.clock.advance(
      Date.parse(urgent.dueAt) - tickets.clock().getTime() + 1_000,
    );
    expect(await tickets.published("ticket.sla_breached", olderFilter)).toMatchObject([
      { clock: "solution", dueAt: urgent.dueAt },
    ]);
  });

  it("merging an urgent duplicate reopens a resolved main ticket, and an ordinary one is resolved or reopens it as staff choose", async () => {
    const main = await report();
    await asManager("tickets.transition", { id: main.id, to: "in_progress" });
    await asManager("tickets.transition", {
      id: main.id,
      to: "resolved",
      resolution: "Done.",
    });
    const ordinaryDuplicate = await report();
    await expect(merge(main, ordinaryDuplicate)).rejects.toMatchObject({
      code: "MERGE_UNCLEAR",
    });
    expect((await merge(main, ordinaryDuplicate, true)).status).toBe("resolved");
    expect((await merge(main, await report(), false)).status).toBe("open");
    const step = { to: "resolved", resolution: "Done.", skipStart: true };
    await asManager("tickets.transition", { id: main.id, ...step });
    expect(await merge(main, await reportGas())).toMatchObject({
      status: "open",
      priority: "urgent",
    });
    expect((await asManager("tickets.get", { id: ordinaryDuplicate.id })).status).toBe(
      "open",
    );
  });

  it("a duplicate's reporter sees new public comments by staff, but not those by the main ticket's reporter", async () => {
    const [main, duplicate, assigneeId] = [await report(), await reportGas(), newId()];
    const { id } = main;
    const say = (as, body, more = {}) =>
      as("tickets.createComment", { id, body, ...more });
    await say(asManager, "Ann, we have your key.");
    await merge(main, duplicate);
    await say(asManager, "The plumber comes at 9.");
    await say(asManager, "He is expensive.", { visibility: "internal" });
    await say(tickets.as(ann), "I am on holiday.");
    expect(
      (await tickets.as(bob)("tickets.listComments", { id: duplicate.id })).items,
    ).toMatchObject([{ body: "The plumber comes at 9." }]);
    tickets.answers["iam.hasRole"] = { allowed: true };
    await asManager("tickets.assign", { id, assigneeId });
    await say(tickets.as(bob), "Nine is too early.", { id: duplicate.id });
    expect(
      await tickets.published("ticket_comment.created", { ticketId: duplicate.id }),
    ).toMatchObject([
      { reporterId: bob.userId, copyOf: expect.any(String) },
      { authorId: bob.userId, assigneeId },
    ]);
  });

  it("staff and the provider see all reporters' comments, but reporters don't see each other's", async () => {
    const [main, duplicate] = [await report(), await reportGas()];
    const { id } = main;
    const fitter = newActor("provider", buildingId);
    const say = (who, { id }, body, more = {}) =>
      who("tickets.createComment", { id, body, ...more });
    const read = async (who, { id }) =>
      (await who("tickets.listComments", { id })).items.map(({ body }) => body).reverse();
    const [asAnn, asBob, asFitter] = [ann, bob, fitter].map(tickets.as);
    await merge(main, duplicate);
    await bookJob(id, fitter.userId);
    await say(asFitter, main, "Friday?");
    const answer = await say(asBob, duplicate, "Away.");
    await say(asAnn, main, "Fine.");
    await say(asManager, duplicate, "Owes us.", { visibility: "internal" });

    expect(await read(asFitter, main)).toEqual(["Friday?", "Away.", "Fine."]);
    expect(await read(asManager, main)).toEqual([
      "Friday?",
      "Away.",
      "Fine.",
      "Owes us.",
    ]);
    expect(await read(asAnn, main)).toEqual(["Friday?", "Fine."]);
    expect(await read(asBob, duplicate)).toEqual(["Friday?", "Away."]);
    expect((await asFitter("tickets.get", { id })).duplicates).toMatchObject([
      { description: "It smells of gas." },
    ]);
    expect(await asAnn("tickets.get", { id })).not.toHaveProperty("duplicates");
    const commentId = answer.id;
    expect(
      await tickets.published("ticket_comment.created", { commentId }),
    ).toMatchObject([
      { main: { ticketId: id, number: main.number, contractorId: fitter.userId } },
    ]);
    expect((await tickets.call("tickets.brief", { id, commentId })).comment.text).toBe(
      "Away.",
    );
  });

  it("the CSV export lists duplicates with their main ticket's number, unless the option `duplicates` is false", async () => {
    const [main, duplicate] = [await report(), await reportGas()];
    await merge(main, duplicate);
    const exportRows = async (more) =>
      parse((await asManager("tickets.exportCsv", { buildingId, ...more })).csv, {
        columns: true,
        bom: true,
      });
    expect((await exportRows({})).slice(0, 2)).toMatchObject([
      { id: duplicate.id, title: "Cellar", mergedInto: String(main.number) },
      { id: main.id, mergedInto: "" },
    ]);
    expect(await exportRows({ duplicates: false })).toHaveLength(
      (await asManager("tickets.totals", { buildingId })).total,
    );
  });

  it("the ticket list shows a ticket's duplicates to staff only", async () => {
    const [main, duplicate] = [await report(), await reportGas()];
    await merge(main, duplicate);
    const listFirst = async (as) =>
      (await as("tickets.list", { duplicates: true, limit: 1 })).items[0];
    expect((await listFirst(asManager)).duplicates).toMatchObject([
      { id: duplicate.id, description: "It smells of gas." },
    ]);
    expect(await listFirst(tickets.as(ann))).toMatchObject({
      id: main.id,
      duplicates: [],
    });
  });

  it("a duplicate's photo is visible to staff, but not to the main ticket's reporter", async () => {
    const [main, duplicate] = [await report(), await reportGas()];
    const photo = await tickets.as(bob)(
      "tickets.createAttachment",
      { id: duplicate.id, name: "pipe.png", sha256: hash("sha256", PNG) },
      { stream: Readable.from([PNG]) },
    );
    await merge(main, duplicate);
    const { id } = main;
    expect((await asManager("tickets.listAttachments", { id })).items).toMatchObject([
      { id: photo.id },
    ]);
    expect((await tickets.call("tickets.listPhotos", { id })).items).toHaveLength(1);
    const params = { duplicates: true, covers: "tiny", limit: 1 };
    const readCover = async (as) => (await as("tickets.list", params)).items[0].coverUrl;
    expect(await readCover(asManager)).toContain(photo.id);
    expect(await readCover(tickets.as(bob))).toContain(photo.id);
    expect(await readCover(tickets.as(ann))).toBeNull();
    const exportFiles = async ({ userId }) =>
      (await tickets.call("tickets.exportPerson", { userId })).attachments;
    expect(await exportFiles(bob)).toMatchObject([
      { id: photo.id, name: "pipe.png", url: expect.stringContaining("/ticket-files/") },
    ]);
    expect(await exportFiles(ann)).toEqual([]);
    expect((await tickets.as(ann)("tickets.listAttachments", { id })).items).toEqual([]);
    await expect(
      tickets.as(ann)("tickets.getAttachment", { id, attachmentId: photo.id }),
    ).rejects.toMatchObject({ code: "NOT_FOUND" });
  });
});

it("a CSV export reports how many tickets it omitted beyond its row limit", async () => {
  const exportCsv = (buildingId) =>
    tickets.as(newActor("manager", buildingId))("tickets.exportCsv", { buildingId });
  const collection = tickets.db.collection("tickets");
  const original = await collection.findOne({ _id: (await report()).id });
  const largeBuildingId = newId();
  await collection.insertMany(
    Array.from({ length: MAX_ROWS + 2 }, (_, number) => ({
      ...original,
      _id: newId(),
      buildingId: largeBuildingId,
      number,
    })),
  );
  expect((await exportCsv(largeBuildingId)).omitted).toBe(2);
  expect(await exportCsv(buildingId)).not.toHaveProperty("omitted");
});

describe('the author\'s answer to "Is this an emergency?" (isEmergency)', () => {
  const [GAS, TAP] = ["There is a strong smell of gas in my kitchen.", "The tap drips."];
  const asStaff = tickets.as(newActor("staff", buildingId));
  function newAuthor(as = tickets.as(newResident(buildingId, unitId))) {
    const get = ({ id }) => as("tickets.get", { id });
    return {
      as,
      get,
      open: (description: string, more = {}) =>
        as("tickets.create", {
          unitId,
          category: "other",
          title: "Kitchen",
          description,
          ...more,
        }),
      say: ({ id }, body: string, more = {}) =>
        as("tickets.createComment", { id, body, ...more }),
      edit: ({ id }, changes: object) => as("tickets.update", { id, ...changes }),
    };
  }
  const staff = newAuthor(asStaff);
  const [YES, NO] = [{ isEmergency: true }, { isEmergency: false }];
  const listAlarms = async ({ id: ticketId }) =>
    [
      ...(await tickets.published("ticket.danger_reported", { ticketId })),
      ...(await tickets.published("ticket.emergency_reported", { ticketId })),
    ].map(({ danger }) => danger);

  it("checkDanger detects a danger in a text, and gives advice in the author's language", async () => {
    const check = (text: string) =>
      tickets.as({ ...ann, locale: "de" })("tickets.checkDanger", { text });
    expect((await check(GAS)).danger.advice).toContain("Gashahn");
    expect(await check(TAP)).toEqual({ danger: null });
  });

  it('answering "no" suppresses the alarm but shows staff the suspected danger, and a later comment can still raise an alarm', async () => {
    const { open, say } = newAuthor();
    const ticket = await open(GAS, NO);
    const denied = { deniedDanger: { kind: "gas" } };
    expect(await say(ticket, GAS, NO)).toMatchObject(denied);
    expect(await staff.get(ticket)).toMatchObject({
      ...denied,
      priority: "normal",
      danger: null,
    });
    expect(await listAlarms(ticket)).toEqual([]);
    await say(ticket, GAS);
    expect(await listAlarms(ticket)).toEqual(["gas"]);
    const marked = { ticketId: ticket.id, isDangerDenied: true };
    for (const type of ["ticket.created", "ticket.updated", "ticket_comment.created"])
      expect(await tickets.published(type, marked)).toHaveLength(1);
  });

  it('the answer "no" stops applying when the reporter changes the text, and a later "no" does not undo the alarm', async () => {
    const { open, edit } = newAuthor();
    const ticket = await open(TAP);
    await edit(ticket, { description: GAS, ...NO });
    await edit(ticket, { description: GAS });
    await staff.edit(ticket, { title: "Cooker" });
    expect(await listAlarms(ticket)).toEqual([]);
    const changed = await edit(ticket, { description: `${GAS} It gets worse.` });
    expect(changed.deniedDanger).toBeUndefined();
    expect(await listAlarms(ticket)).toEqual(["gas"]);
    expect((await edit(ticket, NO)).danger.kind).toBe("gas");
  });

  it('answering "yes" alerts staff whatever the text says, even after a false alarm', async () => {
    const { open, say, edit } = newAuthor();
    const ticket = await open(TAP, YES);
    await deliverDangerFound(ticket.id, ticket.createdAt, "medical");
    await asStaff("tickets.declareFalseAlarm", {
      id: ticket.id,
      message: "All is well.",
    });
    expect((await edit(ticket, YES)).priority).toBe("urgent");
    await say(ticket, TAP, YES);
    await say(ticket, TAP, YES);
    expect(await listAlarms(ticket)).toEqual(["other", "other", "other"]);
  });

  it('answering "yes" alerts staff at most three times a day per author, but a danger detected in the text always alerts', async () => {
    const { open, say, get } = newAuthor();
    const allTickets = await Promise.all([1, 2, 3, 4, 5].map(() => open(TAP, YES)));
    expect((await Promise.all(allTickets.map(listAlarms))).flat()).toHaveLength(3);
    const [first, second] = allTickets.filter(({ danger }) => danger.isAlarmWithheld);
    expect(first).toMatchObject({ priority: "urgent", danger: { kind: "other" } });
    // If `emergency` were set, the notifications service would skip its normal notification and rely on an alert that
    // is never sent.
    const [created] = await tickets.published("ticket.created", { ticketId: first.id });
    expect(created.emergency).toBeUndefined();

    await say(first, GAS, YES);
    expect((await get(first)).danger.isAlarmWithheld).toBeUndefined();
    await deliverDangerFound(second.id, second.createdAt, "medical");
    const others = [
      first,
      second,
      await open(GAS, YES),
      await newAuthor().open(TAP, YES),
    ];
    expect((await Promise.all(others.map(listAlarms))).join()).toBe(
      "gas,medical,gas,other",
    );
    await tickets.clock.advance(DAY_MS + 1);
    expect(await listAlarms(await open(TAP, YES))).toEqual(["other"]);
  });

  it("the daily limit on alerts does not apply to staff who record phone calls", async () => {
    const ticket = await staff.open(TAP, { ...YES, caller: { name: "A caller" } });
    for (const _ of [1, 2, 3]) await staff.say(ticket, TAP, YES);
    expect(await listAlarms(ticket)).toHaveLength(4);
  });

  it('answering "yes" unmerges a merged ticket and reopens a resolved ticket', async () => {
    const { open, say, get } = newAuthor();
    const [main, duplicate] = [await open(TAP), await open(GAS, NO)];
    await asStaff("tickets.merge", { id: main.id, duplicateIds: [duplicate.id] });
    expect(await staff.get(main)).toMatchObject({
      danger: null,
      duplicates: [{ deniedDanger: { kind: "gas" } }],
    });
    await say(duplicate, TAP, YES);
    await asStaff("tickets.transition", { id: main.id, to: "in_progress" });
    await asStaff("tickets.transition", {
      id: main.id,
      to: "resolved",
      resolution: "Done.",
    });
    await say(main, TAP, YES);
    for (const ticket of [main, duplicate])
      expect(await get(ticket)).toMatchObject({
        status: "open",
        mergedInto: null,
        danger: { kind: "other" },
        sla: [{}, { paused: false, metAt: null }],
      });
  });
});

it("staff can find a merged ticket by its number, although the ticket list omits it", async () => {
  const [main, { id, number }] = [await report(), await report()];
  const asStaff = tickets.as(newActor("staff", buildingId));
  await asStaff("tickets.merge", { id: main.id, duplicateIds: [id] });
  const find = async (as) => (await as("tickets.findByNumber", { number })).items;
  expect(await find(asStaff)).toMatchObject([{ id, mergedInto: { id: main.id } }]);
  expect(await find(tickets.as(newActor("staff", newId())))).toEqual([]);
  expect((await asStaff("tickets.list", { number })).items).toEqual([]);
});

it("an erasure removes a resident's name and phone from a ticket that staff recorded for her, but keeps other callers", async () => {
  const [dora, eva, carl] = [
    newResident(buildingId, unitId),
    newResident(buildingId, unitId),
    newActor("staff", buildingId),
  ];
  const caller = { name: "Mrs Dove", phone: "030 1234" };
  const call = {
    unitId,
    category: "other",
    title: "Door",
    description: "Stuck.",
    caller,
  };
  const record = (reporter) =>
    tickets.as(carl)("tickets.create", {
      ...call,
      ...(reporter && { reporterId: reporter.userId }),
    });
  const [ofDora, ofEva, ofStranger] = [
    await record(dora),
    await record(eva),
    await record(),
  ];
  const read = ({ id }, actor = newActor("manager", buildingId)) =>
    tickets.as(actor)("tickets.get", { id });
  await tickets.deliver("user.deleted", { userId: dora.userId, version: 2 });
  expect([(await read(ofDora)).caller, (await read(ofEva)).caller]).toEqual([
    null,
    caller,
  ]);
  await tickets.deliver("user.deleted", { userId: carl.userId, version: 2 });
  await eraseCallersOfDeletedReporters(tickets.db);
  expect([(await read(ofEva, eva)).caller, (await read(ofStranger)).caller]).toEqual([
    null,
    caller,
  ]);

  await tickets.db
    .collection("tickets")
    .updateOne({ _id: ofDora.id }, { $set: { caller, recordedById: newId() } });
  await eraseCallersOfDeletedReporters(tickets.db);
  expect((await read(ofDora)).caller).toBeNull();
});

it("a migration completes the tickets of earlier releases, and leaves current ones alone", async () => {
  const stored = tickets.db.collection("tickets");
  const visitAt = new Date(tickets.clock().getTime() + DAY_MS);
  const marked = { dangers: ["gas", "fire"], awaitsReply: true, visitAt };
  const [old, current] = [await report(), await report()];
  await stored.updateOne(
    { _id: old.id },
    { $set: { ...marked, status: "resolved" }, $unset: { source: "" } },
  );
  const currentDoc = await stored.findOneAndUpdate(
    { _id: current.id },
    { $set: { ...marked, source: "phone", toldDanger: "other", awaitingIds: [old.id] } },
    { returnDocument: "after" },
  );
  await completeTickets(tickets.db);
  expect(await stored.findOne({ _id: old.id })).toMatchObject({
    source: "app",
    toldDanger: "gas",
    awaitingIds: [old.id],
    visitAt: null,
  });
  expect(await stored.findOne({ _id: current.id })).toEqual(currentDoc);
});

it("a migration converts the callers, move-outs and missing fields of earlier releases, and leaves current tickets alone", async () => {
  const stored = tickets.db.collection("tickets");
  const [bare, called, left, current] = [
    await report(),
    await report(),
    await report(),
    await report(),
  ];
  const load = ({ id }) => stored.findOne({ _id: id });
  const [bareDoc, leftDoc, currentDoc] = [
    await load(bare),
    await load(left),
    await load(current),
  ];
  const fields = [
    "recordedById",
    "caller",
    "teamId",
    "mergedInto",
    "incident",
    "targets",
  ];
  await stored.updateOne({ _id: bare.id }, [{ $unset: fields }]);
  await stored.updateOne(
    { _id: called.id },
    { $set: { caller: { name: "Mrs Dove" } }, $unset: { isForBuilding: "" } },
  );
  await stored.updateOne({ _id: left.id }, { $set: { reporterLeft: true } });
  await migrate(tickets.broker.backbone, "tickets", convertTickets);
  expect(await load(bare)).toEqual(bareDoc);
  expect(await load(called)).toMatchObject({ isForBuilding: true });
  expect(await load(left)).toMatchObject({
    formerUnitIds: [unitId],
    reporterLeftAt: leftDoc.residencyCheckedAt,
  });
  expect(await load(current)).toEqual(currentDoc);
});
