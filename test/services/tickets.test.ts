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

const findLater = (ticketId: string, writtenAt: string, danger: "medical" | "fire") =>
  tickets.deliver("ai.danger_found", {
    ticketId,
    writtenAt,
    danger,
    provider: "local",
    model: "any",
  });

it("raises a ticket for a danger that is found later, with one alarm", async () => {
  const { id, createdAt } = await report();
  await findLater(id, createdAt, "medical");
  await findLater(id, createdAt, "fire");
  expect(await tickets.as(ann)("tickets.get", { id })).toMatchObject({
    priority: "urgent",
    danger: { kind: "medical" },
  });
  expect(
    await tickets.published("ticket.emergency_reported", { ticketId: id }),
  ).toHaveLength(1);
  expect(await tickets.published("ticket.danger_reported", { ticketId: id })).toEqual([]);
});

it("keeps the priority that staff have chosen since the text was written", async () => {
  const { id, createdAt } = await report();
  await tickets.as(newActor("manager", buildingId))("tickets.update", {
    id,
    priority: "low",
  });
  await findLater(id, createdAt, "fire");
  expect((await tickets.as(ann)("tickets.get", { id })).priority).toBe("low");
  await tickets.clock.advance(1_000);
  await findLater(id, tickets.clock().toISOString(), "fire");
  expect((await tickets.as(ann)("tickets.get", { id })).priority).toBe("urgent");
});

it("gives the general advice for a guessed danger, until a later text is clear", async () => {
  const guessed = "smok in bin room, cant see the back wall, door is hot";
  const asAnn = tickets.as(ann);
  const open = (description: string) =>
    asAnn("tickets.create", { unitId, category: "other", title: "Come", description });
  const kindAfter = async (id: string, body: string) => {
    await asAnn("tickets.createComment", { id, body });
    return (await asAnn("tickets.get", { id })).danger?.kind;
  };
  const { id, priority, danger } = await open(guessed);
  expect([priority, danger?.kind]).toEqual(["urgent", "other"]);
  expect(
    await tickets.published("ticket.emergency_reported", { ticketId: id }),
  ).toMatchObject([{ danger: "other" }]);
  expect(await kindAfter(id, "There is a fire")).toBe("fire");
  expect(await kindAfter((await open("There is a fire")).id, guessed)).toBe("fire");
});
