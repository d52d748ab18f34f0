/** What banks write into the cells of their exports, in English, German, Dutch, French and Ukrainian. Pure. */
import { fold } from "#shared/text/fold";

/** Ukrainian banks write a Latin i for the Cyrillic one. */
const keyOf = (text: string): string =>
  fold(text.slice(0, 60)).replace(/[.:]$/, "").replaceAll("і", "i");

function among(list: string): (text: string | undefined) => boolean {
  const keys = new Set(list.split(",").map((word) => keyOf(word.trim())));
  return (text) => text !== undefined && keys.has(keyOf(text));
}

export const isDebit = among(
  "s, d, db, dr, dbit, debit, débit, debet, out, soll, belastung, lastschrift, abbuchung, auszahlung, withdrawal, afschrijving, ausgang, ausgabe, af, дебет, списання, витрата",
);
export const isCredit = among(
  "h, c, cr, crdt, credit, crédit, in, haben, gutschrift, einzahlung, deposit, bijschrijving, eingang, einnahme, bij, кредит, зарахування, надходження",
);

const DEBIT_KIND =
  /^(?:sepa[- ])?(?:[a-z-]{0,12}(?:lastschrift|entgelt|auszahlung|belastung)|kartenzahlung|zahlungsausgang|direct ?debit|card[ _]payment|outgoing(?: transfer| payment)?|incasso|betaalautomaat|prelevement)$/;

/** Also the kinds of transaction that are nearly always debits. */
export const suggestsDebit = (text = ""): boolean =>
  isDebit(text) || DEBIT_KIND.test(keyOf(text));

export const isBooked = among(
  "booked, completed, posted, cleared, settled, executed, gebucht, Umsatz gebucht, abgeschlossen, ausgeführt, geboekt, voltooid, проведено, виконано, завершено",
);
export const isPending = among(
  "pending, processing, reserved, offen, vorgemerkt, Umsatz vorgemerkt, ausstehend, in behandeling, gereserveerd, в обробці, очікує",
);
export const isFailed = among(
  "declined, reverted, failed, cancelled, canceled, rejected, abgelehnt, fehlgeschlagen, geweigerd, відхилено, скасовано",
);

const isAccount = among(
  "IBAN, account, account number, account no, Konto, Kontonummer, Kontonr, Konto-Nr, rekening, rekeningnummer, compte, numéro de compte, рахунок",
);
/** Alone, or before a colon or an IBAN. */
export const isAccountLabel = (text = ""): boolean =>
  isAccount(text.slice(0, 60).split(/:| (?=[A-Z]{2}\d\d)/)[0]);

const isOpening = among(
  `opening balance, starting balance, beginning balance, balance brought forward, Anfangssaldo, Startsaldo, Saldovortrag,
  alter Kontostand, letzter Kontostand, alter Saldo, beginsaldo, solde initial, вхідний залишок`,
);
const isClosing = among(
  `closing balance, ending balance, balance carried forward, Endsaldo, Schlusssaldo, neuer Kontostand, neuer Saldo, eindsaldo,
  solde final, вихідний залишок`,
);
const isPlainBalance = among(
  "balance, account balance, current balance, Saldo, Kontostand, aktueller Kontostand, solde, залишок",
);

/** It can't be a payment's text, which `Balance` or `Saldo zum 31.12.` can. */
export const isBalance = (text = ""): boolean =>
  isOpening(text) || isClosing(text) || keyOf(text) === "kontostand";

export interface BalanceLabel {
  kind: "opening" | "closing" | "plain";
  /** The day and the amount, as far as they stand in the same cell. */
  values: string[];
}

const LABEL =
  /^([\p{L} ]+?)(?: in [A-Z]{3}| \([A-Z]{3}\))?(?: (?:as of|as at|at|on|zum|vom|am|per|op|au|на))?(?: ?:|$| (?=[\d+-]))(.*)$/u;

/** `Endsaldo`, `Kontostand vom 4.3.2026:`, `Closing balance: 250.00`. */
export function parseBalanceLabel(text = ""): BalanceLabel | undefined {
  const [, label, rest = ""] = LABEL.exec(text.slice(0, 100).replace(/\s/g, " ")) ?? [];
  const values = rest.split(/:(?: |$)/).map((value) => value.trim());
  if (isOpening(label)) return { kind: "opening", values };
  if (isClosing(label)) return { kind: "closing", values };
  return isPlainBalance(label) ? { kind: "plain", values } : undefined;
}

const REVERSAL =
  /storn|retoure|ru(?:e)?ck(?:lastschrift|buchung|belastung|gabe|u(?:e)?berweisung)|reversal|returned|terugboeking|сторно/;

/** @param kind the bank's own name for the transaction */
export const isReversal = (kind = ""): boolean => REVERSAL.test(fold(kind.slice(0, 60)));
