/**
 * Adds the data that releases have from format 10 on: a visit time, a ticket that awaits a reply, a refund for a
 * cancellation, and a discount that a manager has confirmed.
 */
import { DAY_MS } from "#backbone/basics";
import { createPaymentClient } from "#harness/paying";
import { book, type House, report, send } from "./activity.ts";
import type { Office } from "./books.ts";

export async function makePromises(house: House, office: Office): Promise<void> {
  await promiseVisit(house);
  await cancelPaidBooking(house, office);
  await confirmDiscount(office);
}

async function promiseVisit(house: House): Promise<void> {
  const { resident, staff } = house.people;
  const ticket = `/tickets/${(await report(house, "The blind is stuck")).id}`;
  const visitAt = new Date(Date.now() + 2 * DAY_MS);
  await send(house, staff, `PATCH ${ticket}`, { visitAt });
  await send(house, resident, `POST ${ticket}/comments`, { body: "Please ring twice." });
}

async function cancelPaidBooking(house: House, { quiet }: Office): Promise<void> {
  const { resident, manager } = house.people;
  const { id } = await book(house, "Music room", 2_000);
  await createPaymentClient(house.rest).payFor(resident, id);
  await quiet();
  await send(house, manager, `POST /bookings/${id}/cancel`, { reason: "A burst pipe." });
  await quiet();
}

/**
 * Charges a tenant a fee of €310, gives her a credit note of €230, and lets her leave after ten days.
 * @returns the ids of the invoice and the credit note
 */
export async function creditLeavingTenant(
  office: Office,
  names: Record<"unit" | "tenant" | "plan", string>,
): Promise<Record<"invoiceId" | "noteId", string>> {
  const { building, people, post, list, quiet } = office;
  const from = "2079-01-01";
  const { id: unitId } = await post(`${building}/units`, {
    name: names.unit,
    firstDay: from,
  });
  const tenant = await post(`/units/${unitId}/contacts`, {
    name: names.tenant,
    relation: "tenant",
    from,
  });
  const plan = await post(`${building}/charge-plans`, {
    name: names.plan,
    basis: "unit",
    amount: 31_000,
    interval: "month",
    from: "2079-12-01",
    payer: "tenant",
  });
  const run = await post(`/charge-plans/${plan.id}/runs`, { period: "2079-12" });
  await post(`/charge-runs/${run.id}/issue`);
  await quiet();
  const [account] = await list(
    `${building}/payer-accounts?q=${encodeURIComponent(names.tenant)}`,
  );
  const [{ id }] = await list(`/invoices?accountId=${account.id}&status=issued`);
  const note = await post(`/invoices/${id}/credit-notes`, {
    amount: 23_000,
    reason: "She leaves early, and the gate was broken",
  });
  await send(office, people.manager, `PATCH /contacts/${tenant.id}`, {
    to: "2079-12-10",
  });
  await quiet();
  return { invoiceId: id, noteId: note.id };
}

/** Corrects a fee that has a credit note of €230, of which the manager declares €20 a discount. */
async function confirmDiscount(office: Office): Promise<void> {
  const names = { unit: "E1", tenant: "Dora Discount", plan: "Garage" };
  const { invoiceId, noteId } = await creditLeavingTenant(office, names);
  await office.post(`${office.building}/fee-corrections`, {
    invoiceIds: [invoiceId],
    discounts: [`${noteId}:2000`],
  });
  await office.quiet();
}
