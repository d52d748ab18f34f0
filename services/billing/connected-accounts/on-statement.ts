/** Recognises the provider's payouts among the credits of a bank statement, so that no payer is credited with one. */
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

/** The first and last day on which a bank may book a payout. */
export const daysOf = ({
  arrivesAt,
}: Pick<ProviderPayoutDoc, "arrivesAt">): [string, string] => [
  earlier(arrivesAt, 4 * DAY_MS)
    .toISOString()
    .slice(0, 10),
  later(arrivesAt, 10 * DAY_MS)
    .toISOString()
    .slice(0, 10),
];

/** The amount alone is not enough, since a resident may send the same. Pure. */
export function isPayout(payout: ProviderPayoutDoc, entry: BankCredit): boolean {
  const [first, last] = daysOf(payout);
  const words = `${entry.name ?? ""} ${entry.text}`.toLowerCase();
  return (
    (payout.buildingId ?? entry.buildingId) === entry.buildingId &&
    payout.amount === entry.amount &&
    payout.currency === entry.currency &&
    entry.day >= first &&
    entry.day <= last &&
    payout.marks.some((mark) => words.includes(mark.toLowerCase()))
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
 * Books the credits that are payouts from `unallocated`, where the caller posts every credit, to `payouts_in_transit`.
 * A batch without one costs a single query.
 * @returns the id of the payout, by the id of its credit
 */
export async function bookPayoutsOnStatement(
  tx: Tx<"billing">,
  entries: readonly BankCredit[],
): Promise<Map<string, string>> {
  const payouts = providerPayouts(tx);
  const waiting = await payouts
    .find(
      { status: "in_transit", amount: { $in: entries.map(({ amount }) => amount) } },
      { sort: { arrivesAt: 1 } },
    )
    .toArray();
  const found = new Map<string, string>();
  for (const payout of waiting) {
    const entry = entries.find((one) => !found.has(one._id) && isPayout(payout, one));
    if (!entry) continue;
    found.set(entry._id, payout._id);
    await payouts.updateOne(
      { _id: payout._id },
      { $set: { status: "arrived", updatedAt: tx.now }, $inc: { version: 1 } },
    );
    await postPayout(tx, `provider.payout_arrived/${payout._id}`, entry);
  }
  return found;
}

/** The credit is withdrawn, so its payout is in transit until another statement shows it. */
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
