/** Tests reading the account and balances from bank exports, and exports with misleading headings or rows. */
import { describe, expect, it } from "@jest/globals";
import type { Statement } from "../../../services/billing/documents/bank-files/parsed-statement.ts";
import { readStatements } from "../../../services/billing/documents/bank-files/read.ts";
import { EXPORTS } from "../../support/bank-exports.ts";
import { ANN, BOB } from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";

async function read(lines: string[], columns?: string): Promise<Statement> {
  const setting = {
    own: IBAN,
    now: new Date("2026-04-01"),
    currency: "EUR",
    options: { columns },
  };
  const { statements } = await readStatements(Buffer.from(lines.join("\n")), setting);
  return statements[0] as Statement;
}
const TABLE = ["Datum;Betrag;Text", "02.03.2026;50,00;Fee", "03.03.2026;-20,00;Water"];

describe("account detection in a bank export", () => {
  it.each<[string, string[], string]>([
    [
      "in a title, in groups",
      [`Umsätze für ${BOB.replace(/..../g, "$& ")} im März`, ...TABLE],
      BOB,
    ],
    ["as a number above", ["Kontonummer:;7654321", ...TABLE], "7654321"],
    ["as the building's number", ["Kontonummer: 532013000", ...TABLE], IBAN],
    ["below the table", [...TABLE, `IBAN:;${BOB}`], BOB],
    [
      "under the holder's heading",
      ["Datum;Betrag;IBAN Kontoinhaber", `2.3.26;5,00;${BOB}`],
      BOB,
    ],
    [
      "beside the other side's",
      ["IBAN;Date;Amount;Partner IBAN", `${BOB};2.3.26;5,00;${ANN}`],
      BOB,
    ],
    [
      "at the start of every row",
      EXPORTS["Raiffeisen Switzerland"].lines,
      EXPORTS["Raiffeisen Switzerland"].own,
    ],
    [
      "not in the only payer's IBAN",
      ["Datum;Betrag;IBAN", `2.3.26;5,00;${ANN}`, `3.3.26;-8,00;${ANN}`],
      IBAN,
    ],
    ["not in the rest of a text", [...TABLE, `;;IBAN: ${BOB}`], IBAN],
  ])(
    "detects which bank account the file was exported from: %s",
    async (_, lines, account) => {
      expect((await read(lines)).account).toBe(account);
    },
  );
});

