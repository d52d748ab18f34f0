/**
 * Defines the columns of banks' CSV and .xlsx exports, and the headings by which each column is recognised. A column's
 * key, such as `day`, is accepted as a heading too.
 */
import type { Columns } from "#shared/tables/columns";
import { isIban } from "../../basics/iban.ts";
import { isBooked, isCredit, isDebit, isPending } from "./words.ts";

const hasDigit = (text: string): boolean => /\d/.test(text);

export const BANK_COLUMNS = {
  day: {
    type: "date",
    headings: `booking date, date booked, booked at, posting date, posted date, completed date, date completed,
      date completed (UTC), Buchungstag, Buchungsdatum, Buchung, boekingsdatum, boekdatum, date de comptabilisation,
      дата проведення, дата проводки`,
    fallbackHeadings: `date, transaction date, Datum, transactiedatum, дата, дата операції, дата і час операції`,
    vagueHeadings:
      "value date, Valuta, Valutadatum, Wertstellung, Abschlussdatum, Transaktionsdatum",
    isPlausible: hasDigit,
  },
  amount: {
    type: "amount",
    headings:
      "Betrag, bedrag, montant, сума, сума в валюті картки, сума в валюті рахунку",
    fallbackHeadings:
      "transaction amount, credit/debit amount, Umsatz, Transaktionsbetrag, transactiebedrag",
    vagueHeadings: "value",
    isPlausible: (text) => /^[^\d]{0,5}\d[\d,' ]*(?:\.\d\d?)?$/.test(text.slice(0, 30)),
  },
  credit: {
    type: "amount",
    headings: `credit amount, paid in, money in, paid in (GBP), paid in (EUR), money in (GBP), money in (EUR), Haben,
      Gutschrift, Gutschrift CHF, Eingang, кредит, надходження`,
    fallbackHeadings: "Gutschriftsbetrag, Gutschrift EUR, Gutschrift USD",
  },
  debit: {
    type: "amount",
    headings: `debit amount, paid out, money out, Soll, Belastung, Belastung CHF, Lastschrift, Ausgang, debet, дебет,
      списання`,
    fallbackHeadings: "Belastungsbetrag, Belastung EUR, Belastung USD",
  },
  /** Says whether a row is a debit or a credit, in tables whose amounts have no sign. */
  direction: {
    type: "text",
    headings:
      "debit/credit, credit/debit, D/C, Dr/Cr, Soll/Haben, S/H, Soll/Haben-Kennzeichen, Af Bij, CreditDebet",
    vagueHeadings: "Belastung/Gutschrift, Debit/Kredit",
    isPlausible: (text) => isDebit(text) || isCredit(text),
    keepsDash: true,
  },
  /** A fee that the bank charges on top of the row's amount. */
  fee: { type: "amount", headings: "" },
  balance: {
    type: "amount",
    headings: `running balance, balance after transaction, Saldo, Saldo CHF, Saldo nach Buchung, Kontostand, Saldo na trn,
      Saldo na mutatie, залишок, залишок після операції, залишок на кінець періоду`,
    fallbackHeadings: "Saldo EUR, Saldo USD",
  },
  currency: {
    type: "text",
    headings:
      "payment currency, Währung, munt, muntsoort, valutacode, валюта картки, валюта рахунку",
    fallbackHeadings: "ccy, валюта",
  },
  name: {
    type: "text",
    headings: `counterparty, counter party, counterparty name, partner name, Name Zahlungsbeteiligter,
      Begünstigter/Zahlungspflichtiger, Begünstigter/Auftraggeber, Auftraggeber/Begünstigter, Auftraggeber/Empfänger,
      Empfänger/Auftraggeber, Empfänger/Zahlungspflichtiger, Sender/Empfänger, Naam tegenpartij, Naam/Omschrijving, Partnername,
      Name Auftraggeber / Begünstigter, Name des Partners, Tegenrekeninghouder,
      Name Gegenkonto, nom contrepartie, nom de la contrepartie, назва кореспондента, найменування контрагента,
      кореспондент, контрагент, назва контрагента`,
    // "Name" is only a fallback heading for the other party. If the table also has a heading such as "counterparty",
    // the "name" column holds the owner of the exported account.
    fallbackHeadings: "name, naam",
    isImplausible: isIban,
  },
  payer: {
    type: "text",
    headings:
      "payer name, sender name, Zahlungspflichtige*r, Auftraggeber, Auftraggebername, платник",
  },
  payee: {
    type: "text",
    headings:
      "payee name, beneficiary, Zahlungsempfänger*in, Zahlungsempfänger, Empfänger, Empfängername, отримувач",
  },
  iban: {
    type: "text",
    headings: `counterparty IBAN, partner IBAN, sender account, IBAN Zahlungsbeteiligter, Kontonummer/IBAN, IBAN/Kontonummer,
      Zahlungsempfänger IBAN, Tegenrekening, Tegenrekening IBAN/BBAN, Tegenrekeningnummer,
      рахунок кореспондента, рахунок контрагента,
      counterparty account, IBAN Gegenkonto, rekening tegenpartij, rekeningnummer tegenpartij, compte contrepartie`,
    fallbackHeadings: "IBAN",
    vagueHeadings: "Kontonummer, counterparty",
  },
  /** Some banks give both sides' accounts instead of the other party's. */
  payerIban: {
    type: "text",
    headings: "Auftraggeber IBAN/Kto.Nr.",
    vagueHeadings: "Auftraggeberkonto",
    isPlausible: isIban,
  },
  payeeIban: {
    type: "text",
    headings: "Empfänger IBAN/Kto.Nr.",
    vagueHeadings: "Empfängerkonto",
    isPlausible: isIban,
  },
  text: {
    type: "text",
    headings: `description, transaction description, details, memo, narrative, reference, payment reference, purpose,
      Verwendungszweck, Vorgang/Verwendungszweck, Zahlungszweck, Beschreibung, Avisierungstext, Mitteilung, omschrijving,
      mededeling, mededelingen, betalingskenmerk, libellé, призначення платежу, деталі операції, опис операції,
      VWZ, Verwendungszweckzeile, Zahlungsreferenz, gestructureerde mededeling, vrije mededeling, communication,
      notification text, payment purpose, booking details, Bezeichnung, Mitteilung / Referenz, Buchungsdetails, Umsatztext`,
    allowsMultiple: true,
    joinsValues: true,
  },
  /** The bank's own name for the type of transaction. Some banks write the payer or the purpose here too. */
  kind: {
    type: "text",
    headings: "Buchungstext, booking text",
    fallbackHeadings: "transaction type, Umsatzart, mutatiesoort",
    vagueHeadings: "type",
  },
  /** The reason why a payment was returned. It is empty for all other payments. */
  returnReason: { type: "text", headings: "Rückgabegrund, Reden retour" },
  status: {
    type: "text",
    headings: "state, статус",
    vagueHeadings: "Info",
    isPlausible: (text) => isBooked(text) || isPending(text),
  },
  ownAccount: {
    type: "text",
    headings: `Auftragskonto, IBAN Auftragskonto, IBAN Auftraggeberkonto, IBAN Kontoinhaber, eigene IBAN, eigenes Konto,
      own IBAN, IBAN/BBAN, rekening, рахунок`,
    vagueHeadings: "account, account number",
    // A column with the vague heading "account" counts as the building's own account only if it holds a plain account
    // number, as in British exports. Other banks use that heading for the other party's IBAN or for a nickname.
    isPlausible: (text) => /^[\d -]{6,20}$/.test(text),
  },
} as const satisfies Columns;
