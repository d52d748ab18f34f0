/** Tests that an emergency e-mail overtakes a bulk of invitations, both in the event queue and in the job queue. */
import { expect, it } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { INVITATION_LANE } from "../../services/notifications/letters/invitation.ts";
import { openHouse } from "../support/fixtures/product.ts";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";

const { broker, rest, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["community"] }),
);

const defer = deferPerTest();

/**
 * Makes each invitation's job wait until the test ends, and returns the waiting calls. Otherwise the machine's load
 * would decide how many invitations are sent while the emergency travels through RabbitMQ.
 */
function holdInvitations(): unknown[] {
  const gate = Promise.withResolvers<void>();
  defer(() => gate.resolve());
  const heldCalls = [];
  const call = broker.call.bind(broker);
  broker.call = (action, ...args) => {
    if (action !== "residency.showInvitation") return call(action, ...args);
    heldCalls.push(args);
    return gate.promise.then(() => call(action, ...args));
  };
  return heldCalls;
}

it("an emergency e-mail overtakes the 400 invitation e-mails that another building has just queued", async () => {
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
  const heldCalls = holdInvitations();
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
  const annsMails = `/ops/deliveries?to=${encodeURIComponent(ann.email)}`;
  await waitFor(
    async () =>
      (await asAdmin.get(annsMails)).body.items.some(({ text }) =>
        text.includes("Leave."),
      ),
    { message: "the emergency e-mail" },
  );
  const jobs = broker.backbone.database("notifications").collection("jobs");
  const filter = { lane: INVITATION_LANE };
  await waitFor(
    async () => heldCalls.length > 0 && (await jobs.countDocuments(filter)) === 400,
    { message: "the jobs of all invitations" },
  );
  expect(heldCalls.length).toBeLessThanOrEqual(5);
  // The jobs of one transaction have the same due time, so this shows that the events were handled in batches.
  expect((await jobs.distinct("dueAt", filter)).length).toBeLessThan(100);
});
