/** Books the movements of an account at the provider, as far as no payment or transfer of ours does that. */
import type { Tx } from "#backbone";
import { lookAt } from "../card-payments/look.ts";
import type { PaymentDoc, Purse } from "../card-payments/model.ts";
import type { Movement } from "../card-payments/provider.ts";
import { payments } from "../card-payments/repository.ts";
import { type Account, fees, providerOther } from "../ledger/accounts.ts";
import { feeCause, getClearingAccount } from "../ledger/card-entries.ts";
import { credit, debit, type Entry, postEntries } from "../ledger/postings.ts";
import type { ProviderTransferDoc } from "./model.ts";
import { providerTransfers } from "./repository.ts";

export interface Owned {
  movement: Movement;
  payment: PaymentDoc | undefined;
  transfer: ProviderTransferDoc | undefined;
}

/** Adds to each movement the payment or transfer that it belongs to. */
export async function withOwners(
  tx: Tx<"billing">,
  movements: readonly Movement[],
): Promise<Owned[]> {
  const found = await payments(tx)
    .find({
      "provider.ref": { $in: movements.flatMap(({ paymentRef }) => paymentRef ?? []) },
    })
    .toArray();
  const transfers = await providerTransfers(tx)
    .find({ _id: { $in: movements.flatMap(({ transferId }) => transferId ?? []) } })
    .toArray();
  return movements.map((movement) => ({
    movement,
    payment: found.find(({ provider }) => provider?.ref === movement.paymentRef),
    transfer: transfers.find(({ _id }) => _id === movement.transferId),
  }));
}

const OF_A_PAYMENT: readonly Movement["kind"][] = ["charge", "refund", "dispute"];

/** A payment in another currency than the account's is booked in its own, which is not what has moved here. */
const isPaymentsOwn = ({ movement, payment }: Owned): boolean =>
  payment?.currency === movement.currency && OF_A_PAYMENT.includes(movement.kind);

/** Pure. @param home the building for what belongs to no payment */
export function entriesOf(purse: Purse, home: string, owned: Owned): Entry[] {
  const { movement, payment, transfer } = owned;
  const { ref, kind, amount, fee, currency, at } = movement;
  const buildingId = (payment ?? transfer)?.buildingId ?? home;
  const subject = payment?.subject ?? { type: "provider" as const, id: buildingId };
  const taken = (cause: string, to: Account, sum: number): Entry => ({
    cause,
    lines: [debit(to, sum), credit(getClearingAccount(purse), sum)],
    subject,
    currency,
    buildingId,
    payer: payment?.account,
    movedOn: at,
  });
  const feeAs = (cause: string): Entry => taken(cause, fees(purse.name), fee);
  const ownFee = feeAs(`provider.fee/${ref}`);
  // The payment's job books these fees too, under the same causes.
  if (payment && isPaymentsOwn(owned) && kind === "charge")
    return [feeAs(feeCause(payment._id))];
  if (isPaymentsOwn(owned))
    return [kind === "dispute" ? feeAs(`dispute.fee/${ref}`) : ownFee];
  if (movement.payout || (transfer && kind === "transfer")) return [ownFee];
  return kind === "fee"
    ? [taken(`provider.fee/${ref}`, fees(purse.name), fee - amount)]
    : [ownFee, taken(`provider.other/${ref}`, providerOther(purse.name), -amount)];
}

export async function bookMovements(
  tx: Tx<"billing">,
  purse: Purse,
  home: string,
  movements: readonly Movement[],
): Promise<void> {
  const owned = await withOwners(tx, movements);
  const entries = owned.flatMap((one) => entriesOf(purse, home, one));
  await postEntries(tx, [
    ...new Map(entries.map((entry) => [entry.cause, entry])).values(),
  ]);
  // This finds the refunds and disputes whose webhooks were lost.
  const changed = owned.flatMap(
    ({ movement, payment }) => (movement.kind !== "charge" && payment) || [],
  );
  await tx.schedule(...[...new Set(changed)].map((payment) => lookAt(payment, tx.now)));
}
