/**
 * Finds the credit notes of a fee run for which no manager has said how much is a discount, and applies the answers to
 * the run's invoices. An answer replaces what earlier releases have guessed. This file does not access the database.
 */
import { NO_CONFIRMED_NOTES } from "./check-invoices.ts";
import type { ReplacedInvoice } from "./rebates.ts";
import type { CreditNote, FeeInvoice } from "./unit-history.ts";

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

/**
 * Returns those of a payer's replaced invoices whose discount rests on a guess, or none if every credit note has an
 * answer. In earlier releases, an answer could also cover the notes that its invoice had inherited, and was stored
 * only as a difference to the guess. So if any guess is replaced, that answer must be given again.
 * @param invoices the payer's replaced invoices, oldest first
 */
function listGuessedInvoices(invoices: readonly ReplacedInvoice[]): ReplacedInvoice[] {
  const inheritedNotes = invoices.map(
    ({ isDiscountConfirmed, rebate }, index) =>
      (isDiscountConfirmed && rebate && invoices[index - 1]?.notes) || [],
  );
  const answeredIds = inheritedNotes.flat().map(({ id }) => id);
  const hasGuess = invoices.some(
    ({ isDiscountConfirmed, ownNotes = [] }) =>
      !isDiscountConfirmed && ownNotes.some(({ id }) => !answeredIds.includes(id)),
  );
  return invoices.filter(
    ({ isDiscountConfirmed }, index) =>
      hasGuess && (!isDiscountConfirmed || inheritedNotes[index]?.[0]),
  );
}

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
      replacedInvoices: guessed.map(({ mistake: _, ...cancelled }) => {
        const fields = confirmNotes(cancelled, cancelled.ownNotes, discounts);
        // Release 1.3.0 stored a discount only as the rebate of the replacement, which is the first invoice here.
        const legacyRebate =
          cancelled._id === replaced[0]?._id ? (cancelled.rebate ?? 0) : 0;
        const granted = legacyRebate + fields.confirmedNotes.discount;
        return { ...cancelled, ...fields, granted, isDiscountConfirmed: true };
      }),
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
