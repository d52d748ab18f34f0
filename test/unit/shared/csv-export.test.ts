/** Tests the locale-specific formatting of CSV exports. */
import { describe, expect, it } from "@jest/globals";
import { formatCsv, formatCsvAmounts, formatCsvNumber } from "#shared/text/spreadsheet";

describe("CSV export", () => {
  const rows = [{ name: "Їжак; Ärger", sum: "=1+1" }];

  it.each([
    ["de-DE,de;q=0.9,en;q=0.8", ";", "12,50"],
    ["uk", ";", "12,50"],
    ["en-GB,de;q=0.5", ",", "12.50"],
    ["*", ",", "12.50"],
    ["no language", ",", "12.50"],
    [undefined, ",", "12.50"],
  ])(
    'for the languages %j, separates columns with "%s" and writes amounts as %s',
    (acceptLanguage, delimiter, sum) => {
      const [header, row] = formatCsv(rows, ["name", "sum"], acceptLanguage).split(
        "\r\n",
      );
      expect(header).toBe(`\uFEFFname${delimiter}sum`);
      expect(row).toContain("'=1+1");
      expect(formatCsvNumber("12.50", acceptLanguage)).toBe(sum);
    },
  );

  it("writes amounts in major units, such as euros instead of cents", () => {
    expect(formatCsvAmounts("EUR", { amount: 9_000 })).toEqual({ amount: "90.00" });
    expect(formatCsvAmounts("EUR", { amount: 9_000 }, "de")).toEqual({ amount: "90,00" });
    expect(formatCsvAmounts("JPY", { amount: 9_000 })).toEqual({ amount: "9000" });
  });
});
