/** Tests reading uploaded CSV and .xlsx tables: cell values, skipped parts and ambiguous input. */
import { describe, expect, it } from "@jest/globals";
import type { CellValues, Columns } from "#shared/tables/columns";
import { findCountryByTimeZone } from "#shared/tables/conventions";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { readTable } from "#shared/tables/read-table";
import type { TableOptions } from "#shared/tables/schemas";
import { workbook, workbookParts, zip } from "../../support/xlsx.ts";

const now = new Date("2026-03-01T10:00:00Z");
const CHARGES = {
  unit: {
    type: "text",
    isName: true,
    headings: "Wohnung, квартира",
    fallbackHeadings: "WE, Whg",
  },
  payer: { type: "text", headings: "Zahler, платник" },
  amount: { type: "amount", headings: "Betrag, сума" },
  due: { type: "date", headings: "fällig" },
  part: { type: "decimal", headings: "Anteil" },
} as const satisfies Columns;

const read = (file: string | Buffer, options: TableOptions = {}) =>
  readTable(
    file,
    { columns: CHARGES, required: ["unit"], now, currency: "EUR" },
    { country: "DE", ...options },
  );
const readValues = async (file: string | Buffer, options?: TableOptions) =>
  (await read(file, options)).rows.map(({ values }) => values);
const errorAt = (path: string, message = "") => ({
  status: 422,
  data: { errors: [{ path, message: expect.stringContaining(message) }] },
});
const cellError = (part: string) => ({ fault: expect.stringContaining(part) });

