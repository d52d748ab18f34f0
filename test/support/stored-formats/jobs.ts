/**
 * Adds the data that releases have from format 12 on: a provider's debt, merged tickets with a job and a reply without a
 * text, the ticket of a former tenant, and a picture with a description.
 */
import type { World } from "#harness/cluster";
import { buildWorkSlot, Market } from "#harness/market";
import { createPaymentClient } from "#harness/paying";
import { type Body, type Person, PNG } from "#harness/product";
import { type House, report, send } from "./activity.ts";
import type { Office } from "./books.ts";
import { PASSWORD } from "./recording.ts";

export async function addJobs(house: House, office: Office, world: World): Promise<void> {
  const clara = await house.rest.login("clara.clean@example.com", PASSWORD);
  await refundAfterPayout(house, clara, office, world);
  await mergeTicketWithJob(house, clara);
  await leaveTicketBehind(house, office);
  await describePicture(house);
}

export async function bookJob(
  house: House,
  clara: Person,
  inHours: number,
  ticketId?: string,
): Promise<Body> {
  const { rest, people } = house;
  const market = new Market(createPaymentClient(rest));
  const { items } = (await rest.as(people.resident).get("/listings")).body;
  const listing = items.find(({ title }: Body) => title === "Windows cleaned");
  const customer = ticketId ? people.manager : people.resident;
  const quote = await market.ok(201, market.request(customer, listing, { ticketId }));
  await send(house, clara, `POST /quotes/${quote.id}/offers`, {
    lines: [{ text: "Six windows", amount: 8_000 }],
    ...buildWorkSlot(new Date(), inHours),
  });
  const { jobId } = await market.ok(200, market.accept(customer, quote));
  await market.paid(customer, { quoteId: quote.id });
  return market.becomes(customer, jobId, "booked");
}

async function refundAfterPayout(
  house: House,
  clara: Person,
  { quiet }: Office,
  { client, env }: World,
): Promise<void> {
  const { manager, resident } = house.people;
  const { id, paymentId } = await bookJob(house, clara, 20 * 24);
  await send(house, clara, `POST /jobs/${id}/transitions`, { to: "delivered" });
  await send(house, resident, `POST /jobs/${id}/transitions`, { to: "completed" });
  await quiet();
  // An earning is due two days after its job, and the recording can't wait that long.
  await client
    .db(`${env.DB_PREFIX}_billing`)
    .collection("earnings")
    .updateOne({ paymentId }, { $set: { dueAt: new Date() } });
  await send(house, manager, `POST /buildings/${house.buildingId}/payout-runs`);
  await send(house, manager, `POST /payments/${paymentId}/refunds`, {
    amount: 2_000,
    reason: "goodwill",
  });
  await quiet();
}

async function mergeTicketWithJob(house: House, clara: Person): Promise<void> {
  const { resident, staff } = house.people;
  const main = await report(house, "The stairwell's windows are dirty");
  const { id } = await report(house, "No light comes into the stairwell");
  await bookJob(house, clara, 21 * 24, id);
  await send(house, staff, `POST /tickets/${main.id}/merge`, { duplicateIds: [id] });
  const upload = `POST /tickets/${id}/attachments?name=pane.png&notify=true`;
  await send(house, resident, upload, PNG);
}

async function leaveTicketBehind(house: House, { quiet }: Office): Promise<void> {
  const { rest, people, buildingId } = house;
  const tenant = await rest.newPerson(people.admin, "Fred");
  const units = `POST /buildings/${buildingId}/units`;
  const { id: unitId } = await send(house, people.manager, units, { name: "G1" });
  await rest.moveIn(tenant, people.manager, unitId);
  await report({ ...house, unitId, people: { ...people, resident: tenant } }, "A door");
  await rest.moveOut(tenant);
  await quiet();
}

async function describePicture(house: House): Promise<void> {
  const { buildingId, people } = house;
  const upload = "POST /files?name=cat.png&description=A%20grey%20cat";
  const { id } = await send(house, people.neighbour, upload, PNG);
  await send(house, people.neighbour, "POST /posts", {
    buildingId,
    title: "Whose cat is this?",
    body: "It has been sitting in the yard since the morning.",
    fileIds: [id],
  });
}
