/**
 * Adds the data that releases have from format 9 on: a cancelled ticket about a danger, a deleted photo and a credit
 * note, which all still need a decision.
 */
import { PNG } from "#harness/product";
import { type House, report, send } from "./activity.ts";
import type { Office } from "./books.ts";

export async function leaveQuestionsOpen(house: House, office: Office): Promise<void> {
  await withdrawDanger(house);
  await deleteReportedPhoto(house);
  await correctCreditedFee(office);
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

/**
 * Corrects a fee with two credit notes. The manager says that one was for the removed days, and leaves the other
 * undecided.
 */
async function correctCreditedFee(office: Office): Promise<void> {
  const { building, people, post, list, quiet } = office;
  const from = "2079-01-01";
  const { id: unitId } = await post(`${building}/units`, { name: "D1", firstDay: from });
  const tenant = await post(`/units/${unitId}/contacts`, {
    name: "Nora Noted",
    relation: "tenant",
    from,
  });
  const plan = await post(`${building}/charge-plans`, {
    name: "Rent",
    basis: "unit",
    amount: 93_000,
    interval: "month",
    from: "2079-12-01",
    payer: "tenant",
  });
  const run = await post(`/charge-plans/${plan.id}/runs`, { period: "2079-12" });
  await post(`/charge-runs/${run.id}/issue`);
  await quiet();
  const [nora] = await list(`${building}/payer-accounts?q=Nora`);
  const [{ id }] = await list(`/invoices?accountId=${nora.id}&status=issued`);
  const notes = `/invoices/${id}/credit-notes`;
  await post(notes, { amount: 5_000, reason: "A week without hot water" });
  const used = await post(notes, { amount: 30_000, reason: "She leaves early" });
  await send(office, people.manager, `PATCH /contacts/${tenant.id}`, {
    to: "2079-12-20",
  });
  await quiet();
  await post(`${building}/fee-corrections`, { invoiceIds: [id], usedNoteIds: [used.id] });
  await quiet();
}
