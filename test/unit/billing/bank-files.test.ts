/** Tests reading CAMT and MT940 files: bank dialects, accounts, ZIP archives and overlapping statements. */
import { createHash } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { unpackList } from "#shared/workers/packed";
import { matchesIban } from "../../../services/billing/documents/bank-files/account.ts";
import {
  MAX_ARCHIVE_FILES,
  MAX_UNPACKED_MB,
} from "../../../services/billing/documents/bank-files/archive.ts";
import { parseCamt } from "../../../services/billing/documents/bank-files/camt.ts";
import { transfersInFile } from "../../../services/billing/documents/bank-files/import-file.ts";
import { parseMt940 } from "../../../services/billing/documents/bank-files/mt940.ts";
import {
  ANN,
  account,
  BOB,
  balance,
  entry,
  message,
  mt940,
  payment,
  REVERSED,
  zip,
} from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";

const statementFields = { _id: "s", buildingId: "b", createdAt: new Date("2026-12-31") };
async function read(file: string | Buffer) {
  const { transfers, ...rest } = await transfersInFile(
    Buffer.from(file),
    IBAN,
    statementFields,
  );
  return { ...rest, transfers: await unpackList(transfers) };
}
const readAmounts = async (file: string | Buffer): Promise<number[]> =>
  (await read(file)).transfers.map(({ amount }) => amount / 100);
const parseEntries = (xml: string) => parseCamt(message(53, [xml]))[0]?.entries ?? [];
const errorMatching = (text: RegExp, code = "STATEMENT_INVALID") => ({
  code,
  message: expect.stringMatching(text),
});
const fee = { iban: ANN, text: "Fee" };

describe("CAMT entries", () => {
  it.each([52, 53, 54] as const)(
    "imports booked credits from CAMT.0%i, and counts pending entries and debits separately",
    async (kind) => {
      const entries = [
        entry(10, fee),
        entry(20, { status: "PDNG", day: "" }),
        entry(30, { status: "<Cd>INFO</Cd>" }),
        entry(-4),
        entry(0),
      ];
      expect(await read(message(kind, entries))).toMatchObject({
        transfers: [{ amount: 1_000, day: "2026-03-02", name: "Ann", ...fee }],
        debits: 1,
        reading: { pending: 2, balanced: null },
      });
    },
  );

  const batch = (total: number, parts: number[], more = "") =>
    entry(total, { more, payments: parts.map((amount) => payment({ amount, ...fee })) });

  it.each([
    ["a debit among credits", batch(25, [30, -5]), [3_000, -500]],
    ["a credit among debits", batch(-25, [-30, 5]), [-3_000, 500]],
    ["returns in their first direction", batch(-35, [30, 5], REVERSED), [-3_000, -500]],
    [
      "deducted charges",
      batch(34, [30, 5], '<Chrgs><Amt Ccy="EUR">1.00</Amt></Chrgs>'),
      [3_000, 500, -100],
    ],
    ["the total repeated in each payment", batch(35, [35, 35]), [3_500]],
  ])(
    "splits a batch into amounts that add up to the booked total: %s",
    (_, xml, parts) => {
      expect(parseEntries(xml).map(({ amount }) => amount)).toEqual(parts);
    },
  );

  it("holds these entries for manual review: a batch without amounts, a reversal, and the credit that it reverses", async () => {
    const file = message(53, [
      entry(1, { payments: [payment(fee), payment({ text: "Key" })] }),
      entry(2, { more: REVERSED }),
      entry(3, fee),
      entry(3, { iban: BOB, text: "Other fee" }),
      entry(-3, {
        day: "2026-03-04",
        payments: [
          payment({ iban: ANN, more: "<RtrInf><Rsn><Cd>AM04</Cd></Rsn></RtrInf>" }),
        ],
      }),
      entry(3, { ...fee, day: "2026-03-05" }),
    ]);
    const { transfers, reading } = await read(file);
    expect(transfers.map(({ held }) => held)).toEqual([
      "batch",
      "reversal",
      "reversed",
      undefined,
      undefined,
    ]);
    expect(transfers[0]).toMatchObject({ text: "Fee Key", iban: null });
    expect(reading.reversedCredits).toBe(1);
  });

  it("reads the payee of a debit, and uses the bank's note if there is no remittance text", () => {
    const more =
      "<RltdPties><Dbtr><Nm>Owners</Nm></Dbtr><Cdtr><Nm>Water</Nm></Cdtr></RltdPties>";
    const xml = entry(-1, {
      payments: [payment({ more })],
      more: "<AddtlNtryInf>March</AddtlNtryInf>",
    });
    expect(parseEntries(xml)).toMatchObject([{ name: "Water", text: "March" }]);
  });

  it("repairs an impossible booking date or uses the value date, and otherwise rejects the entry", () => {
    const valued = "<ValDt><Dt>2026-04-01</Dt></ValDt>";
    expect(parseEntries(entry(1, { day: "2028-02-30" }))[0]?.day).toBe("2028-02-29");
    expect(parseEntries(entry(1, { day: "2026-13-01", more: valued }))[0]?.day).toBe(
      "2026-04-01",
    );
    expect(() => parseEntries(entry(1, { day: "2026-13-01" }))).toThrow("on which day");
  });

  it("reports whether the booked entries add up to the balances", async () => {
    const balanced = async (closing: number) =>
      (
        await read(
          message(52, [
            balance("PRCD", -5),
            balance("CLBD", closing),
            entry(8),
            entry(9, { status: "PDNG" }),
          ]),
        )
      ).reading.balanced;
    expect([await balanced(3), await balanced(12)]).toEqual([true, false]);
  });
});

