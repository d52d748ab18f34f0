/**
 * Adds the data about money and rooms that releases have from format 13 on: disputes with an answer or a decision in
 * part, a provider's repayment, a failed refund, and a booking in a closed time.
 */
import { CARD, createPaymentClient } from "#harness/paying";
import type { Body } from "#harness/product";
import { book, type House, send } from "./activity.ts";
import type { Office } from "./books.ts";
import { bookJob } from "./jobs.ts";
import { PASSWORD } from "./recording.ts";

export async function addDisputes(house: House, { quiet }: Office): Promise<void> {
  await repayDebt(house);
  await disputeJobs(house);
  await failRefund(house, quiet);
  await closeBookedRoom(house);
  await quiet();
}

async function repayDebt(house: House): Promise<void> {
  const { manager, resident } = house.people;
  const { items } = (await house.rest.as(resident).get("/jobs?status=completed")).body;
  const { id } = items.find(({ amount }: Body) => amount === 8_000);
  const repayment = { outcome: "repaid", amount: 500 };
  await send(house, manager, `POST /provider-debts/${id}/clear`, repayment);
}

async function disputeJobs(house: House): Promise<void> {
  const { manager, resident } = house.people;
  const clara = await house.rest.login("clara.clean@example.com", PASSWORD);
  async function dispute(inDays: number): Promise<string> {
    const job = `/jobs/${(await bookJob(house, clara, inDays * 24)).id}`;
    await send(house, clara, `POST ${job}/transitions`, { to: "delivered" });
    await send(house, resident, `POST ${job}/transitions`, {
      to: "disputed",
      reason: "Two windows were left out.",
    });
    await send(house, clara, `POST ${job}/answer`, { text: "They were locked." });
    return job;
  }
  await dispute(22);
  await send(house, manager, `POST ${await dispute(23)}/transitions`, {
    to: "completed",
    refundAmount: 2_500,
    reason: "Four of six windows were cleaned.",
  });
}

async function failRefund(house: House, quiet: Office["quiet"]): Promise<void> {
  const { manager, resident } = house.people;
  const { id } = await book(house, "Workshop", 1_500);
  await createPaymentClient(house.rest).payFor(resident, id, CARD.keepsRefunds);
  await quiet();
  await send(house, manager, `POST /bookings/${id}/cancel`, { reason: "No power." });
}

async function closeBookedRoom(house: House): Promise<void> {
  const { resourceId, from } = await book(house, "Library", 0);
  await send(house, house.people.manager, `PATCH /resources/${resourceId}`, {
    exceptions: [{ date: from.slice(0, 10), hours: [] }],
    affected: "keep",
    reason: "The floor is being sanded.",
  });
}
