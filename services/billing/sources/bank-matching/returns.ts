/**
 * Finds the credit (incoming transfer) that a debit reverses. The debit may be larger than the credit, because the bank
 * may have added its fee.
 */

import type { AccountsTx } from "../../books/payers/repository.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import { mentionsReversal } from "../../documents/bank-files/table/words.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { listPossibleNumbers, listReferences } from "./mentions.ts";

/**
 * The maximum number of credits that one query loads. This limits the work if thousands of payers have paid the
 * reversed amount.
 */
const MAX_CANDIDATES = 50;
const RETURNABLE_STATUSES: TransferDoc["status"][] = ["open", "matched", "ignored"];
/**
 * The bank fee that a reversal may include however small the debit is, in minor units. For debits above €250 the limit
 * is a tenth of the debit instead. The flat limit exists because banks charge fixed fees, which can be a large part of
 * a small debit.
 */
const MAX_FLAT_FEE = 2_500;

const computeTenth = ({ amount }: TransferDoc): number => Math.floor(-amount / 10);
const computeMaxFee = (debit: TransferDoc): number =>
  Math.max(MAX_FLAT_FEE, computeTenth(debit));

/** Returns the bank's fee in a reversal, which is the amount by which the debit exceeds the credit. */
export const computeReturnFee = (debit: TransferDoc, credit: TransferDoc): number =>
  Math.abs(debit.amount) - credit.amount;

/** Returns true if the debit could be the reversal of the credit. */
export const couldReverse = (debit: TransferDoc, credit: TransferDoc): boolean =>
  debit.amount < 0 &&
  credit.amount > 0 &&
  computeReturnFee(debit, credit) >= 0 &&
  computeReturnFee(debit, credit) <= computeMaxFee(debit) &&
  credit.currency === debit.currency &&
  credit.buildingId === debit.buildingId &&
  !credit.isCash &&
  RETURNABLE_STATUSES.includes(credit.status);

/**
 * Scores how likely it is that a debit reverses a credit, from their bank reference, payment reference, IBAN and text.
 * The score is 0 if nothing connects them, or if their IBANs differ. If the debit includes a fee, the IBAN alone or the
 * text alone is not enough, and the fee may be at most a tenth of the debit.
 */
function scoreSimilarity(debit: TransferDoc, credit: TransferDoc): number {
  const { iban, text, references, booking } = credit;
  if (iban && debit.iban && iban !== debit.iban) return 0;
  const score =
    8 * Number(!!booking?.reference && booking.reference === debit.booking?.reference) +
    4 * Number(references.some((reference) => debit.references.includes(reference))) +
    2 * Number(iban !== null && iban === debit.iban) +
    Number(text !== "" && text === debit.text);
  const fee = computeReturnFee(debit, credit);
  if (fee === 0) return 2 * score;
  return score > 2 && fee <= computeTenth(debit) ? 2 * score - 1 : 0;
}

/**
 * Picks the credit that a debit reverses: the newest of the credits that resemble the debit most. Returns undefined if
 * no credit resembles it, or if the best candidates differ in payer or amount.
 */
export function pickReturnedCredit(
  debit: TransferDoc,
  credits: readonly TransferDoc[],
): TransferDoc | undefined {
  const candidates = credits.filter(
    (credit) => couldReverse(debit, credit) && credit.day <= debit.day,
  );
  const bestScore = Math.max(
    1,
    ...candidates.map((credit) => scoreSimilarity(debit, credit)),
  );
  const bestCredits = candidates.filter(
    (credit) => scoreSimilarity(debit, credit) === bestScore,
  );
  const getPayerKey = ({ parts, invoiceId, iban, name }: TransferDoc) =>
    parts?.map(({ accountId }) => accountId).join() || (invoiceId ?? iban ?? name);
  const getSortKey = ({ day, _id }: TransferDoc): string => day + _id;
  return new Set(bestCredits.map((credit) => `${credit.amount} ${getPayerKey(credit)}`))
    .size === 1
    ? bestCredits.sort((a, b) => (getSortKey(a) < getSortKey(b) ? 1 : -1))[0]
    : undefined;
}

const buildCreditFilter = (debit: TransferDoc) => ({
  buildingId: debit.buildingId,
  currency: debit.currency,
  day: { $lte: debit.day },
  amount: {
    $lte: -debit.amount,
    $gte: Math.max(1, -debit.amount - computeMaxFee(debit)),
  },
});

/**
 * Returns whether a debit may be a reversal although the bank has not marked it as one. Its text must have a word such
 * as `Rücklastschrift`. It must also have the reference or the IBAN of a fitting credit, or name one of our invoices,
 * because the credit may be imported later.
 * @param buildingIds the buildings that use the debit's bank account
 */
export async function mayBeReversal(
  tx: AccountsTx,
  debit: TransferDoc,
  buildingIds: readonly string[],
): Promise<boolean> {
  const { text, iban } = debit;
  if (!mentionsReversal(text)) return false;
  const references = { $in: listReferences(debit) };
  const sign =
    (await transfers(tx).findOne({
      ...buildCreditFilter(debit),
      status: { $ne: "returned" },
      $or: [{ references }, ...(iban ? [{ iban }] : [])],
    })) ??
    (await invoices(tx).findOne({
      buildingId: { $in: buildingIds },
      $or: [{ reference: references }, { number: { $in: listPossibleNumbers(text) } }],
    }));
  return sign !== null;
}

/**
 * Loads the credits that a debit could reverse, sorted by how close their amount is to the debit's, and then newest
 * first.
 * @param onlySimilar if true, a credit must also share a reference, the IBAN or the text with the debit
 */
export function findReturnableCredits(
  tx: AccountsTx,
  debit: TransferDoc,
  onlySimilar: boolean,
): Promise<TransferDoc[]> {
  const { amount, iban, text, references, booking } = debit;
  const similarityFilters = [
    { references: { $in: references } },
    ...(iban ? [{ iban }] : []),
    ...(text ? [{ text, amount: -amount }] : []),
    ...(booking?.reference ? [{ "booking.reference": booking.reference }] : []),
  ];
  return transfers(tx)
    .find(
      {
        ...buildCreditFilter(debit),
        status: { $in: RETURNABLE_STATUSES },
        isCash: { $ne: true },
        ...(onlySimilar && { $or: similarityFilters }),
      },
      { sort: { amount: -1, day: -1 }, limit: MAX_CANDIDATES },
    )
    .toArray();
}

/**
 * Returns the credits that a debit may reverse, for a manager to choose from. Credits that resemble the debit come
 * first.
 */
export async function suggestReturns(
  tx: AccountsTx,
  debit: TransferDoc,
): Promise<TransferDoc[]> {
  const credits = [
    ...(await findReturnableCredits(tx, debit, true)),
    ...(await findReturnableCredits(tx, debit, false)),
  ];
  return [...new Map(credits.map((credit) => [credit._id, credit])).values()];
}