describe("parsing cells", () => {
  it.each<[keyof CellValues, string[], TableOptions, unknown[]]>([
    [
      "decimal",
      ["85,32", "1.234,5", "1 000", "85,320"],
      {},
      ["85.32", "1234.5", "1000", "85.32"],
    ],
    [
      "decimal",
      ["85,32/1000", "7", "8,5 %"],
      {},
      ["85.32", "7", cellError("another unit")],
    ],
    ["decimal", ["1.234"], { country: "DE" }, ["1234"]],
    ["decimal", ["1.234"], { country: "GB" }, ["1.234"]],
    ["decimal", ["1.234", "2.5"], { country: "DE" }, ["1.234", "2.5"]],
    ["decimal", ["1.234"], {}, [cellError("decimalMark")]],
    [
      "decimal",
      ["1.234", "2.5", "2,5"],
      { country: "DE" },
      [cellError("decimalMark"), "2.5", "2.5"],
    ],
    [
      "decimal",
      ["1.234", "2.5"],
      { decimalMark: "comma" },
      ["1234", cellError("number")],
    ],
    [
      "decimal",
      ["1/3", "1E+", "1.2.3", "#NV"],
      {},
      [cellError("number"), cellError("number"), cellError("number"), cellError("#NV")],
    ],
    [
      "amount",
      ["2,5E+02", "-1.2345e3", "1,234E+01", "5E-2", "1,23E+03", "1E-3"],
      {},
      [25_000, -123_450, 1_234, 5, cellError("rounded"), cellError("decimal places")],
    ],
    ["integer", ["1'200", "-3", "4,0", "4,5"], {}, [1200, -3, 4, cellError("whole")]],
    [
      "amount",
      ["1.234,50 €", "-0,29", "(250,00)", "250,00-", "EUR 250,-", "−7 Euro"],
      {},
      [123450, -29, -25000, -25000, 25000, -700],
    ],
    [
      "amount",
      ["$5", "5,00 S", "0,125"],
      {},
      [cellError("EUR"), cellError("EUR"), cellError("2 decimal places")],
    ],
    [
      "date",
      [
        "1.4.21",
        "2021-04-01 00:00:00",
        "1. April 2021",
        "01-Apr-21",
        "April 1, 2021",
        "1 квітня 2021 р.",
      ],
      {},
      Array(6).fill("2021-04-01"),
    ],
    [
      "date",
      ["1.4.75", "31.6.2026", "44287", "-"],
      {},
      ["1975-04-01", cellError("a date"), cellError("a date"), undefined],
    ],
    ["date", ["04/05/2026"], { country: "GB" }, ["2026-05-04"]],
    ["date", ["04/05/2026"], { country: "US" }, ["2026-04-05"]],
    ["date", ["04/05/2026"], { country: "DE" }, [cellError("dateOrder")]],
    ["date", ["04/05/2026"], { country: "DE", dateOrder: "mdy" }, ["2026-04-05"]],
    [
      "date",
      ["04/05/2026", "4/30/2026"],
      { country: "GB" },
      ["2026-04-05", "2026-04-30"],
    ],
    [
      "phone",
      ["030 / 90 18 20", "'+44 20 7946 0958", "30901820", "4,93E+11"],
      { country: "DE" },
      ["+4930901820", "+442079460958", cellError("area code"), cellError("area code")],
    ],
    [
      "phone",
      ["050 123 45 67", "380501234567"],
      { country: "UA" },
      ["+380501234567", "+380501234567"],
    ],
    ["phone", ["030 901820"], {}, [cellError("country code")]],
    [
      "floor",
      [
        "EG",
        "1. OG links",
        "2.UG",
        "Keller",
        "ground floor",
        "3rd floor",
        "4-й поверх",
        "-1",
        "2.0",
        "DG",
      ],
      {},
      [0, 1, -2, -1, 0, 3, 4, -1, 2, undefined],
    ],
    [
      "floor",
      ["1,5", "EG/1. OG", "301", "(1)"],
      {},
      Array(4).fill(cellError("whole number")),
    ],
    ["text", ['="007"', 'Ann "Anni" Lee'], {}, ["007", 'Ann "Anni" Lee']],
  ])("reads %s cells %j with the options %j", async (type, cells, options, expected) => {
    const columns = {
      key: { type: "text", headings: "" },
      it: { type, headings: "" },
    } as const;
    const file = `key\tit\n${cells.map((cell) => `k\t${cell}`).join("\n")}`;
    const { rows } = await readTable(
      file,
      { columns, required: ["key"], now, currency: "EUR" },
      options,
    );
    expect(
      rows.map(({ values, faults }) =>
        faults ? { fault: faults.it.message } : values.it,
      ),
    ).toEqual(expected);
  });

  it("reports an ambiguous number if the delimiter contradicts the country's format", async () => {
    const { rows } = await read("unit,amount\n1,1.250\n");
    expect(rows[0]?.faults).toMatchObject({ amount: { code: "NUMBER_AMBIGUOUS" } });
  });

  it("derives the country from a time zone", () => {
    expect(
      ["Europe/Berlin", "Europe/Kyiv", "America/New_York", "UTC"].map(
        findCountryByTimeZone,
      ),
    ).toEqual(["DE", "UA", "US", undefined]);
  });
});

