/**
 * Finds the credit notes of a fee run for which no manager has said how much is a discount, and applies the answers to
 * the run's invoices. This file does not access the database.
 */
import { NO_CONFIRMED_NOTES } from "./check-invoices.ts";
import { dropGuess, listGuessedInvoices } from "./earlier-invoices.ts";
import type { CreditNote, FeeInvoice, ReplacedInvoice } from "./unit-history.ts";

export interface RunInvoices {
  activeInvoices: readonly FeeInvoice[];
  replacedInvoices: readonly ReplacedInvoice[];
}

/** The unconfirmed credit notes of one payer of one unit. */
export interface NoteQuestion {
  /** The invoice whose correction shows the question. */
  invoice: FeeInvoice;
  notes: CreditNote[];
  /** The invoices that the answer changes, with the answer. It is absent until all `notes` are answered. */
  answered?: RunInvoices;
}

/** Returns pairs of a credit note's id and its discount in minor units. */
export const parseDiscounts = (discounts: readonly string[] = []): [string, number][] =>
  discounts.map((answer) => {
    const [id = "", amount] = answer.split(":");
    return [id, Number(amount)];
  });

export const toPayerKey = ({ unitId, accountId }: FeeInvoice): string =>
  `${unitId}/${accountId}`;

/** Returns the invoice's fields after the manager has answered for `notes`. */
function confirmNotes(
  { confirmedNotes: before = NO_CONFIRMED_NOTES }: FeeInvoice,
  notes: readonly CreditNote[] = [],
  discounts: ReadonlyMap<string, number>,
) {
  const confirmedNotes = {
    ids: [...before.ids, ...notes.map(({ id }) => id)],
    amount: notes.reduce((sum, { amount }) => sum + amount, before.amount),
    discount: notes.reduce(
      (sum, { id }) => sum + (discounts.get(id) ?? 0),
      before.discount,
    ),
  };
  return { confirmedNotes, notes: [], goodwill: 0 };
}

/**
 * Returns one question for each payer with unconfirmed credit notes in a unit whose days or price have changed.
 * @param changedInvoices the invoices whose days or price have changed
 * @param discounts the manager's answers, by the id of the credit note
 */
export function listNoteQuestions(
  { activeInvoices, replacedInvoices }: RunInvoices,
  changedInvoices: readonly FeeInvoice[],
  discounts: ReadonlyMap<string, number>,
): NoteQuestion[] {
  const changedUnitIds = new Set(changedInvoices.map(({ unitId }) => unitId));
  const activeByPayer = Map.groupBy(activeInvoices, toPayerKey);
  const replacedByPayer = Map.groupBy(replacedInvoices, toPayerKey);
  // The last invoice of each payer wins, so a question is shown with a changed invoice if the payer has one.
  const invoiceByPayer = new Map(
    [...replacedInvoices, ...activeInvoices, ...changedInvoices.toReversed()]
      .filter(({ unitId }) => changedUnitIds.has(unitId))
      .map((invoice) => [toPayerKey(invoice), invoice]),
  );
  return [...invoiceByPayer].flatMap(([payerKey, invoice]): NoteQuestion[] => {
    const credited = (activeByPayer.get(payerKey) ?? []).filter(
      ({ notes }) => notes?.[0],
    );
    const replaced = replacedByPayer.get(payerKey) ?? [];
    const guessed = listGuessedInvoices(replaced);
    const notes = [
      ...guessed.flatMap(({ ownNotes = [] }) => ownNotes),
      ...credited.flatMap(({ notes = [] }) => notes),
    ];
    if (notes.length === 0) return [];
    if (notes.some(({ id }) => !discounts.has(id))) return [{ invoice, notes }];
    const answered: RunInvoices = {
      activeInvoices: credited.map((active) => ({
        ...active,
        ...confirmNotes(active, active.notes, discounts),
      })),
      replacedInvoices: guessed.map((cancelled) =>
        dropGuess(
          { ...cancelled, ...confirmNotes(cancelled, cancelled.ownNotes, discounts) },
          replaced,
        ),
      ),
    };
    return [{ invoice, notes, answered }];
  });
}

/** Returns the run's invoices as they are after the questions' answers. */
export function applyAnswers(
  { activeInvoices, replacedInvoices }: RunInvoices,
  answers: readonly RunInvoices[],
): RunInvoices {
  const update = <T extends FeeInvoice>(invoices: readonly T[], changed: T[]): T[] => [
    ...new Map(
      [...invoices, ...changed].map((invoice) => [invoice._id, invoice]),
    ).values(),
  ];
  return {
    activeInvoices: update(
      activeInvoices,
      answers.flatMap((answer) => answer.activeInvoices),
    ),
    replacedInvoices: update(
      replacedInvoices,
      answers.flatMap((answer) => answer.replacedInvoices),
    ),
  };
}
