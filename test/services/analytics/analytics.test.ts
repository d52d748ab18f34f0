/** Tests the analytics service: the event log, the counts per building, and stuck sagas. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../../services/analytics/analytics.service.ts";
import { closeRefundWaits } from "../../../services/analytics/migrations/close-refund-waits.ts";
import { upgradeAuthors } from "../../../services/analytics/migrations/upgrade-authors.ts";
import { upgradeTicketTitles } from "../../../services/analytics/migrations/upgrade-ticket-titles.ts";
import { events } from "../../../services/analytics/repository.ts";
import { sagas } from "../../../services/analytics/saga/saga-state.ts";
import { newActor } from "../../support/services/actors.ts";
import { ticketCreated, userCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const analytics = await setUpService(schema);

it("logs an event only once when it is delivered twice", async () => {
  const [payload, eventId] = [userCreated(newId()), newId()];
  await analytics.deliver("user.created", payload, { eventId });
  await analytics.deliver("user.created", payload, { eventId });
  const { items } = await analytics.call("analytics.readLog", {
    eventTypes: ["user.created"],
    limit: 10,
  });
  expect(items).toMatchObject([{ eventId, payload }]);
});

it("finds events by the end of one of their ids", async () => {
  const eventId = newId();
  await analytics.deliver("user.created", userCreated(newId()), { eventId });
  const find = async (shortId) =>
    (await analytics.as(newActor("admin"))("analytics.listEvents", { shortId })).items;
  expect(await find(eventId.slice(-8))).toMatchObject([{ eventId }]);
  expect(await find(eventId.slice(0, 8))).toEqual([]);
});

it("a manager's event counts include only their own building", async () => {
  const id = newId();
  for (const buildingId of [id, newId()])
    await analytics.deliver("ticket.created", ticketCreated({ buildingId }));
  const { items } = await analytics.as(newActor("manager", id))(
    "analytics.buildingCounts",
    { id },
  );
  expect(items).toMatchObject([{ eventType: "ticket.created", count: 1 }]);
});

it("the upgrade closes sagas that are stuck waiting for a refund, and leaves other stuck sagas open", async () => {
  const until = new Date(analytics.clock().getTime() - 86_400_000);
  await sagas(analytics.db).insertMany(
    ["the refund", "the work"].map((step) => ({
      _id: `job/${newId()}`,
      buildingId: null,
      waitsFor: { for: step, by: "provider", until: until.toISOString() },
      until,
      at: until,
    })),
  );
  await closeRefundWaits(analytics.db);
  const { items } = await analytics.as(newActor("admin"))("analytics.listStuckSagas", {});
  expect(items).toMatchObject([{ waitsFor: { for: "the work" } }]);
});

it.each([
  ["before the migration", ""],
  ["after the migration", ""],
  ["never", "The tap drips"],
])(
  "a ticket title logged by release 1.6.0 is erased only when the reporter's account is deleted (deleted: %s)",
  async (when, expectedTitle) => {
    const [eventId, reporterId] = [newId(), newId()];
    const { ticketId, number, buildingId, title } = ticketCreated();
    const assigned = { assigneeId: newId(), actorId: newId(), version: 2 };
    await analytics.deliver(
      "ticket.assigned",
      { ticketId, number, buildingId, title, reporterId, ...assigned },
      { eventId },
    );
    await events(analytics.db).updateOne({ _id: eventId }, { $set: { personId: null } });
    const deleteAccount = () =>
      analytics.deliver("user.deleted", { userId: reporterId, version: 2 });
    if (when.startsWith("before")) await deleteAccount();
    await upgradeTicketTitles(analytics.db, { info() {} });
    if (when.startsWith("after")) await deleteAccount();
    const { payload } = await events(analytics.db).findOne({ _id: eventId });
    expect(JSON.parse(payload)).toMatchObject({
      number,
      title: expectedTitle,
    });
  },
);

it.each([
  ["before the migration", null],
  ["after the migration", null],
  ["never", "I am ill."],
])(
  "a reason logged by release 1.7.0 is erased only when its author's account is deleted (deleted: %s)",
  async (when, expectedReason) => {
    const [eventId, actorId] = [newId(), newId()];
    const { ticketId, number, buildingId, reporterId } = ticketCreated();
    const change = {
      from: "in_progress",
      to: "open",
      reason: "I am ill.",
      actorId,
      version: 2,
    };
    await analytics.deliver(
      "ticket.status_changed",
      { ticketId, number, buildingId, reporterId, assigneeId: null, ...change },
      { eventId },
    );
    await events(analytics.db).updateOne(
      { _id: eventId },
      { $set: { personId: reporterId } },
    );
    const deleteAccount = () =>
      analytics.deliver("user.deleted", { userId: actorId, version: 2 });
    if (when.startsWith("before")) await deleteAccount();
    await upgradeAuthors(analytics.db, { info() {} });
    if (when.startsWith("after")) await deleteAccount();
    const { payload } = await events(analytics.db).findOne({ _id: eventId });
    expect(JSON.parse(payload)).toMatchObject({ number, reason: expectedReason });
  },
);
