/**
 * Adds the data that releases have from format 11 on: an account without a password, an administrator's change of an
 * address, a reason with its author, and an answer that is stored with its credit note's invoice.
 */
import { type House, report, send } from "./activity.ts";
import type { Office } from "./books.ts";
import { creditLeavingTenant } from "./promises.ts";

/** An unverified account that was registered twice, in the stored formats 11 to 13 with `PASSWORD` and another one. */
export const CONTESTED = "connie.contested@example.com";

export async function awaitProofs(house: House, office: Office): Promise<void> {
  await registerTwice(house);
  await deferWithReason(house);
  await answerAllNotes(office);
}

async function registerTwice(house: House): Promise<void> {
  const { rest, people } = house;
  const register = () => rest.ok(201, rest.post("/auth/register", { email: CONTESTED }));
  const { body } = await register();
  await register();
  await send(house, people.admin, `POST /users/${body.id}/email`, {
    email: "connie.corrected@example.com",
  });
}

async function deferWithReason(house: House): Promise<void> {
  const { id } = await report(house, "The gutter overflows");
  await send(house, house.people.staff, `POST /tickets/${id}/transitions`, {
    to: "deferred",
    deferUntil: "2080-06-01T08:00:00Z",
    reason: "The scaffold comes in June.",
    cancelVisit: true,
  });
}

async function answerAllNotes(office: Office): Promise<void> {
  const names = { unit: "F1", tenant: "Alma Asked", plan: "Cellar" };
  const { invoiceId, noteId } = await creditLeavingTenant(office, names);
  await office.post(`${office.building}/fee-corrections`, {
    invoiceIds: [invoiceId],
    discounts: [`${noteId}:2000`],
  });
  await office.quiet();
}
