/**
 * A payer owes the price of their days, less their discounts. Only the manager knows how much of a credit note is one.
 * Without `discounts`, billing guesses as release 1.6.0 did. Never change that guess, because applications rely on it. Pure.
 */
import type { Span } from "./calendar.ts";
import type { Pricing } from "./plan.ts";
import { type Grant, listRemovedDays, type Replaced } from "./replaced.ts";
import type { CreditNote, Standing } from "./unit-history.ts";

export interface NoteAnswers {
  usedNoteIds?: string[] | undefined;
  keptNoteIds?: string[] | undefined;
  discounts?: string[] | undefined;
}

/** Returns pairs of a credit note's id and its discount in minor units. */
export const parseDiscounts = ({ discounts = [] }: NoteAnswers): [string, number][] =>
  discounts.map((answer) => {
    const [id = "", amount] = answer.split(":");
    return [id, Number(amount)];
  });

export interface NoteDecision {
  grant: Grant;
  /** For the manager: how much of each is a discount on top of the right fee? */
  notes?: CreditNote[];
  /** For the manager: was each of these notes for the removed days? */
  question?: { removedDays: Span[]; creditNotes: (CreditNote & { isUsed: boolean })[] };
}

const sumNotes = (notes: readonly CreditNote[]): number =>
  notes.reduce((sum, { amount }) => sum + amount, 0);

/** Without a "yes", the notes that are marked as a mistake are used up. Applications that send no answers rely on that. */
function chooseUsed(
  notes: readonly CreditNote[],
  { usedNoteIds = [], keptNoteIds = [] }: NoteAnswers,
): CreditNote[] {
  const used = notes.filter(({ id }) => usedNoteIds.includes(id));
  if (used.length > 0) return used;
  return notes.filter(({ id, isMistake }) => isMistake && !keptNoteIds.includes(id));
}

/** @param granted by the invoice's own notes, beyond taking back an overcharge @throws as `priceOf` */
export function decideNotes(
  invoice: Standing,
  granted: number,
  {
    pricing,
    replaced,
    answers,
  }: { pricing: Pricing; replaced: readonly Replaced[]; answers: NoteAnswers },
): NoteDecision {
  const { unitId, accountId, number, total, credited = 0, rebate = 0 } = invoice;
  const unit = pricing.units.find((one) => one.unitId === unitId);
  if (number === null || !unit) return { grant: { granted } };
  const previous = replaced.findLast(
    (one) => one.unitId === unitId && one.accountId === accountId,
  );
  const inherited = (rebate > 0 && previous?.notes) || [];
  const notes = [...inherited, ...(invoice.notes ?? [])];
  // Release 1.3.0 has noted a rebate only on the replacement.
  const earlier = previous ? 0 : rebate;
  const discounts = new Map(parseDiscounts(answers));
  if (notes.length > 0 && notes.every(({ id }) => discounts.has(id))) {
    const discount = notes.reduce((sum, { id }) => sum + (discounts.get(id) ?? 0), 0);
    // An earlier correction without an answer has granted the inherited notes, and the answer replaces that guess.
    const guessed = Math.min(rebate, sumNotes(inherited));
    return {
      grant: { granted: earlier + discount - guessed, isDiscountConfirmed: true },
      notes,
    };
  }
  const price = total + rebate - credited + granted;
  const removedDays = listRemovedDays(unit, invoice);
  const isAsked = notes.length > 0 && removedDays.length > 0;
  const used = isAsked ? chooseUsed(notes, answers) : [];
  const others = notes.filter((one) => !used.includes(one));
  // A note that took back an overcharge has nothing left to use up, and a note for goodwill must not stand in for it.
  const goodwill = sumNotes(others.filter(({ isMistake }) => !isMistake));
  const amount = Math.max(
    0,
    Math.min(sumNotes(used), granted + sumNotes(inherited) - goodwill),
  );
  const undecidedNoteIds = others
    .map(({ id }) => id)
    .filter((id) => !answers.keptNoteIds?.includes(id));
  const creditNotes = notes.map((one) => ({ ...one, isUsed: used.includes(one) }));
  return {
    grant: {
      granted: earlier + granted - amount,
      ...(amount > 0 && { mistake: { amount, price } }),
      ...(undecidedNoteIds.length > 0 && { undecidedNoteIds }),
    },
    notes,
    ...(isAsked && { question: { removedDays, creditNotes } }),
  };
}