describe("balances in a bank file", () => {
  const mt940 = (tag: string) => [
    ":20:1",
    `:25:${IBAN}`,
    ":60F:C260301EUR1,00",
    `:${tag}:C260305EUR1,00`,
  ];
  const camt = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
    <Acct><Id><IBAN>${IBAN}</IBAN></Id></Acct><Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">2.00</Amt>
    <CdtDbtInd>DBIT</CdtDbtInd><Dt><Dt>2026-03-05</Dt></Dt></Bal></Stmt></BkToCstmrStmt></Document>`;

  it.each<[string, string[], number | null, string | null]>([
    ["MT940", mt940("62F"), 100, "2026-03-05 100"],
    ["a page of MT940", mt940("62M"), 100, null],
    ["CAMT", [camt], null, "2026-03-05 -200"],
    ["a column", EXPORTS.Volksbank.lines, 10_000, "2026-03-03 127050"],
    ["one row", ["Datum;Betrag;Saldo", "2.3.26;5,00;7,00"], 200, "2026-03-02 700"],
    [
      "each day's last row",
      ["Datum;Betrag;Saldo", "2.3.26;5,00;", "2.3.26;1,00;7,00", "3.3.26;2,00;9,00"],
      100,
      "2026-03-03 900",
    ],
    [
      "rows of their own",
      EXPORTS["Volksbank, with S and H"].lines,
      10_000,
      "2026-03-03 127050",
    ],
    ["lines above and below", EXPORTS.Postbank.lines, 10_000, "2026-03-04 127050"],
    ["a dated line above", EXPORTS.DKB.lines, null, "2026-03-04 127050"],
    [
      "a line wider than the table",
      [...TABLE, ";Saldo zum 10.03.2026;;30,00;EUR"],
      null,
      "2026-03-10 3000",
    ],
    [
      "one cell, overdrawn",
      [...TABLE, "Endsaldo am 31.03.2026: 1.030,00 S"],
      null,
      "2026-03-31 -103000",
    ],
    ["the day of the download", ["Saldo;999,00", ...TABLE], null, null],
    ["a payment's text", [...TABLE, "04.03.2026;9,00;Saldo zum 04.03.2026"], null, null],
  ])(
    "reads the opening and closing balances, if any, from %s",
    async (_, lines, opening, end) => {
      const { balances, closing } = await read(lines);
      expect(balances?.opening ?? null).toBe(opening);
      expect(closing ? `${closing.day} ${closing.amount}` : null).toBe(end);
    },
  );
});

describe("unusual export layouts", () => {
  const ann = { name: "Ann", iban: ANN };

  it.each<[string, string, object]>([
    ["Дата операцiї;Сума", "2.3.26;5,00", {}],
    ["Date;Amount;Counterparty;Name", `2.3.26;5,00;${ANN};Ann`, ann],
    [
      "Naam;Datum;Bedrag;Rekening tegenpartij;Naam tegenpartij",
      `Owners;2.3.26;5,00;${ANN};Ann`,
      ann,
    ],
    [
      "Name;IBAN;Date;Amount;Counterparty name;Counterparty IBAN",
      `Owners;${IBAN};2.3.26;5,00;Ann;${ANN}`,
      ann,
    ],
    [
      "Datum;Buchungstext;VWZ1;VWZ14;Betrag",
      "2.3.26;Gutschrift;Fee;3;5,00",
      { text: "Fee 3" },
    ],
    ["Datum;Betrag;Text", "2.3.26;5,00;Fee;flat 3", { text: "Fee flat 3" }],
    ["Datum;Text;Betrag;Saldo", "2.3.26;Fee;5,00;9,00;online", { text: "Fee" }],
    ["Datum;Betrag;Text;Name", "2.3.26;5,00", { text: "" }],
    ...[" +0100", " UTC", " GMT+1", "+01", " +0100 CET", " Europe/Berlin"].map(
      (zone): [string, string, object] => [
        "Date;Amount",
        `2026-03-02 23:30:00${zone};5,00`,
        {},
      ],
    ),
  ])('reads the header "%s" with the row "%s"', async (header, row, expectedFields) => {
    expect((await read([header, row])).entries).toMatchObject([
      { day: "2026-03-02", amount: 500, ...expectedFields },
    ]);
  });

  it.each([
    ["Date,Amount,Text", "2026-03-02,1,250.00,Fee"],
    ["Datum;Name;Text;Soll;Haben;Währung", "2.3.26;Roof;Ltd;;9,00;;EUR"],
    ["Datum;Name;Text;Betrag", "2.3.26;Roof;Ltd;;9,00"],
  ])(
    "rejects a row in which an extra separator has shifted the amount: %s",
    async (header, row) => {
      await expect(read([header, row])).rejects.toThrow(/Line 2.*more cells/);
    },
  );

  it("rejects a file with an unmapped column of + and - signs, and applies the signs once it is mapped as `direction`", async () => {
    const file = ["Datum;Betrag;VZ", "2.3.26;5,00;+", "3.3.26;2,00;-"];
    await expect(read(file)).rejects.toThrow(/Line 3.*columns=direction:C/);
    expect((await read(file, "direction:C")).entries[1]?.amount).toBe(-200);
  });

  it("rejects a direct debit without a minus sign, unless a direction column or balance column determines the sign", async () => {
    const rows = ["2.3.26;Gutschrift;5,00;5,00", "3.3.26;Lastschrift;2,00;7,00"];
    const unsigned = ["Datum;Umsatzart;Betrag;Other", ...rows];
    await expect(read(unsigned)).rejects.toThrow(/not understood in D \(Other\)/);
    await expect(read(unsigned, "ignore:D")).rejects.toThrow(
      /Line 3.*columns=direction:B/,
    );
    expect((await read(unsigned, "direction:B,ignore:D")).entries[1]?.amount).toBe(-200);
    expect((await read(unsigned, "balance:D")).entries[1]?.amount).toBe(200);
  });
});

describe("the payer and the purpose in a bank export", () => {
  const readTexts = async (lines: string[], columns?: string) =>
    (await read(lines, columns)).entries.map(({ name, text }) =>
      name ? `${name}: ${text}` : text,
    );
  const HEAD = "Datum;Buchungstext;Betrag Detail;Betrag;Saldo;Zahlungszweck";

  it.each([
    ["Notification text", "Ann"],
    ["Booking text", "Ann"],
    ["Payment purpose", "Ann"],
    ["Bezeichnung", "Ann"],
    ["Mitteilung / Referenz", "Ann"],
    ["Name Auftraggeber / Begünstigter", "Ann: "],
  ])("reads the column %s", async (heading, text) => {
    expect(await readTexts([`Datum;${heading};Betrag`, "2.3.26;Ann;5,00"])).toEqual([
      text,
    ]);
  });

  it.each([
    "Belastungsbetrag (EUR);Gutschriftsbetrag (EUR)",
    "Belastung EUR;Gutschrift EUR",
  ])("reads the amounts under %s", async (headings) => {
    const { entries } = await read([
      `Datum;${headings}`,
      "Umsatztotal;2,00;5,00",
      "2.3.26;;5,00",
      "3.3.26;2,00;",
    ]);
    expect(entries.map(({ amount }) => amount)).toEqual([500, -200]);
  });

  it.each<[string, string[], string[]]>([
    ["the type beside an empty purpose", ["2.3.26;Gutschrift;;5,00;;"], ["Gutschrift"]],
    [
      "the payer beside the purpose",
      ["2.3.26;Gutschrift: Ann;;5,00;;Fee"],
      ["Gutschrift: Ann Fee"],
    ],
    ["no bare type beside the purpose", ["2.3.26;SEPA Gutschrift;;5,00;;Fee"], ["Fee"]],
    [
      "the following rows",
      [
        "2.3.26;Ann;;5,00;;",
        ";Elm Road 1;5,00;;;Fee",
        ';"for all of March\nand April";;;;',
        "3.3.26;Ben;;6,00;;",
        ";Flat 2;;;;",
      ],
      ["Ann Elm Road 1 Fee for all of March and April", "Ben Flat 2"],
    ],
    ["the row below the only payment", ["2.3.26;Ann;;5,00;;", ";Fee;;;;"], ["Ann Fee"]],
    [
      "no footer after an empty line",
      ["2.3.26;Ann;;5,00;;", "", ";Elm Bank;;;;"],
      ["Ann"],
    ],
    [
      "no footer in the column of days",
      ["2.3.26;Ann;;5,00;;", "Elm Bank;Zurich;;;;"],
      ["Ann"],
    ],
    [
      "no footer of a table without continued rows",
      ["2.3.26;Ann;;5,00;;", "3.3.26;Ben;;6,00;;", ";Without guarantee;;;;"],
      ["Ann", "Ben"],
    ],
    ["no balance", ["2.3.26;Ann;;5,00;;", ";Schlusssaldo;;;9,00;"], ["Ann"]],
  ])("takes into a payment's text %s", async (_, rows, texts) => {
    expect(await readTexts([HEAD, ...rows])).toEqual(texts);
  });

  it.each([
    ["Eingang", ";Ann LIME-17;3,00;;;", ";Ben;2,00;;;"],
    ["Eingang", ";Ann LIME-17 EUR 3.00;;;;", ";Ben EUR 2.00;;;;"],
    ["Gutschriften (2)", ";Ann LIME-17;;;;", ";Ben;;;;"],
    ["Sammelgutschrift", ";Ann LIME-17;;;;", ";Ben;;;;"],
  ])("gives the collective credit %s no text of its part %s", async (text, ...parts) => {
    const { entries } = await read([HEAD, `2.3.26;${text};;5,00;9,00;`, ...parts]);
    expect(entries).toMatchObject([{ amount: 500, text, unsplit: true }]);
  });

  it("asks for an unread column if a credit has neither a name nor a text", async () => {
    const file = ["Datum;Betrag;Valuta;Whg;Angaben", "2.3.26;5,00;2.3.26;EUR;Ann"];
    await expect(read(file)).rejects.toMatchObject({
      data: {
        errors: [{ code: "BANK_TEXT_COLUMN_MISSING", values: { columns: "E" } }],
        table: { headerLine: 1 },
      },
    });
    expect(await readTexts(file, "text:E")).toEqual(["Ann"]);
    expect(await readTexts(file, "ignore:E")).toEqual([""]);
    expect(await readTexts(["Datum;Betrag;Angaben", "2.3.26;-5,00;Gas"])).toEqual([""]);
  });
});

describe("the other party's columns", () => {
  it.each([
    [
      "Knab",
      "Rekeningnummer;Transactiedatum;Valutacode;CreditDebet;Bedrag;Tegenrekeningnummer;Tegenrekeninghouder;Omschrijving",
      `${IBAN};21-03-2026;EUR;C;5,00;${ANN};Ann;Fee`,
      `${IBAN};23-03-2026;EUR;D;2,00;${BOB};Bob;Gas`,
    ],
    [
      "Oberbank",
      "Buchungsdatum;Betrag;Auftraggebername;Auftraggeber IBAN/Kto.Nr.;Empfängername;Empfänger IBAN/Kto.Nr.;Verwendungszweck",
      `02.03.2026;5,00;Ann;${ANN};Elm;${IBAN};Fee`,
      `03.03.2026;-2,00;Elm;${IBAN};Bob;${BOB};Gas`,
    ],
  ])("are read from an export of %s", async (_, ...lines) => {
    expect((await read(lines)).entries).toMatchObject([
      { amount: 500, name: "Ann", iban: ANN },
      { amount: -200, name: "Bob", iban: BOB },
    ]);
  });

  it("are asked for if an unread column has other people's IBANs", async () => {
    const file = ["Datum;Betrag;Text;Wir;Sie", `2.3.26;5,00;Fee;${IBAN};${ANN}`];
    await expect(read(file)).rejects.toMatchObject({
      data: { errors: [{ code: "BANK_IBAN_COLUMN_UNREAD", values: { columns: "E" } }] },
    });
    expect((await read(file, "iban:E")).entries).toMatchObject([{ iban: ANN }]);
    expect((await read(file, "ignore:E")).entries).toMatchObject([{ iban: null }]);
  });
});
