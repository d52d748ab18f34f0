/** Tests who loses access when a building is retired, and what its managers can still read and finish. */
import { expect, it } from "@jest/globals";
import { buildOfferLines } from "#harness/market";
import { scheduleRetiredBuildings } from "../../../services/iam/migrations/retired-buildings.ts";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { newStaff } from "../../support/fixtures/product.ts";

const {
  world,
  till,
  rest,
  market,
  admin,
  buildingId,
  manager,
  olga,
  pat,
  listing,
  time,
} = await setUpMarketplace();

const ok = async (status, response) => (await rest.ok(status, response)).body;
const listRoles = async ({ id }) =>
  (await ok(200, rest.as(admin).get(`/users/${id}`))).roles.filter(
    (grant) => grant.buildingId,
  );
const invite = (id, email, role = "staff") =>
  rest.as(admin).post(`/buildings/${id}/staff-invitations`, { email, role });
/** Invites somebody to the staff, and returns a function that tells whether the link works. */
async function prepareLink(id, email, role) {
  const invitation = await ok(201, invite(id, email, role));
  const { token } = await till.broker.call("iam.invitationToken", { id: invitation.id });
  return async () => (await rest.post("/auth/show-invitation", { token })).status === 200;
}

it("ends the invitations and the roles of caretakers and tradespeople, while the manager finishes a job and its bill", async () => {
  const building = `/buildings/${buildingId}`;
  const office = () => rest.as(manager);
  const other = await rest.newBuilding(admin, "Oak");
  const carl = await newStaff(rest, admin, "Carl", buildingId);
  await ok(
    200,
    rest
      .as(admin)
      .post(`/users/${carl.id}/roles`, { role: "staff", buildingId: other.buildingId }),
  );
  const links = [
    await prepareLink(buildingId, "caretaker@example.com", "staff"),
    await prepareLink(buildingId, "manager@example.com", "manager"),
    await prepareLink(other.buildingId, "caretaker@example.com", "staff"),
  ];
  const [{ unitId }] = (await ok(200, rest.as(olga).get("/residencies"))).items;
  await ok(201, office().post(`/units/${unitId}/contacts`, { name: "Paula Paper" }));
  const report = (title) =>
    ok(
      201,
      rest
        .as(olga)
        .post("/tickets", { unitId, category: "other", title, description: title }),
    );
  const [gas] = [
    await report("I smell gas in the cellar"),
    await report("The tap drips"),
  ];
  await ok(200, office().patch(`${building}/billing`, { currency: "EUR" }));
  const quote = await ok(
    201,
    market.request(manager, listing, { buildingId, forBuilding: true }),
  );
  await ok(
    200,
    rest
      .as(pat)
      .post(`/quotes/${quote.id}/offers`, { lines: buildOfferLines(40_000), ...time() }),
  );
  const { jobId } = await ok(
    200,
    office().post(`/quotes/${quote.id}/accept`, { offerVersion: 1, onAccount: true }),
  );
  const createArea = () =>
    office().post(
      `${building}/common-areas`,
      { name: "Attic" },
      { "idempotency-key": "attic" },
    );
  const area = await ok(201, createArea());
  await rest.settled();

  const preview = await ok(200, office().get(`${building}/retirement-preview`));
  expect(preview).toEqual({
    affected: { residents: 2, claims: 0, codes: 0, contacts: 1 },
    openTickets: 2,
    openDangers: [{ id: gas.id, title: gas.title }],
  });
  await ok(200, office().post(`${building}/retire`, { affected: preview.affected }));
  await rest.settled();
  await rest.renew(carl, pat);

  expect(await Promise.all(links.map((works) => works()))).toEqual([false, false, true]);
  expect(await listRoles(carl)).toEqual([
    { role: "staff", buildingId: other.buildingId },
  ]);
  expect(await listRoles(pat)).toEqual([]);
  await rest.ok(404, rest.as(carl).get(`/tickets/${gas.id}`));
  // The authorization matrix tries every route as an administrator. These writes come from others, or are repeated.
  const door = { category: "other", title: "The door", description: "It sticks." };
  for (const request of [
    office().post("/tickets", { ...door, unitId: area.id }),
    rest.as(olga).post(`/tickets/${gas.id}/comments`, { body: "It still smells." }),
    rest.as(admin).post(`/users/${olga.id}/roles`, { role: "staff", buildingId }),
    rest.as(admin).patch(building, { managerId: manager.id, name: "Renamed" }),
  ])
    expect((await request).body.code).toBe("BUILDING_RETIRED");
  expect((await ok(200, office().get(`/tickets/${gas.id}/comments`))).items).toEqual([]);
  expect(
    await till.broker.call("iam.findRetired", {
      placeIds: [buildingId, other.buildingId],
    }),
  ).toEqual({ buildingIds: [buildingId] });
  expect(await ok(201, createArea())).toEqual(area);
  await ok(201, rest.as(admin).post("/tickets", { ...door, unitId: other.unitId }));
  await ok(200, rest.as(admin).patch(building, { managerId: manager.id }));
  const successor = { role: "manager", buildingId };
  await ok(200, rest.as(admin).post(`/users/${other.manager.id}/roles`, successor));

  for (const path of [
    `/tickets/${gas.id}`,
    `${building}/people`,
    `${building}/audit`,
    `${building}/payer-accounts`,
  ])
    await ok(200, office().get(path));
  await market.completed(manager, pat, jobId);
  await rest.settled();
  expect((await ok(200, office().get(`${building}/job-bills`))).items).toMatchObject([
    { id: jobId, status: "open" },
  ]);
  await ok(200, market.step(manager, jobId, "disputed", "Two are dirty."));
  await rest.ok(409, market.step(manager, jobId, "cancelled", "I am right."));
  await ok(200, market.step(admin, jobId, "completed", "They are clean."));

  await ok(200, rest.as(admin).post(`${building}/restore`));
  await rest.settled();
  expect(
    [await listRoles(carl), await listRoles(pat)].map(({ length }) => length),
  ).toEqual([1, 0]);
  expect(await links[0]()).toBe(false);
  await ok(201, invite(buildingId, "late@example.com"));
});

it("treats a building that an earlier release has retired in the same way", async () => {
  const { buildingId: id, manager: own } = await rest.newBuilding(admin, "Beech");
  const eve = await newStaff(rest, admin, "Eve", id);
  const works = await prepareLink(id, "eve.2@example.com", "staff");
  await world.client
    .db(`${world.env.DB_PREFIX}_residency`)
    .collection("buildings")
    .updateOne({ _id: id }, { $set: { retiredAt: new Date() } });
  await migrate(till.broker.backbone, "iam", scheduleRetiredBuildings);
  await rest.settled();
  expect([await listRoles(eve), await works()]).toEqual([[], false]);
  expect(await listRoles(own)).toEqual([{ role: "manager", buildingId: id }]);
});
