/**
 * Recognises the payment provider's payouts among the incoming transfers of a bank statement, so that they are not
 * mistaken for a payer's money.
 */
import type { Tx } from "#backbone";
import { DAY_MS, earlier, later } from "#backbone/basics";
import { payoutsInTransit, unallocated } from "../ledger/accounts.ts";
import { credit, debit, postEntry } from "../ledger/postings.ts";
import type { ProviderPayoutDoc } from "./model.ts";
import { providerPayouts } from "./repository.ts";

export interface BankCredit {
  _id: string;
  buildingId: string;
  day: string;
  amount: number;
  currency: string;
  name: string | null;
  text: string;
}

/**
 * Returns the first and last day on which a payout may appear on a bank statement: from 4 days before its announced
 * arrival to 10 days after.
 */
export const computeArrivalWindow = ({
  arrivesAt,
}: Pick<ProviderPayoutDoc, "arrivesAt">): [string, string] => [
  earlier(arrivesAt, 4 * DAY_MS)
    .toISOString()
    .slice(0, 10),
  later(arrivesAt, 10 * DAY_MS)
    .toISOString()
    .slice(0, 10),
];

/**
 * Returns whether an incoming bank transfer is this payout. Besides the amount and the day, its sender or text must
 * contain one of the payout's `marks`, such as "Stripe", because a resident may send the same amount.
 */
export function matchesPayout(payout: ProviderPayoutDoc, entry: BankCredit): boolean {
  const [firstDay, lastDay] = computeArrivalWindow(payout);
  const searchText = `${entry.name ?? ""} ${entry.text}`.toLowerCase();
  return (
    (payout.buildingId ?? entry.buildingId) === entry.buildingId &&
    payout.amount === entry.amount &&
    payout.currency === entry.currency &&
    entry.day >= firstDay &&
    entry.day <= lastDay &&
    payout.marks.some((mark) => searchText.includes(mark.toLowerCase()))
  );
}

const postPayout = (
  tx: Tx<"billing">,
  cause: string,
  { _id: id, buildingId, amount, currency, day }: BankCredit,
): Promise<boolean> =>
  postEntry(tx, {
    cause: `${cause}/${id}`,
    lines: [debit(unallocated(buildingId), amount), credit(payoutsInTransit, amount)],
    subject: { type: "transfer", id },
    currency,
    buildingId,
    movedOn: day,
  });

/**
 * Finds the payouts among incoming bank transfers, and marks them as arrived. The caller posts every incoming transfer
 * to `unallocated`, so this function moves a payout's amount on to `payouts_in_transit`. If no transfer is a payout, it
 * costs only one query.
 * @returns a map from a bank transfer's id to the id of its payout
 */
export async function bookPayoutsOnStatement(
  tx: Tx<"billing">,
  entries: readonly BankCredit[],
): Promise<Map<string, string>> {
  const payouts = providerPayouts(tx);
  const payoutsUnderWay = await payouts
    .find(
      { status: "in_transit", amount: { $in: entries.map(({ amount }) => amount) } },
      { sort: { arrivesAt: 1 } },
    )
    .toArray();
  const payoutIdByCredit = new Map<string, string>();
  for (const payout of payoutsUnderWay) {
    const entry = entries.find(
      (candidate) =>
        !payoutIdByCredit.has(candidate._id) && matchesPayout(payout, candidate),
    );
    if (!entry) continue;
    payoutIdByCredit.set(entry._id, payout._id);
    await payouts.updateOne(
      { _id: payout._id },
      { $set: { status: "arrived", updatedAt: tx.now }, $inc: { version: 1 } },
    );
    await postPayout(tx, `provider.payout_arrived/${payout._id}`, entry);
  }
  return payoutIdByCredit;
}

/**
 * Undoes the arrival of a payout, because its bank transfer was withdrawn. The payout is then in transit until another
 * statement shows it.
 */
export async function releasePayout(
  tx: Tx<"billing">,
  payoutId: string,
  entry: BankCredit,
): Promise<void> {
  await providerPayouts(tx).updateOne(
    { _id: payoutId, status: "arrived" },
    { $set: { status: "in_transit", updatedAt: tx.now }, $inc: { version: 1 } },
  );
  await postPayout(tx, `provider.payout_withdrawn/${payoutId}`, {
    ...entry,
    amount: -entry.amount,
  });
}
