/**
 * Adds the data about people that releases have from format 13 on: a personal code, a request for a partner, an unfinished
 * sale, replies to a former tenant, a retired building, a photo as a private message, and a hidden post with a note.
 */
import { type Body, PNG } from "#harness/product";
import { type House, report, send } from "./activity.ts";
import type { Office } from "./books.ts";

export async function addHouseholds(house: House, office: Office): Promise<void> {
  await leaveSaleOpen(office);
  await askForPartner(house);
  await answerFormerTenant(house, office);
  await retireBuilding(house);
  await sendPhoto(house);
  await hidePost(house, office);
}

async function leaveSaleOpen({ building, post }: Office): Promise<void> {
  const { id } = await post(`${building}/units`, { name: "H1" });
  const addOwner = (name: string, from: string): Promise<Body> =>
    post(`/units/${id}/contacts`, { name, relation: "owner", from });
  await addOwner("Sam Seller", "2079-01-01");
  const { id: contactId } = await addOwner("Bella Buyer", "2079-12-01");
  await post(`/units/${id}/codes`, { contactId });
}

async function askForPartner(house: House): Promise<void> {
  const { resident } = house.people;
  const { items } = (await house.rest.as(resident).get("/residencies")).body;
  const { id } = items.find(({ unitId }: Body) => unitId === house.unitId);
  await send(house, resident, `POST /residencies/${id}/partner-request`, {
    name: "Pat Partner",
    email: "pat.partner@example.com",
  });
}

async function answerFormerTenant(house: House, { quiet }: Office): Promise<void> {
  const { rest, people, buildingId } = house;
  const tenant = await rest.newPerson(people.admin, "Tom");
  const units = `POST /buildings/${buildingId}/units`;
  const { id: unitId } = await send(house, people.manager, units, { name: "H2" });
  await rest.moveIn(tenant, people.manager, unitId);
  const home = { ...house, unitId, people: { ...people, resident: tenant } };
  const comments = `POST /tickets/${(await report(home, "A lock")).id}/comments`;
  await rest.moveOut(tenant);
  await quiet();
  await rest.renew(tenant);
  await send(house, tenant, comments, { body: "What about my deposit?" });
  for (const [body, toFormerReporter] of [
    ["You get it back.", true],
    ["The new key is in the office.", false],
  ])
    await send(house, people.staff, comments, { body, toFormerReporter });
}

async function retireBuilding(house: House): Promise<void> {
  const { buildingId, manager } = await house.rest.newBuilding(
    house.people.admin,
    "Pine",
  );
  const building = `/buildings/${buildingId}`;
  const preview = await house.rest.as(manager).get(`${building}/retirement-preview`);
  await send(house, manager, `POST ${building}/retire`, {
    affected: preview.body.affected,
  });
}

async function sendPhoto(house: House): Promise<void> {
  const { resident, neighbour } = house.people;
  const { id } = await send(house, resident, "POST /conversations", {
    buildingId: house.buildingId,
    participantIds: [neighbour.id],
  });
  const photo = await send(house, resident, "POST /files?name=parcel.png", PNG);
  await send(house, resident, `POST /conversations/${id}/messages`, {
    fileIds: [photo.id],
  });
}

async function hidePost(house: House, { quiet }: Office): Promise<void> {
  const { manager, staff, neighbour } = house.people;
  const post = { buildingId: house.buildingId, title: "Cheap watches", body: "Ask me." };
  const { id } = await send(house, neighbour, "POST /posts", post);
  await send(house, staff, `POST /posts/${id}/flags`, { reason: "spam" });
  await quiet();
  const { items } = (await house.rest.as(manager).get("/moderation/cases")).body;
  const { id: caseId } = items.find((item: Body) => JSON.stringify(item).includes(id));
  await send(house, manager, `POST /moderation/cases/${caseId}/decision`, {
    decision: "rejected",
    noteForAuthor: "Please don't advertise here.",
  });
}