describe("MT940 entries", () => {
  const PLAIN = ":61:2603020302C5,NTRFNONREF";
  const parseEntry = (...rows: string[]) => parseMt940(mt940(0, rows, 5))[0]?.entries[0];

  it.each([
    [
      "ABN AMRO",
      [
        PLAIN,
        `:86:/TRTP/SEPA OVERBOEKING/IBAN/${BOB}/BIC/ABNANL2A/NAME/B`,
        "ob Smit/REMI/Flat 2/3/EREF/NOTPROVIDED",
      ],
      "Bob Smit",
      BOB,
      "Flat 2/3",
    ],
    [
      "ING",
      [PLAIN, `:86:/EREF/E7//CNTP/${BOB}/ABNANL2A/Bob Smit///REMI/USTD//Fee/`],
      "Bob Smit",
      BOB,
      "Fee E7",
    ],
    [
      "ING, with a lone dash",
      [PLAIN, ":86:/MARF/M", "-", "1//REMI/STRD/CUR/1234/"],
      null,
      null,
      "1234",
    ],
    [
      "Rabobank",
      [PLAIN, BOB, ":86:/ORDP//NAME/Bob Smit/REMI/Fee/ISDT/2026-03-02"],
      "Bob Smit",
      BOB,
      "Fee",
    ],
    [
      "Rabobank, a field for each line",
      [PLAIN, ":86:Fee", ":86:March"],
      null,
      null,
      "Fee March",
    ],
    ["ASN", [PLAIN, `:86:${BOB} b smit`, "", "Fee"], "b smit", BOB, `${BOB} b smit Fee`],
    [
      "Knab",
      [PLAIN, ":86:FEE", `REK: ${BOB}/NAAM: SMIT`],
      "SMIT",
      BOB,
      `FEE REK: ${BOB}/NAAM: SMIT`,
    ],
    [
      "Austrian",
      [PLAIN, `:86:051~00Gutschrift~22Miete~31${ANN}~32Ann Lee`],
      "Ann Lee",
      ANN,
      "Miete",
    ],
    [
      "Swiss",
      [PLAIN, ":86:GIRO AUFTRAGGEBER: ANN LEE MITTEILUNGEN: MIETE"],
      "ANN LEE",
      null,
      "GIRO AUFTRAGGEBER: ANN LEE MITTEILUNGEN: MIETE",
    ],
    [
      "British",
      [":61:260302    C5,00 NTRFFLAT 4//B1", "A LEE"],
      null,
      null,
      "FLAT 4 A LEE",
    ],
    [
      "British, with codes",
      [":61:260302C5,NTRFRF712348231", ":86:/ORDP/A LEE/REMI/FEE"],
      "A LEE",
      null,
      "FEE RF712348231",
    ],
    [
      "a wrapped time",
      [PLAIN, ":86:166?20SVWZ+Fee 12", `:25:15?38${ANN}?32Ann`],
      "Ann",
      ANN,
      "Fee 12:25:15",
    ],
    [
      "non-SWIFT lines",
      [PLAIN, ":NS:01Fee", "02March", "15Ann"],
      "Ann",
      null,
      "Fee March",
    ],
  ])("reads the payer and text in the dialect: %s", (_, rows, name, iban, text) => {
    expect(parseEntry(...rows)).toMatchObject({
      amount: 500,
      day: "2026-03-02",
      name,
      iban,
      text,
    });
  });

  it("repairs an impossible day of the month, and rejects an impossible month", () => {
    expect(parseEntry(":61:260230C5,NINT")?.day).toBe("2026-02-28");
    expect(parseEntry(":61:2603020000C5,NINT")?.day).toBe("2026-03-02");
    expect(() => parseEntry(":61:261302C5,NINT")).toThrow("no possible date");
  });

  it("reads the reversal of a credit as a debit", () => {
    const [statement] = parseMt940(mt940(5, [":61:260302RCR0000000000000005,NMSC"], 0));
    expect(statement?.entries).toMatchObject([{ amount: -500, reversal: true }]);
  });

  it("reads a statement that starts on the same line as its SWIFT envelope", async () => {
    expect(await readAmounts(`{1:F01X}{2:I940X}{4:${mt940(0, [PLAIN], 5)}`)).toEqual([5]);
  });

  it("rejects a withdrawn currency, unless the statement belongs to another account", async () => {
    const marks = mt940(0, [PLAIN], 5).replaceAll("EUR", "DEM");
    await expect(read(marks)).rejects.toMatchObject(
      errorMatching(/DEM, which is no currency/),
    );
    expect(await readAmounts(marks.replace(IBAN, ANN) + mt940(0, [PLAIN], 5))).toEqual([
      5,
    ]);
  });
});

