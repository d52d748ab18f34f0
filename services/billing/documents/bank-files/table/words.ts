/**
 * Recognises the words that banks write into the cells of their exports, in English, German, Dutch, French and
 * Ukrainian. The functions are pure.
 */
import { fold } from "#shared/text/fold";

/**
 * Normalises a word for comparison. The Cyrillic і is replaced by the Latin i, because Ukrainian banks often write the
 * Latin letter instead.
 */
const normalizeWord = (text: string): string =>
  fold(text.slice(0, 60)).replace(/[.:]$/, "").replaceAll("і", "i");

function createWordMatcher(
  commaSeparated: string,
): (text: string | undefined) => boolean {
  const keys = new Set(
    commaSeparated.split(",").map((word) => normalizeWord(word.trim())),
  );
  return (text) => text !== undefined && keys.has(normalizeWord(text));
}

export const isDebit = createWordMatcher(
  "s, d, db, dr, dbit, debit, débit, debet, out, soll, belastung, lastschrift, abbuchung, auszahlung, withdrawal, afschrijving, ausgang, ausgabe, af, дебет, списання, витрата",
);
export const isCredit = createWordMatcher(
  "h, c, cr, crdt, credit, crédit, in, haben, gutschrift, einzahlung, deposit, bijschrijving, eingang, einnahme, bij, кредит, зарахування, надходження",
);

const DEBIT_TRANSACTION_TYPE =
  /^(?:sepa[- ])?(?:[a-z-]{0,12}(?:lastschrift|entgelt|auszahlung|belastung)|kartenzahlung|zahlungsausgang|direct ?debit|card[ _]payment|outgoing(?: transfer| payment)?|incasso|betaalautomaat|prelevement)$/;

/**
 * Returns true if the text is a word for "debit", or names a type of transaction that is nearly always a debit, such as
 * a card payment.
 */
export const suggestsDebit = (text = ""): boolean =>
  isDebit(text) || DEBIT_TRANSACTION_TYPE.test(normalizeWord(text));

export const isBooked = createWordMatcher(
  "booked, completed, posted, cleared, settled, executed, gebucht, Umsatz gebucht, abgeschlossen, ausgeführt, geboekt, voltooid, проведено, виконано, завершено",
);
export const isPending = createWordMatcher(
  "pending, processing, reserved, offen, vorgemerkt, Umsatz vorgemerkt, ausstehend, in behandeling, gereserveerd, в обробці, очікує",
);
export const isFailed = createWordMatcher(
  "declined, reverted, failed, cancelled, canceled, rejected, abgelehnt, fehlgeschlagen, geweigerd, відхилено, скасовано",
);

const isAccountWord = createWordMatcher(
  "IBAN, account, account number, account no, Konto, Kontonummer, Kontonr, Konto-Nr, rekening, rekeningnummer, compte, numéro de compte, рахунок",
);
/** Returns true if the text is a word for "account", either alone or followed by a colon or an IBAN. */
export const isAccountLabel = (text = ""): boolean =>
  isAccountWord(text.slice(0, 60).split(/:| (?=[A-Z]{2}\d\d)/)[0]);

const isOpeningLabel = createWordMatcher(
  `opening balance, starting balance, beginning balance, balance brought forward, Anfangssaldo, Startsaldo, Saldovortrag,
  alter Kontostand, letzter Kontostand, alter Saldo, beginsaldo, solde initial, вхідний залишок`,
);
const isClosingLabel = createWordMatcher(
  `closing balance, ending balance, balance carried forward, Endsaldo, Schlusssaldo, neuer Kontostand, neuer Saldo, eindsaldo,
  solde final, вихідний залишок`,
);
const isPlainBalance = createWordMatcher(
  "balance, account balance, current balance, Saldo, Kontostand, aktueller Kontostand, solde, залишок",
);

/**
 * Returns true if the text is certainly the label of a balance. `Balance` and `Saldo zum 31.12.` don't count, because
 * they could also be the text of a payment.
 */
export const isBalance = (text = ""): boolean =>
  isOpeningLabel(text) || isClosingLabel(text) || normalizeWord(text) === "kontostand";

export interface BalanceLabel {
  kind: "opening" | "closing" | "plain";
  /** The texts that follow the label in the same cell, which may be a day and an amount. */
  values: string[];
}

const BALANCE_LABEL =
  /^([\p{L} ]+?)(?: in [A-Z]{3}| \([A-Z]{3}\))?(?: (?:as of|as at|at|on|zum|vom|am|per|op|au|на))?(?: ?:|$| (?=[\d+-]))(.*)$/u;

/**
 * Parses the label of a balance line, such as `Endsaldo`, `Kontostand vom 4.3.2026:` or `Closing balance: 250.00`.
 * Returns undefined for any other text.
 */
export function parseBalanceLabel(text = ""): BalanceLabel | undefined {
  const [, label, rest = ""] =
    BALANCE_LABEL.exec(text.slice(0, 100).replace(/\s/g, " ")) ?? [];
  const values = rest.split(/:(?: |$)/).map((value) => value.trim());
  if (isOpeningLabel(label)) return { kind: "opening", values };
  if (isClosingLabel(label)) return { kind: "closing", values };
  return isPlainBalance(label) ? { kind: "plain", values } : undefined;
}

const REVERSAL_WORDS =
  /storn|retoure|ru(?:e)?ck(?:lastschrift|buchung|belastung|gabe|u(?:e)?berweisung)|reversal|returned|terugboeking|сторно/;

/**
 * Returns true if the type of a transaction marks it as a reversal, as `Storno` or `returned` do.
 * @param kind the bank's own name for the type of transaction
 */
export const isReversal = (kind = ""): boolean =>
  REVERSAL_WORDS.test(fold(kind.slice(0, 60)));

/** Returns true if a payment's text has a word such as `Storno`. That proves nothing, because anybody can write it. */
export const mentionsReversal = (text: string): boolean =>
  REVERSAL_WORDS.test(fold(text.slice(0, 500)));

const COLLECTIVE_WORDS =
  /sammel|collective|\((?:[a-z ]{1,20}: )?(?:[2-9]|[1-9]\d\d?)(?:\)| \/)/;

/** Returns true if a payment's text has a word such as `Sammelgutschrift`, or a count such as `Gutschriften (2)`. */
export const suggestsCollective = (text: string): boolean =>
  COLLECTIVE_WORDS.test(fold(text.slice(0, 100)));
