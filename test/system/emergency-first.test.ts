/** Tests that an emergency e-mail overtakes a bulk of invitations, both in the event queue and in the job queue. */
import { expect, it } from "@jest/globals";
import { openHouse } from "../support/fixtures/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const { rest, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["community"] }),
);

it("an emergency e-mail overtakes many of the 400 invitation e-mails that another building has just queued", async () => {
  const ann = await rest.newPerson(admin, "Ann");
  await rest.moveIn(ann, manager, unitId);
  const asAdmin = rest.as(admin);
  const { body: oak } = await asAdmin.post("/buildings", {
    name: "Oak",
    address: "2 Oak Street",
    timeZone: "UTC",
  });
  const rows = Array.from({ length: 400 }, (_, index) => ({
    unit: `W ${index}`,
    email: `owner${index}@example.com`,
  }));
  await rest.ok(200, asAdmin.post(`/buildings/${oak.id}/import`, { rows }));
  await rest.settled();
  await rest.ok(200, asAdmin.post(`/buildings/${oak.id}/invitations`, {}));
  await rest.ok(
    201,
    asAdmin.post("/posts", {
      buildingId,
      kind: "emergency",
      title: "Gas",
      body: "Leave.",
    }),
  );
  await rest.settled();
  const annsMails = await asAdmin.get(
    `/ops/deliveries?to=${encodeURIComponent(ann.email)}`,
  );
  expect(annsMails.body.items[0].text).toContain("Leave.");
  const newest = await asAdmin.get("/ops/deliveries?limit=100");
  expect(newest.body.items.filter(({ to }) => to.startsWith("owner"))).toHaveLength(100);
});
