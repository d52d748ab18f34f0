/** Tests the building id in the portal's URLs, and the CSV export of its tables. */
import { describe, expect, it } from "@jest/globals";
import { parse } from "csv-parse/sync";
import { formatCsv } from "../../portal/data-table/csv.ts";
import {
  inBuilding,
  parseBuilding,
  withoutBuilding,
} from "../../portal/shell/address.ts";

describe("the building in an address", () => {
  it.each(["/app/", "/app/money/bank", "/app/desk?text=/app/b/x/", "/app/bookings#top"])(
    "is added to %s and taken out again",
    (plain) => {
      const address = inBuilding("a-1", plain);
      expect(parseBuilding(plain)).toBeUndefined();
      expect([parseBuilding(address), withoutBuilding(address)]).toEqual(["a-1", plain]);
    },
  );

  it.each([
    "/app/b/b-2/desk",
    "/app/assets/icon.svg",
    "/apple",
    "#content",
    "https://example.com/app/",
  ])("leaves %s alone", (address) => expect(inBuilding("a-1", address)).toBe(address));
});

describe("the export of a table", () => {
  it("keeps texts whole, and makes no formula of them", () => {
    const texts = [
      'Ann "A", Lee; Kyiv',
      "two\nlines",
      "=1+1",
      "@SUM(A1)",
      "+49 30",
      null,
    ];
    expect(parse(formatCsv([texts], "en"), { bom: true })).toEqual([
      [texts[0], texts[1], "'=1+1", "'@SUM(A1)", "'+49 30", ""],
    ]);
  });

  it("writes numbers as the reader's spreadsheet program reads them", () => {
    expect(formatCsv([["A1", -1250.5]], "de")).toBe("\uFEFFA1;-1250,5\r\n");
    expect(formatCsv([["A1", -1250.5]], "en-GB")).toBe("\uFEFFA1,-1250.5\r\n");
  });
});
