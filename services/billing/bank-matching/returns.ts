/** Finds the credit that a debit takes back. The bank may have added its fee to the debit. */

import type { TransferDoc } from "../bank-files/model.ts";
import { transfers } from "../bank-files/repository.ts";
import type { Writer } from "../payers/repository.ts";

/** Bounds the work for a reversal of an amount that thousands have paid. */
const MAX_RETURNABLE = 50;
const RETURNABLE: TransferDoc["status"][] = ["open", "matched", "ignored"];
/** Minor units. A fee is a fixed sum, so it can be a large part of a small debit. */
const FLAT_FEE = 2_500;

const tenth = ({ amount }: TransferDoc): number => Math.floor(-amount / 10);
const maxFee = (debit: TransferDoc): number => Math.max(FLAT_FEE, tenth(debit));

/** What the debit takes beyond the credit. */
export const feeBetween = (debit: TransferDoc, credit: TransferDoc): number =>
  Math.abs(debit.amount) - credit.amount;

/** Whether a debit can be the return of a credit. */
export const canReturn = (debit: TransferDoc, credit: TransferDoc): boolean =>
  debit.amount < 0 &&
  credit.amount > 0 &&
  feeBetween(debit, credit) >= 0 &&
  feeBetween(debit, credit) <= maxFee(debit) &&
  credit.currency === debit.currency &&
  credit.buildingId === debit.buildingId &&
  !credit.isCash &&
  RETURNABLE.includes(credit.status);

/** 0: nothing shows that the two belong together. With a fee, the amount is no evidence, so one weak sign is not enough. */
function rateLikeness(debit: TransferDoc, credit: TransferDoc): number {
  const { iban, text, references, booking } = credit;
  if (iban && debit.iban && iban !== debit.iban) return 0;
  const signs =
    8 * Number(!!booking?.reference && booking.reference === debit.booking?.reference) +
    4 * Number(references.some((one) => debit.references.includes(one))) +
    2 * Number(iban !== null && iban === debit.iban) +
    Number(text !== "" && text === debit.text);
  const fee = feeBetween(debit, credit);
  if (fee === 0) return 2 * signs;
  return signs > 2 && fee <= tenth(debit) ? 2 * signs - 1 : 0;
}

/** The credit that a reversal takes back: the newest of those that resemble it most, if they agree in payer and amount. */
export function returnedBy(
  debit: TransferDoc,
  credits: readonly TransferDoc[],
): TransferDoc | undefined {
  const possible = credits.filter((one) => canReturn(debit, one) && one.day <= debit.day);
  const most = Math.max(1, ...possible.map((one) => rateLikeness(debit, one)));
  const best = possible.filter((one) => rateLikeness(debit, one) === most);
  const payerOf = ({ parts, invoiceId, iban, name }: TransferDoc) =>
    parts?.map(({ accountId }) => accountId).join() || (invoiceId ?? iban ?? name);
  const ageOf = ({ day, _id }: TransferDoc): string => day + _id;
  return new Set(best.map((one) => `${one.amount} ${payerOf(one)}`)).size === 1
    ? best.sort((a, b) => (ageOf(a) < ageOf(b) ? 1 : -1))[0]
    : undefined;
}

/** The credits nearest to a debit's amount, the newest first. @param isAlike only those that have more in common with it */
export function findReturnable(
  tx: Writer,
  debit: TransferDoc,
  isAlike: boolean,
): Promise<TransferDoc[]> {
  const { buildingId, amount, currency, day, iban, text, references, booking } = debit;
  const alike = [
    { references: { $in: references } },
    ...(iban ? [{ iban }] : []),
    ...(text ? [{ text, amount: -amount }] : []),
    ...(booking?.reference ? [{ "booking.reference": booking.reference }] : []),
  ];
  return transfers(tx)
    .find(
      {
        buildingId,
        currency,
        day: { $lte: day },
        amount: { $lte: -amount, $gte: Math.max(1, -amount - maxFee(debit)) },
        status: { $in: RETURNABLE },
        isCash: { $ne: true },
        ...(isAlike && { $or: alike }),
      },
      { sort: { amount: -1, day: -1 }, limit: MAX_RETURNABLE },
    )
    .toArray();
}

/** For a person to choose from. Those that resemble the debit come first. */
export async function suggestReturns(
  tx: Writer,
  debit: TransferDoc,
): Promise<TransferDoc[]> {
  const all = [
    ...(await findReturnable(tx, debit, true)),
    ...(await findReturnable(tx, debit, false)),
  ];
  return [...new Map(all.map((one) => [one._id, one])).values()];
}
