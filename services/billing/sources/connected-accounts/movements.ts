/**
 * Books the balance movements of an account at the payment provider that billing's payments and transfers don't book
 * themselves, such as fees.
 */
import type { Tx } from "#backbone";
import { type Account, fees, providerOther } from "../../books/ledger/accounts.ts";
import { buildFeeCause, getClearingAccount } from "../../books/ledger/card-entries.ts";
import { credit, debit, type Entry, postEntries } from "../../books/ledger/postings.ts";
import type { PaymentDoc, ProviderAccount } from "../../documents/card-payments/model.ts";
import { buildPollJob } from "../../documents/card-payments/poll-job.ts";
import type { BalanceMovement } from "../../documents/card-payments/provider.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import type { ProviderTransferDoc } from "./model.ts";
import { providerTransfers } from "./repository.ts";

export interface LinkedMovement {
  movement: BalanceMovement;
  payment: PaymentDoc | undefined;
  transfer: ProviderTransferDoc | undefined;
}

/** Loads for each movement the payment or transfer that caused it, if billing knows one. */
export async function linkMovements(
  tx: Tx<"billing">,
  movements: readonly BalanceMovement[],
): Promise<LinkedMovement[]> {
  const linkedPayments = await payments(tx)
    .find({
      "provider.ref": { $in: movements.flatMap(({ paymentRef }) => paymentRef ?? []) },
    })
    .toArray();
  const transfers = await providerTransfers(tx)
    .find({ _id: { $in: movements.flatMap(({ transferId }) => transferId ?? []) } })
    .toArray();
  return movements.map((movement) => ({
    movement,
    payment: linkedPayments.find(({ provider }) => provider?.ref === movement.paymentRef),
    transfer: transfers.find(({ _id }) => _id === movement.transferId),
  }));
}

const PAYMENT_MOVEMENT_KINDS: readonly BalanceMovement["kind"][] = [
  "charge",
  "refund",
  "dispute",
];

/**
 * Returns whether the ledger already has this balance movement, because it is a charge, refund or dispute that was
 * booked with its payment. It returns false if the provider has converted the currency, because the payment was booked
 * only in its original currency.
 */
const isBookedWithPayment = ({ movement, payment }: LinkedMovement): boolean =>
  payment?.currency === movement.currency &&
  PAYMENT_MOVEMENT_KINDS.includes(movement.kind);

/**
 * Builds the ledger entries for one balance movement.
 * @param defaultBuildingId the building that gets a movement that belongs to no payment or transfer
 */
export function buildMovementEntries(
  providerAccount: ProviderAccount,
  defaultBuildingId: string,
  linkedMovement: LinkedMovement,
): Entry[] {
  const { movement, payment, transfer } = linkedMovement;
  const { ref, kind, amount, fee, currency, at } = movement;
  const buildingId = (payment ?? transfer)?.buildingId ?? defaultBuildingId;
  const subject = payment?.subject ?? { type: "provider" as const, id: buildingId };
  const buildEntry = (cause: string, debitAccount: Account, sum: number): Entry => ({
    cause,
    lines: [debit(debitAccount, sum), credit(getClearingAccount(providerAccount), sum)],
    subject,
    currency,
    buildingId,
    payer: payment?.account,
    movedOn: at,
  });
  const buildFeeEntry = (cause: string): Entry =>
    buildEntry(cause, fees(providerAccount.name), fee);
  const feeEntry = buildFeeEntry(`provider.fee/${ref}`);
  // The job that polls the payment also posts the fees of charges and disputes. The entries here use the same
  // idempotency key (`cause`), so the ledger accepts each fee only once.
  if (payment && isBookedWithPayment(linkedMovement) && kind === "charge")
    return [buildFeeEntry(buildFeeCause(payment._id))];
  if (isBookedWithPayment(linkedMovement))
    return [kind === "dispute" ? buildFeeEntry(`dispute.fee/${ref}`) : feeEntry];
  if (movement.payout || (transfer && kind === "transfer")) return [feeEntry];
  return kind === "fee"
    ? [buildEntry(`provider.fee/${ref}`, fees(providerAccount.name), fee - amount)]
    : [
        feeEntry,
        buildEntry(`provider.other/${ref}`, providerOther(providerAccount.name), -amount),
      ];
}

export async function bookMovements(
  tx: Tx<"billing">,
  providerAccount: ProviderAccount,
  defaultBuildingId: string,
  movements: readonly BalanceMovement[],
): Promise<void> {
  const linkedMovements = await linkMovements(tx, movements);
  const entries = linkedMovements.flatMap((linkedMovement) =>
    buildMovementEntries(providerAccount, defaultBuildingId, linkedMovement),
  );
  await postEntries(tx, [
    ...new Map(entries.map((entry) => [entry.cause, entry])).values(),
  ]);
  // Payments with a movement other than their charge are polled, so that refunds and disputes are noticed even if their
  // webhooks were lost.
  const changedPayments = linkedMovements.flatMap(
    ({ movement, payment }) => (movement.kind !== "charge" && payment) || [],
  );
  await tx.schedule(
    ...[...new Set(changedPayments)].map((payment) => buildPollJob(payment, tx.now)),
  );
}
