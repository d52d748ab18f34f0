/** Rows of the authorization matrix: buildings, units, contacts and residencies. */

import { newId } from "#backbone/basics";
import type { MatrixFixture } from "#harness/matrix";
import { ADMIN, building, failingWith, idOf, MANAGER, type Row, SELF } from "./row.ts";

const code = async ({ as, unitId }: MatrixFixture) =>
  (await as("managerA").post(`/units/${unitId}/codes`, {})).body;
/** A claim of somebody who waits for the manager. */
const claim = async ({ rest, another, unitId }: MatrixFixture) => {
  const person = await another("provider");
  return (await rest.as(person).post("/residencies", { unitId, relation: "tenant" }))
    .body;
};
const verified = async ({ rest, as, admin, unitId }: MatrixFixture) => {
  const person = await rest.newPerson(admin, `tenant-${newId().slice(-12)}`);
  const { code: secret } = (await as("managerA").post(`/units/${unitId}/codes`, {})).body;
  return (
    await rest
      .as(person)
      .post("/residencies", { unitId, relation: "family", code: secret })
  ).body;
};
/** A resident who has asked for a partner to be added. */
const withPartnerRequest = async ({ rest, as, admin, unitId }: MatrixFixture) => {
  const person = await rest.newPerson(admin, `tenant-${newId().slice(-12)}`);
  const { code: secret } = (await as("managerA").post(`/units/${unitId}/codes`, {})).body;
  const { id } = (await rest.as(person).post("/residencies", { code: secret })).body;
  const email = `${newId()}@example.com`;
  await rest
    .as(person)
    .post(`/residencies/${id}/partner-request`, { name: "Pat", email });
  return { id, email };
};
const unit = async ({ as, buildingId }: MatrixFixture) =>
  (await as("managerA").post(`/buildings/${buildingId}/units`, { name: newId() })).body;
const contact = async ({ as, unitId }: MatrixFixture) =>
  (
    await as("managerA").post(`/units/${unitId}/contacts`, {
      email: `${newId()}@example.com`,
    })
  ).body;

