/**
 * Decides how much of a wrong invoice's credit notes is a discount that the corrected invoice must keep. Only the
 * manager knows this, and sends it as `discounts`. Without `discounts`, billing guesses as release 1.6.0 did. Never
 * change that guess, because applications rely on it. This file does not access the database.
 */
import type { Span } from "./calendar.ts";
import type { Pricing } from "./plan.ts";
import {
  type GrantedDiscount,
  listRemovedDays,
  type ReplacedInvoice,
} from "./rebates.ts";
import type { CreditNote, FeeInvoice } from "./unit-history.ts";

export interface NoteAnswers {
  usedNoteIds?: string[] | undefined;
  keptNoteIds?: string[] | undefined;
  discounts?: string[] | undefined;
  askAllNotes?: boolean | undefined;
}

/** Returns pairs of a credit note's id and its discount in minor units. */
export const parseDiscounts = ({ discounts = [] }: NoteAnswers): [string, number][] =>
  discounts.map((answer) => {
    const [id = "", amount] = answer.split(":");
    return [id, Number(amount)];
  });

export interface NoteDecision {
  grant: GrantedDiscount;
  /** The credit notes for which the manager must say how much is a discount on top of the right fee. */
  notes?: CreditNote[];
  /**
   * The data for a deprecated yes/no question to the manager: was each credit note a refund for `removedDays`, the
   * invoiced days that the payer doesn't owe?
   */
  question?: { removedDays: Span[]; creditNotes: (CreditNote & { isUsed: boolean })[] };
}

export const sumNotes = (notes: readonly CreditNote[]): number =>
  notes.reduce((sum, { amount }) => sum + amount, 0);

/**
 * Returns the credit notes that refunded days which the payer doesn't owe, such as the days after a sale. The manager
 * names these notes in `usedNoteIds`. By default, the notes that are marked as a mistake are returned, except those in
 * `keptNoteIds`. API clients rely on this default.
 */
function selectNotesForRemovedDays(
  notes: readonly CreditNote[],
  { usedNoteIds = [], keptNoteIds = [] }: NoteAnswers,
): CreditNote[] {
  const usedNotes = notes.filter(({ id }) => usedNoteIds.includes(id));
  if (usedNotes.length > 0) return usedNotes;
  return notes.filter(({ id, isMistake }) => isMistake && !keptNoteIds.includes(id));
}

/**
 * Decides how much of an invoice's credit notes carries over to the invoices that replace it.
 * @param granted the discount that the invoice's own credit notes have granted, not counting reversed overcharges
 * @throws the errors of `priceDays`
 */
export function decideNotes(
  invoice: FeeInvoice,
  granted: number,
  {
    pricing,
    replacedInvoices,
    answers,
  }: {
    pricing: Pricing;
    replacedInvoices: readonly ReplacedInvoice[];
    answers: NoteAnswers;
  },
): NoteDecision {
  const { unitId, accountId, number, total, credited = 0, rebate = 0 } = invoice;
  const unit = pricing.units.find((candidate) => candidate.unitId === unitId);
  if (number === null || !unit) return { grant: { granted } };
  const previousInvoice = replacedInvoices.findLast(
    (candidate) => candidate.unitId === unitId && candidate.accountId === accountId,
  );
  const inheritedNotes = (rebate > 0 && previousInvoice?.notes) || [];
  const notes = [...inheritedNotes, ...(invoice.notes ?? [])];
  // A rebate is a discount carried over from a replaced invoice. Release 1.3.0 did not store it on the replaced
  // invoice, so if no such invoice is found, the amount is taken from this invoice.
  const legacyRebate = previousInvoice ? 0 : rebate;
  const discounts = new Map(parseDiscounts(answers));
  const { confirmedNotes } = invoice;
  if (
    (notes.length > 0 || confirmedNotes) &&
    notes.every(({ id }) => discounts.has(id))
  ) {
    const discount = notes.reduce(
      (sum, { id }) => sum + (discounts.get(id) ?? 0),
      confirmedNotes?.discount ?? 0,
    );
    // An earlier correction guessed that the credit notes of the replaced invoice (`inheritedNotes`) were discounts.
    // The manager has now entered the real discounts, so the guessed amount is subtracted.
    const guessedDiscount = Math.min(rebate, sumNotes(inheritedNotes));
    return {
      grant: {
        granted: legacyRebate + discount - guessedDiscount,
        isDiscountConfirmed: true,
      },
      notes,
    };
  }
  const price = total + rebate - credited + granted;
  const removedDays = listRemovedDays(unit, invoice);
  const needsAnswer = notes.length > 0 && removedDays.length > 0;
  const usedNotes = needsAnswer ? selectNotesForRemovedDays(notes, answers) : [];
  const otherNotes = notes.filter((note) => !usedNotes.includes(note));
  // `usedAmount` is the part of the discount that the payer loses, because it refunded days that are now removed from
  // the invoice. It can't exceed the total discount. Credit notes that were given as goodwill are excluded, so that the
  // payer keeps them.
  const goodwill = sumNotes(otherNotes.filter(({ isMistake }) => !isMistake));
  const usedAmount = Math.max(
    0,
    Math.min(sumNotes(usedNotes), granted + sumNotes(inheritedNotes) - goodwill),
  );
  const undecidedNoteIds = otherNotes
    .map(({ id }) => id)
    .filter((id) => !answers.keptNoteIds?.includes(id));
  const creditNotes = notes.map((note) => ({
    ...note,
    isUsed: usedNotes.includes(note),
  }));
  return {
    grant: {
      granted: legacyRebate + granted - usedAmount,
      ...(usedAmount > 0 && { mistake: { amount: usedAmount, price } }),
      ...(undecidedNoteIds.length > 0 && { undecidedNoteIds }),
    },
    notes,
    ...(needsAnswer && { question: { removedDays, creditNotes } }),
  };
}