describe("account matching", () => {
  const [AT, GB, CH] = [
    "AT611904300234573201",
    "GB29NWBK60161331926819",
    "CH3109000000300123456",
  ];

  it.each([
    [
      IBAN,
      [
        `COBADEFFXXX/${IBAN}`,
        `${IBAN} EUR`,
        `${IBAN}/EUR`,
        "37040044/532013000EUR",
        "37040044/0532013000888",
        "COBADEFF/532013000",
        "0532013000",
      ],
      [
        ANN,
        "37040045/532013000",
        "37040044/532013001",
        "13000",
        "BKAUATWW/532013000",
        `${IBAN}1`,
        "",
        "/EUR",
      ],
    ],
    [
      BOB,
      ["417164300", "4171.64.300EUR", "ABNANL2A/0417164300"],
      ["INGBNL2A/0417164300", "NL20INGB0417164300"],
    ],
    [AT, ["//AT19043/00234573201/EUR", "19043/234573201"], ["//AT12000/00234573201/EUR"]],
    [
      GB,
      ["601613/31926819", "60-16-13 31926819", "NWBKGB2L/60161331926819", "31926819"],
      ["601614/31926819", "60161431926819"],
    ],
    [CH, ["30-12345-6", "9000/300123456"], ["30-12345-7"]],
    ["BE68539007547034", ["539-0075470-34"], ["0075470"]],
  ])(
    "matches %s to the building's account only if both the full account number and the bank are the same",
    (iban, matching, others) => {
      expect(
        [...matching, ...others].filter((written) => matchesIban(written, iban)),
      ).toEqual(matching);
    },
  );

  it("imports only the building's account from a file with several, and rejects a file without it", async () => {
    const reserve = [account(`<IBAN>${ANN}</IBAN>`), entry(9)];
    const ownAccount = [account("<Othr><Id>532013000</Id></Othr>"), entry(1)];
    expect(await read(message(53, reserve, ownAccount))).toMatchObject({
      transfers: [{ amount: 100 }],
      reading: { otherAccounts: [ANN] },
    });
    await expect(read(message(53, reserve))).rejects.toMatchObject(
      errorMatching(new RegExp(ANN), "STATEMENT_OTHER_ACCOUNT"),
    );
  });
});