describe("CSV files", () => {
  const german = "Wohnung;Zahler\r\n1;Jörg Größe\r\n";
  it.each<[string, Buffer, string]>([
    ["windows-1252", Buffer.from(german, "latin1"), "Jörg Größe"],
    ["utf-16le", Buffer.from(`\uFEFF${german}`, "utf16le"), "Jörg Größe"],
    ["utf-16be", Buffer.from(german, "utf16le").swap16(), "Jörg Größe"],
    [
      "windows-1251",
      Buffer.from("unit;payer\n1;\xce\xeb\xe5\xed\xe0", "latin1"),
      "Олена",
    ],
    ["windows-1250", Buffer.from("unit;payer\n1;Dvo\xf8\xe1k", "latin1"), "Dvořák"],
    ["macintosh", Buffer.from("unit;payer\r1;M\x9fller", "latin1"), "Müller"],
    ["utf-16le", Buffer.from("unit;payer\n1;Ann", "utf16le"), "Ann"],
  ])(
    "reads a file in %s only if the request names that encoding",
    async (encoding, file, payer) => {
      await expect(read(file)).rejects.toMatchObject(
        errorAt("/encoding", "can't be read as utf-8"),
      );
      expect(await read(file, { encoding })).toMatchObject({
        report: { encoding },
        rows: [{ values: { payer } }],
      });
    },
  );

  it("rejects a code page for a Unicode file, unless the file is plain ASCII", async () => {
    const options = { encoding: "windows-1252" };
    await expect(read(german, options)).rejects.toMatchObject(
      errorAt("/encoding", "is in UTF-8"),
    );
    await expect(
      read(Buffer.from(`\uFEFF${german}`, "utf16le"), options),
    ).rejects.toMatchObject(errorAt("/encoding", "can't be read as windows-1252"));
    expect(await readValues("unit\n1", options)).toEqual([{ unit: "1" }]);
  });

  it("reports every column and line that it skips", async () => {
    const { rows, report, leftOut } = await read(
      [
        "Hausgeld, Lindenstraße 1, 2026\r",
        "",
        "Wohnung;Whg;Betrag (€);Saldo;\r",
        "1;a;400,00;3;x",
        "Wohnung;Whg;Betrag (€);Saldo;",
        "2;b;600;;",
        ";;;9;",
        "Summe;;1.000,00;;",
        "Stand: 1.1.2026",
      ].join("\n"),
    );
    expect(rows).toEqual([
      { line: 4, values: { unit: "1", amount: 40000 } },
      { line: 6, values: { unit: "2", amount: 60000 } },
    ]);
    expect(report.headerLine).toBe(3);
    expect(report.columns.map(({ samples: _, ...rest }) => Object.values(rest))).toEqual([
      ["A", "Wohnung", "unit", null],
      ["B", "Whg", null, "another column is read as unit", "COLUMN_SUPERSEDED"],
      ["C", "Betrag (€)", "amount", null],
      ["D", "Saldo", null, "its heading is not known", "HEADING_UNKNOWN"],
      ["E", "", null, "it has no heading", "HEADING_MISSING"],
    ]);
    expect(report.columns[0]?.samples).toEqual(["1", "2"]);
    expect(leftOut.map(({ path, reason }) => `${path} ${reason}`)).toEqual([
      "line 1 stands above the header",
      "line 5 repeats the header",
      "line 7 has nothing in the columns that are read",
      "line 8 is a sum",
      "line 9 is a remark",
    ]);
  });

  it.each([
    ["Gesamt:;;10", 2],
    [";Total;10", 2],
    ["2 Wohnungen;;10", 2],
    ["Разом;;10", 2],
    [";;10", 2],
    [";;11", 3],
    ["3;Total;10", 3],
  ])(
    'skips a totals line: with the last line "%s", reads %i rows',
    async (last, count) => {
      expect(await readValues(`unit;payer;amount\n1;A;4\n2;B;6\n${last}`)).toHaveLength(
        count,
      );
    },
  );

  it("asks which of two matching columns is meant, and accepts only a valid mapping", async () => {
    const file = "WE;Whg;Kunde;Betrag\n1;a;Ann;5";
    await expect(read(file)).rejects.toMatchObject(
      errorAt("line 1, column unit", "A (WE) or B (Whg)"),
    );
    expect(
      await readValues(file, { columns: "unit:B,payer:kunde,ignore:Betrag" }),
    ).toEqual([{ unit: "a", payer: "Ann" }]);
    for (const columns of [
      "unit:A,payer:Käufer",
      "unit:A,payer:Z",
      "unit:A,payer:A",
      "flat:A",
    ])
      await expect(read(file, { columns })).rejects.toMatchObject(errorAt("/columns"));
  });

  it("applies a column mapping below a title line, and to a file without a header", async () => {
    const expected = [{ unit: "1", payer: "Ann" }];
    expect(await readValues("List\nObjekt;Zahler\n1;Ann", { columns: "unit:A" })).toEqual(
      expected,
    );
    expect(
      await readValues("List\nObjekt;Kunde\n1;Ann", { columns: "unit:Objekt,payer:B" }),
    ).toEqual(expected);
    expect(
      await readValues("1;Ann", { columns: "unit:A,payer:B", headerLine: 0 }),
    ).toEqual(expected);
  });

  it("keeps the detected header line when a column mapping is given but another column is still ambiguous", async () => {
    await expect(
      read("Objekt;WE;Betrag (alt);Betrag (neu)\n1;a;1;2\n2;b;3;4", {
        columns: "unit:A",
      }),
    ).rejects.toMatchObject(errorAt("line 1, column amount"));
  });

  it("lists the existing headings if a required column is missing", async () => {
    await expect(read("List\nObjekt;Zahler\n1;Ann")).rejects.toThrow(
      /Line 2 has: Objekt, Zahler\..*columns=unit:A/,
    );
  });
});

