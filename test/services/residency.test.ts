import { expect, it } from "@jest/globals";
import schema from "../../services/residency/residency.service.ts";
import { newActor, newUser } from "../support/services/actors.ts";
import { setUpService } from "../support/services/service.ts";

const residency = await setUpService(schema, {
  answers: { "iam.userExists": { exists: true, displayName: "Ann Oak", email: null } },
});
const asAdmin = residency.as(newActor("admin"));
const { id: buildingId } = await asAdmin("residency.createBuilding", {
  name: "Elm",
  address: "1 Elm Street",
  timeZone: "Europe/Berlin",
});

async function moveIn(name: string) {
  const { id: unitId } = await asAdmin("residency.createUnit", { id: buildingId, name });
  const { code } = await asAdmin("residency.createCode", { id: unitId });
  return residency.as(newUser())("residency.claim", { unitId, code, relation: "tenant" });
}

it("verifies a claim with the flat's code", async () => {
  const { userId, unitId } = await moveIn("A1");
  expect(await residency.call("residency.homes", { userId, buildingId })).toEqual({
    unitIds: [unitId],
  });
  expect(await residency.published("resident.verified", { userId })).toMatchObject([
    { unitId, method: "code" },
  ]);
});

it("ends the residency of a deleted user", async () => {
  const { userId, unitId } = await moveIn("A2");
  await residency.deliver("user.deleted", { userId, version: 2 });
  expect(await residency.call("residency.homes", { userId, buildingId })).toEqual({
    unitIds: [],
  });
  expect(await residency.published("resident.unverified", { userId })).toMatchObject([
    { unitId, reason: "ended" },
  ]);
});
