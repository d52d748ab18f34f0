/** Tests the stream service: missed events, unread counts, and the manager's overview. */
import { expect, it } from "@jest/globals";
import { newId, UnavailableError } from "#backbone/basics";
import schema from "../../../services/stream/stream.service.ts";
import { newActor, newUser } from "../../support/services/actors.ts";
import { ticketCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const stream = await setUpService(schema);

it("returns missed events to the staff of the event's building, but not to other staff", async () => {
  await stream.deliver("ticket.created", ticketCreated());
  const ticket = ticketCreated();
  const asStaff = stream.as(newActor("staff", ticket.buildingId));
  const { position: after } = await asStaff("stream.missed", {});
  await stream.deliver("ticket.created", ticket);
  expect((await asStaff("stream.missed", { after })).items).toMatchObject([
    { event: { type: "ticket.created", subject: { id: ticket.ticketId } } },
  ]);
  expect(
    (await stream.as(newActor("staff", newId()))("stream.missed", { after })).items,
  ).toEqual([]);
});

it("combines the unread counts of the notifications and community services", async () => {
  stream.answers["notifications.countUnread"] = { notifications: 3 };
  stream.answers["community.countUnread"] = { messages: 2, conversations: 1 };
  expect(await stream.as(newUser())("stream.unread", {})).toEqual({
    notifications: 3,
    messages: 2,
    conversations: 1,
  });
});

it("the overview still shows room usage while tickets and billing are unavailable", async () => {
  const buildingId = newId();
  const rooms = [{ resourceId: newId(), name: "Sauna", bookings: 1, minutes: 60 }];
  for (const action of [
    "billing.listOverviews",
    "tickets.countActive",
    "tickets.getActivity",
    "tickets.list",
  ])
    stream.answers[action] = () => Promise.reject(new UnavailableError("Away."));
  stream.answers["booking.getUsage"] = { items: rooms };
  const { items } = await stream.as(newActor("manager", buildingId))("stream.overview", {
    buildingIds: [buildingId],
    timeZone: "UTC",
  });
  expect(items[0]).toMatchObject({ money: null, tickets: null });
  expect(items[0].activity).toMatchObject({ tickets: null, overdue: null, rooms });
});
