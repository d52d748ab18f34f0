/**
 * Sample CSV exports with the headings and conventions of real banks, and made-up rows. In each export, Ann pays
 * 1,250.50 on 2 March 2026, and the account pays 80.00 to the waterworks on 3 March.
 */
import { ANN, BOB } from "./bank-files.ts";
import { IBAN } from "./camt.ts";

export interface BankExport {
  /** The IBAN of the exported account. */
  own: string;
  currency: string;
  lines: string[];
  /**
   * The payer's details that the file gives for Ann's payment. Every file also has the day, the amount and a text with
   * `Fee 3`.
   */
  payer: { name: string | null; iban: string | null };
  /** The number of rows that the bank has not booked yet. */
  pending?: number;
  /** Set if the file includes account balances that the import can check the rows against. */
  balanced?: true;
}

const namedPayer = { name: "Ann Müller", iban: ANN };
const unnamedPayer = { name: null, iban: null };
const german = { own: IBAN, currency: "EUR" };
const british = { own: "GB29NWBK60161331926819", currency: "GBP" };
const dutch = { own: BOB, currency: "EUR" };
const swiss = { own: "CH9300762011623852957", currency: "CHF" };
const ukrainian = { own: "UA213223130000026007233566001", currency: "UAH" };

export const EXPORTS = {
  Sparkasse: {
    ...german,
    payer: namedPayer,
    pending: 1,
    lines: [
      "Auftragskonto;Buchungstag;Valutadatum;Buchungstext;Verwendungszweck;Glaeubiger ID;Lastschrift Ursprungsbetrag;Beguenstigter/Zahlungspflichtiger;Kontonummer/IBAN;BIC (SWIFT-Code);Betrag;Waehrung;Info",
      `${IBAN};04.03.26;04.03.26;GUTSCHRIFT;Fee 4;;;Bob;${BOB};;7,00;EUR;Umsatz vorgemerkt`,
      `${IBAN};03.03.26;03.03.26;FOLGELASTSCHRIFT;Water;;;Waterworks;${BOB};;-80,00;EUR;Umsatz gebucht`,
      `${IBAN};02.03.26;01.03.26;GUTSCHRIFT;Fee 3;;;Ann Müller;${ANN};;1250,50;EUR;Umsatz gebucht`,
    ],
  },
  Volksbank: {
    ...german,
    payer: namedPayer,
    balanced: true,
    lines: [
      "Bezeichnung Auftragskonto;IBAN Auftragskonto;BIC Auftragskonto;Buchungstag;Valutadatum;Name Zahlungsbeteiligter;IBAN Zahlungsbeteiligter;Buchungstext;Verwendungszweck;Betrag;Waehrung;Saldo nach Buchung;Bemerkung",
      `Giro;${IBAN};;03.03.2026;03.03.2026;Waterworks;${BOB};Lastschrift;Water;-80,00;EUR;1270,50;`,
      `Giro;${IBAN};;02.03.2026;02.03.2026;Ann Müller;${ANN};Gutschrift;Fee 3;1250,50;EUR;1350,50;`,
    ],
  },
  "Volksbank, with S and H": {
    balanced: true,
    ...german,
    payer: namedPayer,
    lines: [
      "Buchungstag;Valuta;Zahlungsempfänger;ZahlungsempfängerIBAN;Vorgang/Verwendungszweck;Kundenreferenz;Währung;Umsatz;Soll/Haben",
      `03.03.2026;03.03.2026;Waterworks;${BOB};Water;;EUR;80,00;S`,
      `02.03.2026;02.03.2026;Ann Müller;${ANN};"Gutschrift\nFee 3";;EUR;1.250,50;H`,
      "",
      "01.03.2026;;;;;Anfangssaldo;EUR;100,00;H",
      "03.03.2026;;;;;Endsaldo;EUR;1.270,50;H",
    ],
  },
  DKB: {
    ...german,
    payer: namedPayer,
    pending: 1,
    lines: [
      `"Girokonto";"${IBAN}"`,
      '"Kontostand vom 04.03.2026:";"1.270,50 €"',
      '""',
      "Buchungsdatum;Wertstellung;Status;Zahlungspflichtige*r;Zahlungsempfänger*in;Verwendungszweck;Umsatztyp;IBAN;Betrag (€);Gläubiger-ID",
      `04.03.26;04.03.26;Vorgemerkt;Bob;Owners;Fee 4;Eingang;${BOB};7;`,
      `03.03.26;03.03.26;Gebucht;Owners;Waterworks;Water;Ausgang;${BOB};-80;`,
      `02.03.26;02.03.26;Gebucht;Ann Müller;Owners;Fee 3;Eingang;${ANN};1.250,5;`,
    ],
  },
  "ING Germany": {
    ...german,
    payer: { ...namedPayer, iban: null },
    balanced: true,
    lines: [
      "Umsatzanzeige;Datei erstellt am: 04.03.2026 10:00",
      "",
      "IBAN;DE89 3704 0044 0532 0130 00",
      "Saldo;1.270,50;EUR",
      "",
      "Buchung;Wertstellungsdatum;Auftraggeber/Empfänger;Buchungstext;Verwendungszweck;Saldo;Währung;Betrag;Währung",
      "03.03.2026;03.03.2026;Waterworks;Lastschrift;Water;1.270,50;EUR;-80,00;EUR",
      "02.03.2026;02.03.2026;Ann Müller;Gutschrift;Fee 3;1.350,50;EUR;1.250,50;EUR",
    ],
  },
  Postbank: {
    balanced: true,
    ...german,
    payer: namedPayer,
    lines: [
      "Umsätze",
      "Konto;Filial-/Kontonummer;IBAN;Währung",
      `Giro;123 1234567 00;${IBAN};EUR`,
      "Letzter Kontostand;;;;100,00;EUR",
      "Buchungstag;Wert;Umsatzart;Begünstigter / Auftraggeber;Verwendungszweck;IBAN / Kontonummer;Fremde Gebühren;Betrag;Soll;Haben;Währung",
      `3.3.2026;3.3.2026;SEPA Lastschrift;Waterworks;Water;${BOB};;-80;-80;;EUR`,
      `2.3.2026;2.3.2026;SEPA Überweisung;Ann Müller;Fee 3;${ANN};;;;1.250,5;EUR`,
      "Kontostand;4.3.2026;;;1.270,50;EUR",
    ],
  },
  comdirect: {
    ...german,
    payer: unnamedPayer,
    pending: 1,
    lines: [
      "Buchungstag;Wertstellung (Valuta);Vorgang;Buchungstext;Umsatz in EUR;",
      "offen;--;Übertrag;Fee 4;7,00;",
      "03.03.2026;03.03.2026;Lastschrift;Water;-80,00;",
      "02.03.2026;02.03.2026;Übertrag;Auftraggeber: Ann Buchungstext: Fee 3;1.250,50;",
    ],
  },
  Revolut: {
    ...british,
    payer: unnamedPayer,
    pending: 1,
    balanced: true,
    lines: [
      "Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance",
      "TOPUP,Current,2026-03-01 23:10:00,2026-03-02 08:00:00,Fee 3,1250.50,0.00,GBP,COMPLETED,1350.50",
      "TRANSFER,Current,2026-03-03 09:00:00,2026-03-03 09:00:01,Water,-80.00,0.00,GBP,COMPLETED,1270.50",
      "TOPUP,Current,2026-03-03 10:00:00,,Fee 5,9.00,0.00,GBP,REVERTED,",
      "TOPUP,Current,2026-03-04 10:00:00,,Fee 4,7.00,0.00,GBP,PENDING,",
    ],
  },
  Lloyds: {
    ...british,
    payer: unnamedPayer,
    balanced: true,
    lines: [
      "Transaction Date,Transaction Type,Sort Code,Account Number,Transaction Description,Debit Amount,Credit Amount,Balance",
      "03/03/2026,DD,'60-16-13,31926819,Water,80.00,,1270.50",
      "02/03/2026,FPI,'60-16-13,31926819,A MULLER Fee 3,,1250.50,1350.50",
    ],
  },
  Barclays: {
    ...british,
    payer: unnamedPayer,
    lines: [
      "Number,Date,Account,Amount,Subcategory,Memo",
      ",03/03/2026,60-16-13 31926819,-80.00,DIRECTDEBIT,Water",
      ",02/03/2026,60-16-13 31926819,1250.50,DIRECTDEP,A MULLER Fee 3",
    ],
  },
  Nationwide: {
    ...british,
    payer: unnamedPayer,
    balanced: true,
    lines: [
      '"Account Balance:","£1270.50"',
      "",
      "Date,Transaction type,Description,Paid out,Paid in,Balance",
      "02 Mar 2026,Bank credit,Fee 3,,£1250.50,£1350.50",
      "03 Mar 2026,Direct debit,Water,£80.00,,£1270.50",
    ],
  },
  "ING Netherlands": {
    ...dutch,
    payer: namedPayer,
    lines: [
      "Datum,Naam / Omschrijving,Rekening,Tegenrekening,Code,Af Bij,Bedrag (EUR),Mutatiesoort,Mededelingen",
      `20260303,Waterworks,${BOB},${IBAN},IC,Af,"80,00",Incasso,Water`,
      `20260302,Ann Müller,${BOB},${ANN},OV,Bij,"1250,50",Overschrijving,Fee 3`,
    ],
  },
  Rabobank: {
    ...dutch,
    payer: namedPayer,
    balanced: true,
    lines: [
      "IBAN/BBAN,Munt,Datum,Rentedatum,Bedrag,Saldo na trn,Tegenrekening IBAN/BBAN,Naam tegenpartij,Betalingskenmerk,Omschrijving-1,Omschrijving-2,Reden retour",
      `${BOB},EUR,2026-03-02,2026-03-02,"+1250,50","+1350,50",${ANN},Ann Müller,,Fee,3,`,
      `${BOB},EUR,2026-03-03,2026-03-03,"-80,00","+1270,50",${IBAN},Waterworks,,Water,,`,
    ],
  },
  PostFinance: {
    ...swiss,
    payer: unnamedPayer,
    lines: [
      'Datum von:;="01.03.2026"',
      `Konto:;="${swiss.own}"`,
      "",
      "Datum;Bewegungstyp;Avisierungstext;Gutschrift in CHF;Lastschrift in CHF;Label;Kategorie",
      "",
      "03.03.2026;Buchung;Water;;-80;;",
      "02.03.2026;Buchung;Fee 3;1250.5;;;",
      "",
      "Disclaimer:",
    ],
  },
  "Raiffeisen Switzerland": {
    ...swiss,
    payer: unnamedPayer,
    balanced: true,
    lines: [
      "IBAN;Booked At;Text;Credit/Debit Amount;Balance;Valuta Date",
      `${swiss.own};2026-03-02 00:00:00.0;Fee 3;1250.5;1350.5;2026-03-02 00:00:00.0`,
      `${swiss.own};2026-03-03 00:00:00.0;Water;-80;1270.5;2026-03-03 00:00:00.0`,
    ],
  },
  PrivatBank: {
    ...ukrainian,
    payer: { name: "Ганна Мельник", iban: ANN },
    lines: [
      "ЄДРПОУ;МФО;Рахунок;Валюта;Номер документу;Дата операції;Рахунок кореспондента;Кореспондент;Сума;Призначення платежу;",
      `1;322313;${ukrainian.own};UAH;1;02.03.2026;${ANN};Ганна Мельник;1 250.50;Fee 3;`,
      `1;322313;${ukrainian.own};UAH;2;03.03.2026;${BOB};Водоканал;-80.00;Вода;`,
    ],
  },
  monobank: {
    ...ukrainian,
    payer: unnamedPayer,
    balanced: true,
    lines: [
      "Дата i час операції,Деталі операції,MCC,Сума в валюті картки (UAH),Сума в валюті операції,Валюта,Курс,Сума комісій (UAH),Залишок після операції",
      "03.03.2026 09:00:00,Вода,4900,-80.0,-80.0,UAH,—,—,1270.5",
      "02.03.2026 08:00:00,Fee 3,4829,1250.5,25.0,EUR,50.02,—,1350.5",
    ],
  },
} satisfies Record<string, BankExport>;
