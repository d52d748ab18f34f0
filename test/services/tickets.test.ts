import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../services/tickets/tickets.service.ts";
import { newActor, newResident } from "../support/services/actors.ts";
import { setUpService } from "../support/services/service.ts";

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
    "iam.displayNames": { names: [] },
    "residency.placeNames": { names: [] },
  },
});
const ann = newResident(buildingId, unitId);
const report = () =>
  tickets.as(ann)("tickets.create", {
    unitId,
    category: "plumbing",
    title: "A tap",
    description: "It drips.",
  });

it("opens a resident's ticket and publishes it", async () => {
  const { id: ticketId, status, number } = await report();
  expect(status).toBe("open");
  expect(await tickets.published("ticket.created", { ticketId })).toMatchObject([
    { number, buildingId, reporterId: ann.userId },
  ]);
});

it("takes a ticket from an assignee who has left the staff", async () => {
  const [{ id: ticketId }, manager, userId] = [
    await report(),
    newActor("manager", buildingId),
    newId(),
  ];
  tickets.answers["iam.hasRole"] = { allowed: true };
  await tickets.as(manager)("tickets.assign", { id: ticketId, assigneeId: userId });

  tickets.answers["iam.hasRole"] = { allowed: false };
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
