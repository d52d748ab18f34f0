/** Tests a resident's request for a partner to be added. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { linkPartners } from "../../../services/residency/migrations/partners.ts";
import schema from "../../../services/residency/residency.service.ts";
import { newActor, newUser } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const residency = await setUpService(schema, {
  answers: {
    "iam.userExists": { exists: true, displayName: "Ann Oak", email: null },
    "iam.verifiedAccounts": { accounts: [] },
    "iam.people": ({ userIds }) => ({
      people: userIds.map((userId) => ({
        userId,
        displayName: "Ann Oak",
        email: null,
        phone: null,
      })),
    }),
  },
});
const asAdmin = residency.as(newActor("admin"));
const { id: buildingId } = await asAdmin("residency.createBuilding", {
  name: "Elm",
  address: "1 Elm Street",
  timeZone: "UTC",
});

async function moveInAndAsk(email = "pat@example.com") {
  const { id: unitId } = await asAdmin("residency.createUnit", {
    id: buildingId,
    name: newId(),
  });
  const { code } = await asAdmin("residency.createCode", { id: unitId });
  const asAnn = residency.as(newUser());
  const { id, userId } = await asAnn("residency.claim", { code });
  await asAnn("residency.requestPartner", { id, name: "Pat Pine", email });
  return { id, userId, unitId, asAnn };
}
const listContacts = async (unitId) =>
  (await asAdmin("residency.listContacts", { id: buildingId, unitId })).items;
const listRequests = async (unitId) =>
  (
    await asAdmin("residency.listResidencies", {
      buildingId,
      unitId,
      withPartnerRequest: true,
    })
  ).items;
const confirm = (id, email = "pat@example.com") =>
  asAdmin("residency.confirmPartner", { id, email });

it("lists and invites the partner only when a manager confirms, and until the resident's last day", async () => {
  const { id, unitId, asAnn } = await moveInAndAsk("Pat@Example.com");
  await asAdmin("residency.endResidency", { id, on: "2090-01-31" });
  expect(await listRequests(unitId)).toMatchObject([{ id }]);
  expect(await residency.published("partner_request.created", { unitId })).toHaveLength(
    1,
  );
  await expect(
    asAnn("residency.confirmPartner", { id, email: "pat@example.com" }),
  ).rejects.toMatchObject({ code: "FORBIDDEN" });
  expect(await listContacts(unitId)).toEqual([]);
  await confirm(id);
  expect(await listContacts(unitId)).toMatchObject([
    { name: "Pat Pine", email: "pat@example.com", relation: "family", to: "2090-01-31" },
  ]);
  expect(await residency.published("invitation.created", { unitId })).toHaveLength(1);
  expect(await listRequests(unitId)).toEqual([]);
});

it("shows the resident her partner, and takes no second request for him", async () => {
  const { id, unitId, asAnn } = await moveInAndAsk();
  await asAdmin("residency.createContact", {
    id: unitId,
    name: "Olga",
    relation: "family",
  });
  await confirm(id);
  expect((await asAnn("residency.getResidency", { id })).partners).toEqual([
    { name: "Pat Pine" },
  ]);
  expect(await residency.published("partner_request.closed", { unitId })).toMatchObject([
    { partnerName: "Pat Pine" },
  ]);
  const request = { id, name: "Pat", email: "pat@example.com" };
  await expect(asAnn("residency.requestPartner", request)).rejects.toMatchObject({
    code: "CONTACT_EXISTS",
  });
  await asAnn("residency.requestPartner", { ...request, email: "kim@example.com" });
});

it("an upgrade finds the partner whom an earlier release has listed, so that a revocation ends only his invitation", async () => {
  const { id, unitId } = await moveInAndAsk();
  await confirm(id);
  await residency.clock.advance(1000);
  await asAdmin("residency.createContact", {
    id: unitId,
    email: "olga@example.com",
    relation: "family",
    invite: true,
  });
  await residency.db
    .collection("contacts")
    .updateMany({ unitId }, { $unset: { broughtBy: "" } });
  await linkPartners(residency.db);
  await asAdmin("residency.revokeResidency", { id, reason: "No lease." });
  expect((await listContacts(unitId)).filter(({ invitedAt }) => invitedAt)).toMatchObject(
    [{ email: "olga@example.com" }],
  );
});

it("asks the managers once about the family of those to whom an import gives a last day", async () => {
  const { id, unitId } = await moveInAndAsk();
  await confirm(id);
  const { unitName } = await asAdmin("residency.getResidency", { id });
  const importRows = (rows) => asAdmin("residency.importHouse", { id: buildingId, rows });
  const [to, relation] = ["2090-01-31", "family"];
  await importRows(
    ["Alone", "Together"].flatMap((unit) => [
      { unit, name: "Tom" },
      { unit, name: "Tia", relation },
    ]),
  );
  const rows = [
    { unit: unitName, name: "Ann Oak", to },
    { unit: "Alone", name: "Tom", to },
    { unit: "Together", name: "Tom", to },
    { unit: "Together", name: "Tia", to },
  ];
  await importRows(rows);
  await importRows(rows);
  const asked = await residency.published("household.left_behind", { buildingId });
  expect(asked.filter((event) => event.unitId === unitId)).toHaveLength(1);
  expect(
    asked
      .map((event) => event.unitName)
      .filter((name) => /^(Alone|Together)$/.test(name)),
  ).toEqual(["Alone"]);
});

it("does not confirm another address than the one that the manager has seen", async () => {
  const { id, unitId, asAnn } = await moveInAndAsk();
  const other = { id, name: "Pat Pine", email: "other@example.com" };
  await expect(asAnn("residency.requestPartner", other)).rejects.toMatchObject({
    code: "PARTNER_REQUEST_IMPOSSIBLE",
  });
  await asAnn("residency.dropPartnerRequest", { id });
  await asAnn("residency.requestPartner", other);
  await expect(confirm(id)).rejects.toMatchObject({ code: "NOT_FOUND" });
  await asAdmin("residency.dropPartnerRequest", { id });
  expect(await residency.published("partner_request.closed", { unitId })).toMatchObject([
    { outcome: "withdrawn" },
    { outcome: "rejected" },
  ]);
  expect(await listContacts(unitId)).toEqual([]);
});

it("ends the request with the residency, and takes none from a former resident", async () => {
  const { id, unitId, asAnn } = await moveInAndAsk();
  await asAdmin("residency.endResidency", { id });
  expect(await listRequests(unitId)).toEqual([]);
  await expect(confirm(id)).rejects.toMatchObject({ code: "NOT_FOUND" });
  await expect(
    asAnn("residency.requestPartner", { id, name: "Pat", email: "pat@example.com" }),
  ).rejects.toMatchObject({ code: "PARTNER_REQUEST_IMPOSSIBLE" });
});

it("exports the request with the resident's data, and erases it with her account or the partner's", async () => {
  const [first, second] = [
    await moveInAndAsk("a@example.com"),
    await moveInAndAsk("b@example.com"),
  ];
  const { userId } = first;
  const { residencies } = await residency.call("residency.exportPerson", { userId });
  expect(residencies).toMatchObject([{ partnerRequest: { email: "a@example.com" } }]);
  await residency.call("residency.forgetAddress", {
    email: "ann@example.com",
    account: { userId, displayName: "Ann" },
  });
  await residency.call("residency.forgetAddress", { email: "b@example.com" });
  expect([await listRequests(first.unitId), await listRequests(second.unitId)]).toEqual([
    [],
    [],
  ]);
});
