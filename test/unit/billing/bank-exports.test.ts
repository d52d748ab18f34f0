/** Tests importing bank exports in CSV and .xlsx: known layouts, ambiguous columns and saved column mappings. */
import { describe, expect, it } from "@jest/globals";
import { unpackList } from "#shared/workers/packed";
import { transfersInFile } from "../../../services/billing/documents/bank-files/import-file.ts";
import { readStatements } from "../../../services/billing/documents/bank-files/read.ts";
import type { ExportSettings } from "../../../services/billing/documents/bank-files/table/read-export.ts";
import { type BankExport, EXPORTS } from "../../support/bank-exports.ts";
import { ANN } from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { workbook } from "../../support/xlsx.ts";

const now = new Date("2026-04-01");
type File = string[] | Buffer;
const toBuffer = (file: File): Buffer =>
  Array.isArray(file) ? Buffer.from(file.join("\r\n")) : file;

async function read(file: File, setting: Partial<ExportSettings> = {}) {
  const settings = { own: IBAN, now, currency: "EUR", ...setting };
  const { statements, table } = await readStatements(toBuffer(file), settings);
  const entries = statements.flatMap((statement) => statement.entries);
  return { ...table, entries, amounts: entries.map(({ amount }) => amount) };
}
async function importFile(file: File, own = IBAN, currency = "EUR", options = {}) {
  const statement = { _id: "s", buildingId: "b", createdAt: now };
  const { transfers, ...rest } = await transfersInFile(toBuffer(file), own, statement, {
    currency,
    options,
  });
  return { ...rest, transfers: await unpackList(transfers) };
}
const readTransferKeys = async (file: File, options = {}): Promise<string[]> =>
  (await importFile(file, IBAN, "EUR", options)).transfers.map(({ key }) => key);
const columns = (text: string) => ({ options: { columns: text } });

describe("bank exports", () => {
  it.each(Object.entries<BankExport>(EXPORTS))(
    "reads the export of %s without a column mapping",
    async (_, bank) => {
      const { own, currency, lines, payer, pending = 0, balanced = null } = bank;
      const booked = (await read(lines, { own, currency })).entries
        .filter((entry) => !entry.pending)
        .sort((a, b) => b.amount - a.amount);
      const text = expect.stringContaining("Fee 3");
      expect(booked).toMatchObject([
        { day: "2026-03-02", amount: 125_050, currency, text, reversal: false, ...payer },
        { day: "2026-03-03", amount: -8_000, currency, reversal: false },
      ]);
      expect((await importFile(lines, own, currency)).reading).toMatchObject({
        pending,
        balanced,
      });
    },
  );

  it("a payment gets the same deduplication key in UTF-8, Windows-1252 and .xlsx files", async () => {
    const head = ["Buchungstag", "Name", "IBAN", "Verwendungszweck", "Betrag"];
    const csv = [head.join(";"), `02.03.2026;Müller;${ANN};Fee  3;1.250,50`];
    const sheet = workbook({
      rows: [head, [[46_083, "dd.mm.yyyy"], "Müller", ANN, "Fee 3", 1250.5]],
    });
    const keys = await readTransferKeys(csv);
    expect(keys).toHaveLength(1);
    expect(
      await readTransferKeys(Buffer.from(csv.join("\n"), "latin1"), {
        encoding: "windows-1252",
      }),
    ).toEqual(keys);
    expect(await readTransferKeys(sheet)).toEqual(keys);
  });

  it("identical rows count as two payments, and keep their deduplication keys in a longer export", async () => {
    const [head, row] = ["Datum;Text;Betrag", "02.03.2026;Fee;5,00"];
    const keys = await readTransferKeys([head, row, row]);
    expect(new Set(keys).size).toBe(2);
    expect(
      (await readTransferKeys([head, "03.03.2026;Fee;5,00", row, row])).slice(1),
    ).toEqual(keys);
  });

  it.each(["0226-03-02", "2036-03-02"])(
    "rejects an entry with the implausible date %s",
    async (day) => {
      await expect(importFile(["Date,Amount", `${day},5.00`])).rejects.toThrow(
        `dated ${day}`,
      );
    },
  );

  it("reads a bank fee as a separate debit, and marks a returned debit as a reversal", async () => {
    const { entries } = await read([
      "Datum;Buchungstext;Verwendungszweck;Betrag;Fee",
      "02.03.2026;Gutschrift;Retoure der Schlüssel;5,00;0,20",
      "03.03.2026;Rücklastschrift;Fee;-9,00;",
    ]);
    expect(entries.map(({ amount, reversal }) => [amount, reversal])).toEqual([
      [500, false],
      [-20, false],
      [-900, true],
    ]);
  });

  it("reports skipped rows with their reasons, and flags balances that don't add up", async () => {
    const { leftOut, reading } = await importFile([
      "Date,Description,Amount,Balance,Status",
      "2026-03-01,Opening balance,100.00,100.00,",
      "2026-03-02,Fee,5.00,105.00,completed",
      "2026-03-02,Fee,6.00,,declined",
      "2026-03-04,Fee,7.00,150.00,completed",
    ]);
    expect(leftOut).toMatchObject([
      { path: "line 2", reason: "is a balance" },
      { path: "line 4", reason: "was not carried out" },
    ]);
    expect(reading.balanced).toBe(false);
  });

  it.each(["Sparkasse", "DKB", "ING Germany", "Postbank"] as const)(
    "rejects an export of another account: %s",
    async (bank) => {
      await expect(importFile(EXPORTS[bank].lines, ANN)).rejects.toMatchObject({
        code: "STATEMENT_OTHER_ACCOUNT",
      });
    },
  );
});

