import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../../services/things/things.service.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

// If the service calls other services, supply their responses here: `setUpService(schema, { answers: { ... } })`.
const service = await setUpService(schema);
const buildingId = newId();

it("creates a thing and publishes it", async () => {
  const ann = newResident(buildingId);
  const { id } = await service.as(ann)("things.create", { buildingId, title: "One" });
  expect(await service.published("thing.created", { thingId: id })).toMatchObject([
    { ownerId: ann.userId, title: "One" },
  ]);
});

it("keeps the things of a deleted user, without their owner", async () => {
  const ann = newResident(buildingId);
  const { id } = await service.as(ann)("things.create", { buildingId, title: "One" });
  await service.deliver("user.deleted", { userId: ann.userId, version: 2 });
  const asManager = service.as(newActor("manager", buildingId));
  expect(await asManager("things.get", { id })).toMatchObject({ ownerId: null });
});
