/** Tests parsing CAMT.053 and MT940 statements, and the line numbers in parse errors. */
import { describe, expect, it } from "@jest/globals";
import { parseCamt } from "../../../services/billing/documents/bank-files/camt.ts";
import { parseMt940 } from "../../../services/billing/documents/bank-files/mt940.ts";
import { deduplicateEntries } from "../../../services/billing/documents/bank-files/overlap.ts";
import { readStatements } from "../../../services/billing/documents/bank-files/read.ts";
import { extractReferences } from "../../../services/billing/documents/basics/reference.ts";
import { camt, IBAN } from "../../support/camt.ts";

const catchError = (read: () => unknown) => {
  try {
    read();
  } catch (error) {
    return error as Error & { code: string; status: number };
  }
  throw new Error("It was read.");
};

describe("CAMT.053 parser", () => {
  it("reads each entry's signed amount, day, payer and text", () => {
    const entry = {
      amount: "250.5",
      text: "Hausgeld RF18 5390 0754 7034",
      iban: "DE02120300000000202051",
      name: "Олена",
    };
    const [statement] = parseCamt(camt([entry, { amount: "9.99", direction: "DBIT" }]));
    expect(statement).toMatchObject({
      account: IBAN,
      entries: [
        {
          day: "2026-12-20",
          amount: 25_050,
          currency: "EUR",
          booking: { reference: null },
          name: "Олена",
          iban: "DE02120300000000202051",
          text: "Hausgeld RF18 5390 0754 7034",
        },
        { amount: -999 },
      ],
    });
  });

  it("splits a batch entry into its payments", () => {
    const details = ["10.00", "20.00"].map(
      (amount) =>
        `<TxDtls><Amt Ccy="EUR">${amount}</Amt><RmtInf><Strd><CdtrRefInf><Ref>RF${amount}</Ref></CdtrRefInf></Strd></RmtInf></TxDtls>`,
    );
    const xml = camt([{ amount: "30.00" }]).replace(
      /<TxDtls>.*<\/TxDtls>/,
      details.join(""),
    );
    const entries = parseCamt(xml)[0]?.entries;
    expect(entries?.map(({ amount, text, day }) => [amount, text, day])).toEqual([
      [1_000, "RF10.00", "2026-12-20"],
      [2_000, "RF20.00", "2026-12-20"],
    ]);
  });

  it("parses 10,000 entries within 20 seconds", () => {
    const xml = camt(
      Array.from({ length: 10_000 }, (_, index) => ({ amount: `${index + 1}.00` })),
    );
    const startedAt = performance.now();
    expect(parseCamt(xml)[0]?.entries).toHaveLength(10_000);
    // The limit is generous: it only catches a parser that builds a whole tree or rescans the file for each entry,
    // which would take minutes.
    expect(performance.now() - startedAt).toBeLessThan(20_000);
  });

  it("rejects a malformed file or another format, and names the line", () => {
    const validXml = camt([{ amount: "1.00" }, { amount: "2.00" }]);
    const cases: [string, number, RegExp][] = [
      ["day;amount\n2026-12-20;1.00", 1, /Line 1/],
      ["<html>\n<p>Log in</p></html>", 1, /begins with html/],
      [validXml.replace("camt.053.001.08", "pain.001.001.03"), 2, /pain\.001/],
      [validXml.replace("2.00", "2,00"), 5, /2,00 EUR is no amount/],
      [validXml.replace("2.00", "2.005"), 5, /no amount/],
      [validXml.replace("</Stmt>", ""), 6, /./],
      [validXml.slice(0, -20), 6, /./],
    ];
    for (const [xml, lineNumber, text] of cases) {
      const { code, status, message } = catchError(() => parseCamt(xml));
      expect([code, status]).toEqual(["STATEMENT_INVALID", 422]);
      expect(message).toContain(`Line ${lineNumber}:`);
      expect(message).toMatch(text);
    }
  });

  it("rejects DOCTYPE declarations, to prevent external entities and entity expansion", () => {
    const [head = "", ...rest] = camt([{ amount: "1.00", text: "&a;" }]).split("\n");
    const parseError = (lines: string[]) => catchError(() => parseCamt(lines.join("\n")));
    const external = '<!DOCTYPE d [<!ENTITY a SYSTEM "file:///etc/passwd">]>';
    const expandingEntities =
      '<!DOCTYPE d [<!ENTITY b "ha"><!ENTITY a "&b;&b;&b;&b;&b;&b;&b;&b;&b;&b;">]>';
    for (const doctype of [external, expandingEntities])
      expect(parseError([head, doctype, ...rest]).message).toContain("DOCTYPE");
    expect(parseError([head, ...rest]).message).toContain("entity");
  });

  it("uses the file's declared encoding, and rejects a broken archive", async () => {
    const xml = camt([{ amount: "1.00", name: "Müller" }]).replace("UTF-8", "ISO-8859-1");
    const { form, statements } = await readStatements(Buffer.from(xml, "latin1"));
    expect([form, statements[0]?.entries[0]?.name]).toEqual(["camt", "Müller"]);
    const zip = Buffer.from([0x50, 0x4b, 3, 4, 0xff, 0xfe, 0x80]);
    await expect(readStatements(zip)).rejects.toMatchObject({
      code: "STATEMENT_INVALID",
    });
  });
});

