import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../services/analytics/analytics.service.ts";
import { newActor } from "../support/services/actors.ts";
import { ticketCreated, userCreated } from "../support/services/events.ts";
import { setUpService } from "../support/services/service.ts";

const analytics = await setUpService(schema);

it("logs an event once", async () => {
  const [payload, eventId] = [userCreated(newId()), newId()];
  await analytics.deliver("user.created", payload, { eventId });
  await analytics.deliver("user.created", payload, { eventId });
  const { items } = await analytics.call("analytics.readLog", {
    eventTypes: ["user.created"],
    limit: 10,
  });
  expect(items).toMatchObject([{ eventId, payload }]);
});

it("counts a building's own events for its manager", async () => {
  const id = newId();
  for (const buildingId of [id, newId()])
    await analytics.deliver("ticket.created", ticketCreated({ buildingId }));
  const { items } = await analytics.as(newActor("manager", id))(
    "analytics.buildingCounts",
    { id },
  );
  expect(items).toMatchObject([{ eventType: "ticket.created", count: 1 }]);
});