describe("ambiguous bank exports", () => {
  const unsigned = ["Datum;Betrag;Art", "02.03.2026;5,00;H", "03.03.2026;7,00;S"];

  it.each<[string, string[], RegExp]>([
    ["a direction in an unknown column", unsigned, /Line 3.*columns=direction:C/],
    [
      "signs against the balances",
      ["Datum;Betrag;Saldo", "2.3.26;5,00;15,00", "3.3.26;7,00;8,00"],
      /Line 3.*against the sign/,
    ],
    ["an unknown direction", ["Datum;Betrag;S/H", "2.3.26;5,00;X"], /Line 2.*direction/],
    [
      "a credit with a minus",
      ["Datum;Betrag;S/H", "2.3.26;-5,00;H"],
      /agree with the sign/,
    ],
    [
      "debits of both signs",
      ["Datum;Soll;Haben", "2.3.26;5,00;", "3.3.26;-5,00;"],
      /with and without a minus/,
    ],
    ["a credit and a debit", ["Datum;Soll;Haben", "2.3.26;5,00;6,00"], /both/],
    ["no amounts", ["Datum;Haben", "2.3.26;5,00"], /columns=amount:C/],
    ["two days", ["Date,Transaction date,Amount", "2.3.26,3.3.26,5"], /columns=day:A/],
    ["two amounts", ["Datum;Betrag;Bedrag", "2.3.26;5,00;6,00"], /columns=amount:B/],
    ["day or month", ["Date,Amount", "02/03/2026,5.00"], /Line 2.*dateOrder/],
    ["decimals or thousands", ["Date,Amount", "2026-03-02,1.250"], /Line 2.*decimalMark/],
    [
      "no day",
      ["Datum;Text;Betrag", "2.3.26;A;5,00", ";B;6,00"],
      /Line 3.*day is missing/,
    ],
    ["an unknown status", ["Datum;Betrag;Status", "2.3.26;5,00;neu"], /columns=ignore:C/],
    [
      "a currency with other decimals",
      ["Datum;Betrag;Währung", "2.3.26;5;JPY"],
      /in JPY/,
    ],
    [
      "two exports in one file",
      ["Datum;Betrag", "2.3.26;5,00", "Datum;Betrag", "2.3.26;5,00"],
      /Line 4.*repeated header/,
    ],
  ])("rejects the file with an explanation: %s", async (_, lines, question) => {
    await expect(read(lines)).rejects.toMatchObject({
      code: "STATEMENT_INVALID",
      message: expect.stringMatching(question),
    });
  });

  it("applies the column mapping that the manager provides", async () => {
    expect((await read(unsigned, columns("direction:C"))).amounts).toEqual([500, -700]);
    expect((await read(unsigned, columns("ignore:C"))).amounts).toEqual([500, 700]);
  });

  it("reuses a saved column mapping only for a file with the same headings", async () => {
    const { mapping: remembered } = await read(unsigned, columns("direction:C"));
    expect(await read(unsigned, { remembered })).toMatchObject({
      amounts: [500, -700],
      mapping: remembered,
    });
    const other = await read(["Datum;Betrag;Text", "02.03.2026;5,00;S"], { remembered });
    expect([other.amounts, other.mapping]).toEqual([[500], undefined]);
  });

  it("reuses a saved column mapping, but not a saved encoding", async () => {
    const file = ["Datum;Betrag;Wofür", "02.03.2026;5,00;März"];
    const bytes = Buffer.from(file.join("\n"), "latin1");
    const options = { columns: "text:C", encoding: "windows-1252" };
    const { mapping } = await read(bytes, { options });
    expect(mapping.options).toEqual({ columns: "text:C" });
    const remembered = { ...mapping, options };
    expect((await read(file, { remembered })).entries).toMatchObject([{ text: "März" }]);
    await expect(read(bytes, { remembered })).rejects.toThrow("encoding");
  });

  it("reuses a mapping saved for a file without headings, but not for a file with headings", async () => {
    const headerless = ["02.03.2026;Fee;5,00"];
    const options = { headerLine: 0, columns: "day:A,text:B,amount:C" };
    const { mapping: remembered } = await read(headerless, { options });
    expect((await read(headerless, { remembered })).amounts).toEqual([500]);
    expect(
      (await read(["Datum;Betrag;Saldo", "2.3.26;6,00;9,00"], { remembered })).amounts,
    ).toEqual([600]);
  });
});