export const residencyRows: Record<string, Row> = {
  "residency.createBuilding": {
    gets: ADMIN,
    asks: ({ managerId }) => ({
      name: "Elm",
      address: "1 Elm Street",
      timeZone: "Europe/Kyiv",
      managerId,
    }),
  },
  "residency.listBuildings": { gets: SELF },
  "residency.findBuildings": { gets: SELF, asks: () => ({ q: "Lime" }) },
  "residency.getBuilding": {
    gets: { ok: ["residentA", "staffA", "managerA", "provider", "admin"], others: 404 },
    asks: building,
  },
  "residency.updateBuilding": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), address: "2 Lime Street" }),
  },
  "residency.createUnit": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), name: newId() }),
  },
  "residency.updateUnit": {
    gets: MANAGER,
    asks: ({ unitId }) => ({ id: unitId, floor: 2 }),
  },
  "residency.listUnits": {
    gets: { ok: ["staffA", "managerA", "admin"], 404: ["managerB"], others: 403 },
    asks: building,
  },
  "residency.createCode": { gets: MANAGER, asks: ({ unitId }) => ({ id: unitId }) },
  "residency.listCodes": { gets: MANAGER, asks: ({ unitId }) => ({ id: unitId }) },
  "residency.revokeCode": {
    gets: MANAGER,
    asks: async (house) => ({ id: house.unitId, codeId: (await code(house)).id }),
  },
  "residency.importContacts": {
    gets: MANAGER,
    asks: (house) => ({
      ...building(house),
      contacts: [{ email: "new@example.com", unit: "A1" }],
    }),
  },
  "residency.listContacts": { gets: MANAGER, asks: building },
  "residency.listHouseholds": { gets: MANAGER, asks: building },
  "residency.importHouse": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), rows: [{ unit: "A1" }] }),
  },
  "residency.exportHouse": { gets: MANAGER, asks: building },
  "residency.createContact": {
    gets: MANAGER,
    asks: ({ unitId }) => ({ id: unitId, name: newId() }),
  },
  "residency.getContact": { gets: MANAGER, asks: idOf(contact) },
  "residency.updateContact": {
    gets: MANAGER,
    asks: idOf(contact, () => ({ name: "Ann" })),
  },
  "residency.deleteContact": { gets: MANAGER, asks: idOf(contact) },
  "residency.mergeContact": {
    gets: MANAGER,
    asks: async (house) => ({
      id: (await contact(house)).id,
      otherId: (await contact(house)).id,
    }),
  },
  "residency.listSaleQuestions": { gets: MANAGER, asks: building },
  "residency.dismissSaleQuestion": {
    gets: MANAGER,
    asks: async (house) => {
      const { id } = await unit(house);
      const manager = house.as("managerA");
      for (const from of ["2020-01-01", "2024-01-01"])
        await manager.post(`/units/${id}/contacts`, {
          name: from,
          relation: "owner",
          from,
        });
      const { items } = (
        await manager.get(`/buildings/${house.buildingId}/sale-questions`)
      ).body;
      return { id, questionId: items.find(({ unitId }) => unitId === id).id };
    },
  },
  "residency.inviteContact": { gets: MANAGER, asks: idOf(contact) },
  "residency.inviteAll": { gets: MANAGER, asks: building },
  "residency.createCodeSheet": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), unitIds: [house.unitId] }),
  },
  "residency.previewLeaving": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: ({ buildingId }) => ({ way: "building_retirement", id: buildingId }),
  },
  "residency.previewUnitRetirement": { gets: MANAGER, asks: idOf(unit) },
  "residency.retireUnit": { gets: MANAGER, asks: idOf(unit) },
  "residency.restoreUnit": {
    gets: MANAGER,
    asks: async (house) => {
      const { id } = await unit(house);
      await house.as("managerA").post(`/units/${id}/retire`);
      return { id };
    },
  },
  "residency.previewBuildingRetirement": { gets: MANAGER, asks: building },
  // People live there, and nobody has confirmed that they shall leave.
  "residency.retireBuilding": { gets: failingWith(409, MANAGER), asks: building },
  "residency.restoreBuilding": { gets: failingWith(409, ADMIN), asks: building },
  "residency.listOffers": { gets: SELF },
  "residency.addResident": {
    gets: MANAGER,
    asks: async (house) => ({
      id: house.unitId,
      userId: (await claim(house)).userId,
      relation: "tenant",
    }),
  },
  "residency.updateResidency": {
    gets: MANAGER,
    asks: idOf(verified, () => ({ relation: "owner" })),
  },
  "residency.moveResident": {
    gets: MANAGER,
    asks: async (house) => ({
      id: (await verified(house)).id,
      unitId: (await unit(house)).id,
    }),
  },
  "residency.claim": {
    gets: { 409: ["residentA"], others: "ok" },
    ends: true,
    asks: async (house) => ({
      unitId: house.unitId,
      relation: "tenant",
      code: (await code(house)).code,
    }),
  },
  "residency.listResidencies": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "residency.getResidency": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: idOf(claim),
  },
  "residency.requestPartner": {
    gets: { ok: ["residentA"], 403: ["managerA", "admin"], others: 404 },
    asks: async ({ as }) => {
      const [{ id }] = (await as("residentA").get("/residencies?status=verified")).body
        .items;
      await as("residentA").delete(`/residencies/${id}/partner-request`);
      return { id, name: "Pat", email: "pat@example.com" };
    },
  },
  "residency.confirmPartner": { gets: MANAGER, asks: withPartnerRequest },
  "residency.dropPartnerRequest": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: idOf(withPartnerRequest),
  },
  "residency.verifyResidency": { gets: MANAGER, asks: idOf(claim) },
  "residency.rejectResidency": {
    gets: MANAGER,
    asks: idOf(claim, () => ({ reason: "Unknown." })),
  },
  "residency.revokeResidency": {
    gets: MANAGER,
    asks: idOf(verified, () => ({ reason: "Moved." })),
  },
  "residency.endResidency": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: idOf(verified),
  },
};
