/** Tests how the portal parses numbers and amounts that users type. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { parseNumber } from "../../../portal/language/parse-number.ts";

const parse = (typed, mark, places = 2) =>
  parseNumber(typed, { places, mark, units: ["EUR", "Euro", "€"] });

describe.each([",", "."])("parseNumber for a user whose decimal mark is '%s'", (mark) => {
  it.each([
    ["55,50", "55.5"],
    ["55.5", "55.5"],
    ["1.250,00", "1250"],
    ["1,250.00", "1250"],
    ["1.250.000", "1250000"],
    ["1’250.–", "1250"],
    ["1.250,- Euro", "1250"],
    ["1 250,000", "1250"],
    ["\u202a€ -5\u202c\t", "-5"],
    ["−€5", "-5"],
    [",5", "0.5"],
    ["007", "7"],
    ["0,500", "0.5"],
    ["１２", "12"],
  ])('parses "%s" as %s', (typed, value) => {
    expect(parse(typed, mark)).toEqual({ kind: "number", value });
  });

  it.each([
    "1e3",
    "5k",
    "$5",
    "5€50",
    "12 50",
    "1.25.0",
    "1,2,3",
    "31.12.2026",
    "10-20",
    "5-",
    "--5",
    ",",
    "€",
    "9".repeat(14),
  ])('rejects "%s" as unreadable', (typed) => {
    expect(parse(typed, mark).kind).toBe("unreadable");
  });

  it.each([
    ["0,125", 2],
    ["1250.005", 2],
    ["1,5", 0],
  ])(
    'rejects "%s" as too precise instead of rounding it to %i places',
    (typed, places) => {
      expect(parse(typed, mark, places).kind).toBe("tooPrecise");
    },
  );

  it("parses any amount as formatted in several locales", async () => {
    const locales = fc.constantFrom("en", "en-IN", "de", "de-CH", "de-AT", "uk", "fr");
    await fc.assert(
      fc.property(fc.integer(), locales, (cents, locale) => {
        const printed = (cents / 100).toLocaleString(locale, {
          style: "currency",
          currency: "EUR",
        });
        expect(parse(printed, mark)).toEqual({
          kind: "number",
          value: String(cents / 100),
        });
      }),
    );
  });
});

it.each([
  ["1.250", ",", 2, { value: "1250" }],
  ["1,250", ".", 2, { value: "1250" }],
  ["1.250", ".", 2, { values: ["1.25", "1250"] }],
  ["1,255", ",", 2, { values: ["1255"] }],
  ["1.255", ".", 3, { value: "1.255" }],
  ["1.255", ",", 3, { values: ["1255", "1.255"] }],
])(
  "parses the ambiguous \"%s\" with the decimal mark '%s' and %i places as %j",
  (typed, mark, places, expected) => {
    expect(parse(typed, mark, places)).toMatchObject(expected);
  },
);
