/**
 * Recognises the payment provider's payouts among the incoming transfers of a bank statement, so that they are not
 * mistaken for a payer's money.
 */
import type { Tx } from "#backbone";
import { DAY_MS, earlier, later } from "#backbone/basics";
import { payoutsInTransit, unallocated } from "../../books/ledger/accounts.ts";
import { credit, debit, postEntry } from "../../books/ledger/postings.ts";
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
export function matchesPayout(
  payout: ProviderPayoutDoc,
  bankCredit: BankCredit,
): boolean {
  const [firstDay, lastDay] = computeArrivalWindow(payout);
  const searchText = `${bankCredit.name ?? ""} ${bankCredit.text}`.toLowerCase();
  return (
    (payout.buildingId ?? bankCredit.buildingId) === bankCredit.buildingId &&
    payout.amount === bankCredit.amount &&
    payout.currency === bankCredit.currency &&
    bankCredit.day >= firstDay &&
    bankCredit.day <= lastDay &&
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
 * Finds the payment provider's payouts among incoming bank transfers, and marks them as arrived. The caller posts every
 * incoming transfer to the ledger account `unallocated`, and this function moves a payout's amount from there to
 * `payouts_in_transit`.
 * It makes only one query if no transfer is a payout.
 * @returns a map from a bank transfer's id to the id of its payout
 */
export async function bookPayoutsOnStatement(
  tx: Tx<"billing">,
  bankCredits: readonly BankCredit[],
): Promise<Map<string, string>> {
  const payouts = providerPayouts(tx);
  const inTransitPayouts = await payouts
    .find(
      { status: "in_transit", amount: { $in: bankCredits.map(({ amount }) => amount) } },
      { sort: { arrivesAt: 1 } },
    )
    .toArray();
  const payoutIdByCredit = new Map<string, string>();
  for (const payout of inTransitPayouts) {
    const bankCredit = bankCredits.find(
      (candidate) =>
        !payoutIdByCredit.has(candidate._id) && matchesPayout(payout, candidate),
    );
    if (!bankCredit) continue;
    payoutIdByCredit.set(bankCredit._id, payout._id);
    await payouts.updateOne(
      { _id: payout._id },
      { $set: { status: "arrived", updatedAt: tx.now }, $inc: { version: 1 } },
    );
    await postPayout(tx, `provider.payout_arrived/${payout._id}`, bankCredit);
  }
  return payoutIdByCredit;
}

/**
 * Undoes the arrival of a payout, because the bank statement that showed it was withdrawn as a mistaken import. The
 * payout is then in transit until another statement shows it.
 */
export async function undoPayoutArrival(
  tx: Tx<"billing">,
  payoutId: string,
  bankCredit: BankCredit,
): Promise<void> {
  await providerPayouts(tx).updateOne(
    { _id: payoutId, status: "arrived" },
    { $set: { status: "in_transit", updatedAt: tx.now }, $inc: { version: 1 } },
  );
  await postPayout(tx, `provider.payout_withdrawn/${payoutId}`, {
    ...bankCredit,
    amount: -bankCredit.amount,
  });
}