describe("line limit", () => {
  const table = { columns: CHARGES, required: ["unit"], now, maxLines: 3 };
  const tooManyLinesError = (limit) => ({
    code: "TOO_MUCH_WORK",
    message: expect.stringContaining(`more than ${limit} lines`),
  });

  it.each(["\n", "\r\n", "\r", "\r\r\n"])(
    "counts only non-empty lines, with the line ending %j",
    async (end) => {
      const file = ["unit;payer", "1;Ann", "", " ; ", "2;Bob", ";", ""].join(end);
      expect((await readTable(file, table)).rows).toHaveLength(2);
      await expect(readTable(`${file}3`, table)).rejects.toMatchObject(
        tooManyLinesError(3),
      );
    },
  );

  it("applies the limit to workbooks too", async () => {
    const rows = [["unit"], [1], [], [2]];
    expect((await readTable(workbook({ rows }), table)).rows).toHaveLength(2);
    await expect(
      readTable(workbook({ rows: [...rows, [3]] }), table),
    ).rejects.toMatchObject(tooManyLinesError(3));
  });

  it("rejects an oversized file before parsing it", async () => {
    const notCsv = `unit,payer\n${"a\n".repeat(1_000_000)}"`;
    await expect(read(notCsv)).rejects.toMatchObject(tooManyLinesError("100,000"));
  });
});

describe(".xlsx workbooks", () => {
  const header = ["Wohnung", "Betrag", "fällig", "Anteil"];

  it("reads cells as the spreadsheet displays them, regardless of the country", async () => {
    const file = workbook({
      rows: [
        ["Hausgeld"],
        [],
        header,
        [[7, "000"], [1234.5, "#,##0.00"], [44287, "dd.mm.yyyy"], 1.234],
        [
          { xml: ' t="inlineStr"><is><r><t>A </t></r><r><t>2</t></r></is>' },
          [100 / 3, "0.00"],
          "1.4.21",
          [0.0853, "0.0%"],
        ],
        [3, { xml: "><f>0.1+0.2</f><v>0.30000000000000004</v>" }],
      ],
    });
    expect(await readValues(file)).toEqual([
      { unit: "007", amount: 123450, due: "2021-04-01", part: "1.234" },
      { unit: "A 2", amount: 3333, due: "2021-04-01", part: "8.53" },
      { unit: "3", amount: 30 },
    ]);
  });

  it("supports the 1904 date system of old Macs", async () => {
    const file = zip(
      workbookParts([{ rows: [header, [1, null, [42825, "d/m/yy"]]] }], true),
    );
    expect(await readValues(file)).toEqual([{ unit: "1", due: "2021-04-01" }]);
  });

  it("copies a merged text cell to each of its rows, and reports merged amounts, error cells and uncomputed formulas", async () => {
    const failed = { xml: ' t="e"><v>#REF!</v>' };
    const rows = [
      header,
      ["A", 5],
      [null, null, "1.4.21"],
      [[44197, "d-mmm"], failed, null, { xml: "><f>B2</f>" }],
    ];
    const table = await read(
      workbook({ rows: rows as never, merges: ["A2:A3", "B2:B3"] }),
    );
    expect(table.rows.slice(1)).toMatchObject([
      { values: { unit: "A" }, faults: { amount: { code: "CELL_MERGED" } } },
      {
        faults: {
          unit: { message: expect.stringContaining("turned into a date") },
          amount: { message: expect.stringContaining("#REF!") },
          part: { message: expect.stringContaining("formula") },
        },
      },
    ]);
  });

  it("rejects a name in scientific notation, and reads the value of any other such cell", async () => {
    const cell = [20, "0.00E+00"];
    const rows = [
      ["Wohnung", "Zahler", "Betrag"],
      [cell, cell, cell],
    ];
    expect((await read(workbook({ rows: rows as never }))).rows).toMatchObject([
      {
        faults: { unit: { code: "CELL_IS_NUMBER" } },
        values: { payer: "20", amount: 2000 },
      },
    ]);
  });

  it("reads the only visible sheet with the expected columns, or the sheet that the user names", async () => {
    const sheet = (name: string) => ({ name, rows: [header, [name]] });
    const otherSheets = [
      { name: "Info", rows: [["Read me"]] },
      { ...sheet("Old"), hidden: true as const },
    ];
    expect(await read(workbook(...otherSheets, sheet("North")))).toMatchObject({
      report: { format: "xlsx", sheet: "North" },
      leftOut: [{ path: "sheet Info" }, { path: "sheet Old", reason: "is hidden" }],
    });
    const twoSheets = workbook(sheet("North"), sheet("South"));
    await expect(read(twoSheets)).rejects.toMatchObject(
      errorAt("/sheet", "North, South"),
    );
    expect(await readValues(twoSheets, { sheet: "South" })).toEqual([{ unit: "South" }]);
  });

  it("rejects a workbook that is too large when unpacked, misstates its size or has too many cells", async () => {
    const parts = workbookParts([{ rows: [header, [1]] }]);
    await expect(
      read(zip(parts, TABLE_LIMITS.maxUnpackedBytes + 1)),
    ).rejects.toMatchObject({
      code: "TOO_MUCH_WORK",
    });
    await expect(read(zip(parts, 10))).rejects.toMatchObject({ code: "MALFORMED_BODY" });
    const merged = workbook({ rows: [header, [1]], merges: ["A2:A9999999"] });
    await expect(read(merged)).rejects.toThrow(/1,000,000 cells/);
  });
});

