/**
 * Adds the data that releases have from format 9 on: a cancelled ticket about a danger, a deleted photo and a credit
 * note, which all still need a decision.
 */
import { PNG } from "#harness/product";
import { type House, report, send } from "./activity.ts";

export async function leaveQuestionsOpen(house: House): Promise<void> {
  await withdrawDanger(house);
  await deleteReportedPhoto(house);
}

/** Cancels a ticket about a danger but keeps the danger open, and merges it into a ticket without a danger. */
async function withdrawDanger(house: House): Promise<void> {
  const { resident, staff } = house.people;
  const main = await report(house, "The cooker is broken");
  const { id } = await report(house, "It smells of gas in the cellar");
  await send(house, resident, `POST /tickets/${id}/transitions`, {
    to: "cancelled",
    reason: "The smell has gone.",
    keepDangerOpen: true,
  });
  await send(house, staff, `POST /tickets/${main.id}/merge`, { duplicateIds: [id] });
}

async function deleteReportedPhoto(house: House): Promise<void> {
  const { resident, neighbour } = house.people;
  const photo = await send(house, neighbour, "POST /files?name=rude.png", PNG);
  const { id } = await send(house, neighbour, "POST /conversations", {
    buildingId: house.buildingId,
    participantIds: [resident.id],
  });
  const message = await send(house, neighbour, `POST /conversations/${id}/messages`, {
    body: "Look.",
    fileIds: [photo.id],
  });
  await send(house, resident, `POST /messages/${message.id}/flags`, {
    reason: "harassment",
  });
  await house.rest.ok(204, house.rest.as(neighbour).call("DELETE", `/files/${photo.id}`));
}
