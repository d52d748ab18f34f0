/** What banks write into the cells of their exports, in English, German, Dutch, French and Ukrainian. Pure. */
import { fold } from "#shared/text/fold";

const keyOf = (text: string): string => fold(text.slice(0, 60)).replace(/[.:]$/, "");

function among(list: string): (text: string | undefined) => boolean {
  const keys = new Set(list.split(",").map((word) => keyOf(word.trim())));
  return (text) => text !== undefined && keys.has(keyOf(text));
}

export const isDebit = among(
  "s, d, db, dr, dbit, debit, débit, debet, out, soll, belastung, ausgang, ausgabe, af, дебет, списання, витрата",
);
export const isCredit = among(
  "h, c, cr, crdt, credit, crédit, in, haben, gutschrift, eingang, einnahme, bij, кредит, зарахування, надходження",
);

export const isBooked = among(
  "booked, completed, posted, cleared, settled, executed, gebucht, Umsatz gebucht, abgeschlossen, ausgeführt, geboekt, voltooid, проведено, виконано, завершено",
);
export const isPending = among(
  "pending, processing, reserved, offen, vorgemerkt, Umsatz vorgemerkt, ausstehend, in behandeling, gereserveerd, в обробці, очікує",
);
export const isFailed = among(
  "declined, reverted, failed, cancelled, canceled, rejected, abgelehnt, fehlgeschlagen, geweigerd, відхилено, скасовано",
);

export const isBalance = among(
  `opening balance, closing balance, balance brought forward, balance carried forward, Anfangssaldo, Endsaldo, Schlusssaldo,
  Saldovortrag, Kontostand, alter Kontostand, neuer Kontostand, beginsaldo, eindsaldo, вхідний залишок, вихідний залишок`,
);

const REVERSAL =
  /storn|retoure|ru(?:e)?ck(?:lastschrift|buchung|belastung|gabe|u(?:e)?berweisung)|reversal|returned|terugboeking|сторно/;

/** @param kind the bank's own name for the transaction */
export const isReversal = (kind = ""): boolean => REVERSAL.test(fold(kind.slice(0, 60)));
