/** Tests the building id in the portal's URLs, and the CSV export of its tables. */
import { describe, expect, it } from "@jest/globals";
import { parse } from "csv-parse/sync";
import { formatCsv } from "../../../portal/data-table/csv.ts";
import {
  inBuilding,
  parseBuilding,
  withoutBuilding,
} from "../../../portal/shell/address.ts";

describe("building id in a portal URL", () => {
  it.each(["/app/", "/app/money/bank", "/app/desk?text=/app/b/x/", "/app/bookings#top"])(
    "adds the building to %s and removes it again",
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
  ])("leaves %s unchanged", (address) =>
    expect(inBuilding("a-1", address)).toBe(address),
  );
});

describe("CSV export of a table", () => {
  it("quotes texts correctly, and escapes texts that would become formulas", () => {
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

  it("uses the separator and decimal mark of the user's locale", () => {
    expect(formatCsv([["A1", -1250.5]], "de")).toBe("\uFEFFA1;-1250,5\r\n");
    expect(formatCsv([["A1", -1250.5]], "en-GB")).toBe("\uFEFFA1,-1250.5\r\n");
  });
});