describe("MT940 parser", () => {
  /** A sample with a bank's line breaks: lines wrap at 65 characters and subfields at 27, even within a word. */
  const sparkasse = [
    ":20:STARTUMS",
    ":25:37040044/0532013000",
    ":28C:00000/001",
    ":60F:C261218EUR1000,00",
    ":61:2612211221CR250,5N062NONREF//B2612210001",
    ":86:166?00GUTSCHR. UEBERWEISUNG?109249?20EREF+NOTPROVIDED?21SVWZ+H",
    "ausgeld Dezember?22RF18 5390 0754 7034, danke?30BYLADEM1001?31DE02",
    "120300000000202051?32Jörg Müller und Olena G?33udz",
    ":61:2701021231D23,80NDDTNONREF",
    ":86:105?00FOLGELASTSCHRIFT?20EREF+RE-1001?21SVWZ+Rechnung?32Strom",
    ":61:2701021231RD15,NRTINONREF",
    ":86:109?00RETOURE?20EREF+RE-0999?21CRED+DE98ZZZ09999999999?22SVWZ+Zu",
    "rück?32Strom",
    ":62F:C270102EUR1241,70",
    "-",
  ].join("\r\n");
  const credit = {
    currency: "EUR",
    booking: { reference: null },
    name: null,
    iban: null,
  };

  it("reads the entries of a German bank's statement", () => {
    expect(parseMt940(sparkasse)).toMatchObject([
      {
        account: "37040044/0532013000",
        entries: [
          {
            ...credit,
            day: "2026-12-21",
            amount: 25_050,
            booking: { reference: "B2612210001" },
            name: "Jörg Müller und Olena Gudz",
            iban: "DE02120300000000202051",
            text: "Hausgeld Dezember RF18 5390 0754 7034, danke",
          },
          { amount: -2_380, name: "Strom", reversal: false },
          // Booked in December, with a value date in January.
          {
            ...credit,
            day: "2026-12-31",
            amount: 1_500,
            reversal: true,
            name: "Strom",
            text: "RE-0999 Zurück",
          },
        ],
      },
    ]);
  });

  it("rejoins a word split across subfields, and keeps other words apart", () => {
    const text = "?20SVWZ+Hausgeld fuer die Wohn?21ung 4?22Haus B";
    const file = sparkasse.replace(/\?20EREF\+NOT.*danke/s, text);
    expect(parseMt940(file)[0]?.entries[0]?.text).toBe(
      "Hausgeld fuer die Wohnung 4 Haus B",
    );
  });

  it("reads several messages in SWIFT envelopes, and finds a reference split across lines", async () => {
    const message = (from: string, entry: string, to: string) =>
      [
        "{1:F01INGBNL2ABXXX0000000000}{2:I940INGBNL2AXXXN}{4:",
        ":20:P261221000000001",
        `:25:${IBAN}EUR`,
        ":28C:00000",
        `:60F:${from}`,
        `:61:${entry}`,
        "/TRCD/00100/",
        ":86:/EREF/12//CNTP/NL32INGB0000012345///REMI/USTD//RF18 5390",
        "0754 7034/",
        `:62F:${to}`,
        ":86:/SUM/1/",
        "-}",
      ].join("\n");
    const file = [
      message("D261221EUR10,00", "261221C1,56NTRFEREF//1", "D261221EUR8,44"),
      message("D261221EUR8,44", "261221C10,NTRFEREF//2", "C261221EUR1,56"),
    ].join("\n");
    const { form, statements } = await readStatements(Buffer.from(file));
    expect(form).toBe("mt940");
    expect(
      statements.map(({ account, entries }) => [account, entries[0]?.amount]),
    ).toEqual([
      [`${IBAN}EUR`, 156],
      [`${IBAN}EUR`, 1_000],
    ]);
    expect(extractReferences(statements[0]?.entries[0]?.text ?? "")).toContain(
      "RF18539007547034",
    );
  });

  it("rejects a truncated, unbalanced or malformed file, and names the line", () => {
    const cases: [string, string, number, RegExp][] = [
      ["250,5N", "250,6N", 14, /do not add up/],
      [":62F:", ":64:", 14, /closing balance/],
      ["CR250,5", "CR250.5", 5, /no entry/],
      ["37040044/0532013000", "", 4, /\(:25:\)/],
      ["EUR1000,00", "XXQ1000,00", 4, /no balance/],
      [":60F:", ":60X", 5, /opening balance/],
    ];
    for (const [from, to, lineNumber, text] of cases) {
      const { code, message } = catchError(() => parseMt940(sparkasse.replace(from, to)));
      expect(code).toBe("STATEMENT_INVALID");
      expect(message).toContain(`Line ${lineNumber}:`);
      expect(message).toMatch(text);
    }
  });
});

describe("deduplication keys of transfers", () => {
  const keys = async (entries: Parameters<typeof camt>[0]) =>
    (await deduplicateEntries(parseCamt(camt(entries)))).map(({ key }) => key);

  it("a transfer has the same key in every file, and two identical transfers of one day have different keys", async () => {
    const rent = { amount: "5.00", text: "Rent" };
    const [firstKey, secondKey] = await keys([rent, rent]);
    expect(firstKey).not.toBe(secondKey);
    expect((await keys([{ amount: "1.00" }, rent]))[1]).toBe(firstKey);
  });
});
