/** The law of the bank account: however late the bank shows a payment, the ledger counts it once. */
import { addDays, toLocalDay } from "../../../services/billing/documents/basics/days.ts";
import { camt } from "../camt.ts";
import { sum } from "./steps.ts";

/** Lists what was paid from the bank account to providers and residents, each with the id of its record as text. */
async function listPayments({ billing }) {
  const runs = await billing("payout_runs").find().toArray();
  const refunds = await billing("postings")
    .find({ cause: /^refund\.paid_otherwise/, account: /^bank:/ })
    .toArray();
  return [
    ...runs.flatMap(({ _id, payouts }) =>
      payouts.map(({ providerId, amount }) => ({ text: `${_id}/${providerId}`, amount })),
    ),
    ...refunds.map(({ entryId, amount }) => ({ text: entryId, amount: -amount })),
  ];
}

/** Imports the debits of the payments 15 to 54 days late, answers all questions, and compares the two balances. */
export async function findBrokenBankLaws(house): Promise<string[]> {
  const { manager, buildingId, attempt, billing } = house;
  const building = `/buildings/${buildingId}`;
  const shownIds = await billing("transfers").distinct("text");
  const today = toLocalDay(house.clock(), "Europe/Berlin");
  const entries = (await listPayments(house))
    .filter(({ text }) => !shownIds.includes(text))
    .map(({ text, amount }, index) => ({
      amount: (amount / 100).toFixed(2),
      direction: "DBIT",
      day: addDays(today, 15 + ((7 * index) % 40)),
      text,
    }));
  if (entries.length === 0) return [];
  const file = Buffer.from(camt(entries));
  await attempt(manager, "POST", `${building}/statements?name=late.xml`, file);
  await house.calm();
  const waiting = await house.list(`${building}/transfers?status=open&direction=out`);
  for (const { id, text } of waiting)
    await attempt(manager, "POST", `/transfers/${id}/confirm`, { recordedIds: [text] });
  const ledger = sum(
    await billing("postings")
      .find({ account: /^bank:/ })
      .toArray(),
  );
  const bank = sum(await billing("transfers").find().toArray());
  return ledger === bank ? [] : [`the ledger has ${ledger}, and the bank ${bank}`];
}