describe("calculated cells in a workbook", () => {
  const CENTS = "#,##0.00";
  async function readCell(
    heading: string,
    value: number,
    format: string,
    isFormula = true,
  ) {
    const parts = workbookParts([
      {
        rows: [
          ["unit", heading],
          ["1", [value, format]],
        ],
      },
    ]);
    const path = "xl/worksheets/sheet1.xml";
    if (isFormula) parts[path] = parts[path].replace('s="1">', 's="1"><f>A1</f>');
    const [{ values, faults }] = (await read(zip(parts))).rows;
    return values[heading] ?? faults[heading].code;
  }

  it.each([
    [72.35 * 2.85, CENTS, 20_620],
    [-72.35 * 2.85, "#,##0.00 €;[Red]-#,##0.00 €", -20_620],
    [
      72.35 * 2.85,
      "_-* #,##0.00\\ €_-;\\-* #,##0.00\\ €_-;_-* \\-??\\ €_-;_-@_-",
      20_620,
    ],
    [2.01 / 2, CENTS, 101],
    [1000 / 3, CENTS, 33_333],
    [2750.35 - 2710.15, "General", 4_020],
    [2750.35 - 2710.15, "0", 4_020],
    [0.3 - 0.1 - 0.2, "General", 0],
    [1000 / 3, "General", "AMOUNT_INVALID"],
    [1000 / 3, "0", "AMOUNT_INVALID"],
    [1.234, "0.000", "AMOUNT_INVALID"],
  ])(
    "reads the formula result %d in the format %s as the amount %s",
    async (value, format, amount) => {
      expect(await readCell("amount", value, format)).toBe(amount);
    },
  );

  it("rounds a pasted result, but rejects a typed fraction of a cent", async () => {
    expect(await readCell("amount", 1000 / 3, CENTS, false)).toBe(33_333);
    expect(await readCell("amount", 1.234, CENTS, false)).toBe("AMOUNT_INVALID");
  });

  it("keeps the hidden decimals of a share", async () => {
    expect(await readCell("part", 72.35 * 2.85, CENTS)).toBe("206.1975");
  });

  it.each(["<v>24</v><is><t>25</t></is>", "<is><t>25</t></is><v>24</v>"])(
    "reads only the text of a cell that also has a value: %s",
    async (xml) => {
      const rows = [
        ["unit", "amount"],
        ["1", { xml: ` t="inlineStr">${xml}` }],
      ];
      expect(await readValues(workbook({ rows }))).toEqual([
        { unit: "1", amount: 2_500 },
      ]);
    },
  );
});