describe("ZIP archives", () => {
  const day = message(53, [entry(1)]);

  it("reads every statement in the archive, and lists the other files", async () => {
    const files = {
      "10.xml": message(53, [entry(2)]),
      "9.xml": day,
      "a/": "",
      "a/b.pdf": "%PDF",
      "c.xml": "<a/>",
      "__MACOSX/._9.xml": "x",
    };
    expect(await read(zip(files))).toMatchObject({
      transfers: [{ amount: 100 }, { amount: 200 }],
      reading: { otherFiles: ["a/b.pdf", "c.xml"] },
    });
  });

  it("rejects an archive with too many files or too large a declared size", async () => {
    const tooManyFiles = Array.from({ length: MAX_ARCHIVE_FILES + 1 }, (_, n) => [
      `${n}`,
      "",
    ]);
    const size = MAX_UNPACKED_MB * 1024 * 1024 + 1;
    for (const file of [zip(Object.fromEntries(tooManyFiles)), zip({ day }, { size })])
      await expect(read(file)).rejects.toMatchObject({ code: "STATEMENT_TOO_LARGE" });
  });
});

describe("unreadable bank files", () => {
  const day = message(53, [entry(1)]);

  it.each([
    ["a spreadsheet", "day;amount", /CAMT\.053.*MT940/],
    ["an interim report", ":20:S\n:25:1\n:34F:EUR0,\n:61:260302C5,NTRF", /MT942/],
    [
      "a cut file in an archive",
      zip({ day, "cut.xml": day.slice(0, -9) }),
      /\(in cut\.xml\)/,
    ],
    ["a size that is too small", zip({ day }, { size: 10 }), /damaged/],
    ["a wrong checksum", zip({ day }, { checksum: 1 }), /checksum/],
    ["a password", zip({ day }, { flags: 1 }), /password/],
    ["a cut archive", zip({ day }).subarray(0, 99), /damaged/],
    ["an archive in an archive", zip({ inner: zip({ day }) }), /no statement in it/],
    ["both forms", zip({ day, other: mt940(0, [], 0) }), /both CAMT and MT940/],
  ])("the error message names the cause: %s", async (_, file, cause) => {
    await expect(read(file)).rejects.toMatchObject(errorMatching(cause));
  });
});

describe("duplicate payments", () => {
  const row = (day: string, amount = "C5") => `:61:2603${day}${amount},NTRF`;

  it("counts a payment in overlapping statements once, but twice if the balances show two", async () => {
    const first = mt940(0, [row("01", "C1"), row("02")], 6);
    expect(
      await readAmounts(first + first + mt940(1, [row("02"), row("03", "C2")], 8)),
    ).toEqual([1, 5, 2]);
    expect(await readAmounts(first + mt940(6, [row("02")], 11))).toEqual([1, 5, 5]);
    const swept = [row("01"), row("02", "D5")];
    const repeatedStatements =
      mt940(0, swept, 0) + mt940(0, swept, 0) + mt940(0, [...swept, row("03", "C2")], 2);
    expect(await read(repeatedStatements)).toMatchObject({
      transfers: [{ amount: 500 }, { amount: 200 }],
      debits: 1,
    });
  });

  it("without balances, a payment repeated in two statements counts once, unless the second is a continuation page", async () => {
    const [feeEntry, page] = [entry(5, fee), "<StmtPgntn><PgNb>2</PgNb></StmtPgntn>"];
    expect(await readAmounts(message(53, [feeEntry], [feeEntry, feeEntry]))).toEqual([
      5, 5,
    ]);
    expect(
      await readAmounts(message(53, [feeEntry], [page, feeEntry, feeEntry])),
    ).toEqual([5, 5, 5]);
  });

  const parts = [payment({ amount: 2, ...fee }), payment({ amount: 3, iban: BOB })];

  it.each([
    ["the same words", entry(5, fee), entry(5, fee), [5]],
    [
      "a shorter text",
      entry(5, { ...fee, reference: "A" }),
      entry(5, { text: "F", reference: "A" }),
      [5],
    ],
    ["no reference", entry(5, fee), entry(5, { iban: ANN, reference: "NONREF" }), [5]],
    [
      "a new reference",
      entry(5, { ...fee, reference: "A" }),
      entry(5, { ...fee, reference: "B" }),
      [5],
    ],
    [
      "a batch and its sum",
      entry(5, { payments: parts }),
      entry(5, { text: "2 payments" }),
      [2, 3],
    ],
    [
      "a batch and its parts",
      entry(5, { payments: parts }),
      entry(3) + entry(2, { iban: ANN }),
      [2, 3],
    ],
    ["a second equal payment", entry(5, fee), entry(5, { iban: ANN }).repeat(2), [5, 5]],
    ["another payer", entry(5, fee), entry(5, { ...fee, iban: BOB }), [5, 5]],
    ["another day", entry(5, fee), entry(5, { ...fee, day: "2026-03-03" }), [5, 5]],
    [
      "another reference and text",
      entry(5, { ...fee, reference: "A" }),
      entry(5, { iban: ANN, text: "Key", reference: "B" }),
      [5, 5],
    ],
  ])(
    "decides whether a bank notification and a bank statement contain the same payment: %s",
    async (_, notified, stated, expectedAmounts) => {
      expect(
        await readAmounts(zip({ a: message(53, [stated]), b: message(54, [notified]) })),
      ).toEqual(expectedAmounts);
    },
  );

  it("counts two payments if a bank's interim report and its notification have different references", async () => {
    const entriesWithReference = (reference: string) => [entry(5, { ...fee, reference })];
    expect(
      await readAmounts(
        zip({
          a: message(52, entriesWithReference("A")),
          b: message(54, entriesWithReference("B")),
        }),
      ),
    ).toEqual([5, 5]);
  });
});

describe("deduplication keys of transfers", () => {
  const computeKey = (fields: unknown[]): string =>
    `${createHash("sha256").update(JSON.stringify(fields)).digest("base64url")}/1`;
  const plain = ":61:260302C5,NTRFNONREF";
  const DAY = "2026-03-02";

  it.each([
    [
      "codes",
      mt940(0, [`${plain}//NONREF`, ":86:/NAME/Bob/REMI/", "Fee"], 5),
      [DAY, 500, "EUR", "NONREF", null, null, "/NAME/Bob/REMI/ Fee"],
    ],
    [
      "a wrapped time",
      mt940(0, [plain, ":86:166?20SVWZ+Fee 12", ":30:15?32Ann"], 5),
      [DAY, 500, "EUR", null, null, null, "Fee 12"],
    ],
    [
      "a lone dash",
      mt940(0, [plain, ":86:Fee", "-", "March"], 5),
      [DAY, 500, "EUR", null, null, null, "Fee"],
    ],
    [
      "several fields",
      mt940(0, [plain, BOB, ":86:Fee", ":86:March"], 5),
      [DAY, 500, "EUR", null, null, null, "Fee"],
    ],
    [
      "30 February",
      mt940(0, [":61:260230C5,NINTX"], 5),
      ["2026-02-30", 500, "EUR", null, null, null, ""],
    ],
    [
      "the bank's note",
      message(53, [
        entry(5, {
          iban: ANN,
          reference: "A",
          more: "<AddtlNtryInf>Cash</AddtlNtryInf>",
        }),
      ]),
      [DAY, 500, "EUR", "A", "Ann", ANN, ""],
    ],
    [
      "a batch that does not add up",
      message(53, [
        entry(5, {
          reference: "A",
          payments: [payment({ amount: 2, ...fee }), payment({ amount: 4 })],
        }),
      ]),
      [DAY, 200, "EUR", "A", "Ann", ANN, "Fee"],
    ],
  ])(
    "the key equals the key that earlier releases stored: %s",
    async (_, file, fields) => {
      expect((await read(file)).transfers.map(({ key }) => key)).toEqual([
        computeKey(fields),
      ]);
    },
  );
});
