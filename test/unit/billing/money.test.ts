/** Tests money arithmetic in whole minor units, such as cents, and the balancing of ledger entries. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { findCurrencyProblem, getCurrencyDigits } from "#shared/formats/currency";
import { formatCurrency, toDecimalString } from "#shared/money";
import {
  providerClearing,
  receivable,
  revenue,
  tax,
} from "../../../services/billing/books/ledger/accounts.ts";
import {
  credit,
  debit,
  normalizeLines,
  UnbalancedEntryError,
} from "../../../services/billing/books/ledger/postings.ts";
import {
  computeShare,
  MAX_AMOUNT,
  splitByWeights,
} from "../../../services/billing/documents/basics/money.ts";

const amounts = fc.integer({ min: -MAX_AMOUNT, max: MAX_AMOUNT });
const rates = fc.integer({ min: 0, max: 10_000 });

describe("money", () => {
  it("uses each currency's decimal places: two for EUR, none for JPY, three for KWD", () => {
    expect(["EUR", "JPY", "KWD"].map(getCurrencyDigits)).toEqual([2, 0, 3]);
    const format = (amount: number, currency: string) =>
      toDecimalString({ amount, currency });
    expect([
      format(1250, "EUR"),
      format(5, "EUR"),
      format(-5, "EUR"),
      format(1250, "JPY"),
      format(1250, "KWD"),
    ]).toEqual(["12.50", "0.05", "-0.05", "1250", "1.250"]);
    expect(() => getCurrencyDigits("XXQ")).toThrow(RangeError);
  });

  it("formats amounts with the decimal places of ISO 4217, even where Intl differs (HUF)", async () => {
    const sums: [number, string, string][] = [
      [1_250_050, "HUF", "HUF 12,500.50"],
      [1250, "EUR", "€12.50"],
      [1250, "JPY", "¥1,250"],
      [1250, "IQD", "IQD 1.250"],
      [-0, "EUR", "€0.00"],
    ];
    for (const [amount, currency, text] of sums)
      expect(formatCurrency("en", { amount, currency }).replace("\u00a0", " ")).toBe(
        text,
      );
    const page = new URL("../../../services/gateway/console/money.js", import.meta.url);
    const { money } = await import(page.href);
    for (const currency of Intl.supportedValuesOf("currency").filter(
      (code) => findCurrencyProblem(code) === undefined,
    ))
      expect(money(1_234_567, currency)).toBe(
        formatCurrency("en", { amount: 1_234_567, currency }),
      );
  });

  it("splits an amount into integer parts that add up to it, each within one cent of its exact share", async () => {
    const weights = fc.array(fc.integer({ min: 0, max: 10_000 }), {
      minLength: 1,
      maxLength: 40,
    });
    await fc.assert(
      fc.property(
        amounts,
        weights.filter((weightList) => weightList.some((weight) => weight > 0)),
        (amount, shares) => {
          const parts = splitByWeights(amount, shares);
          const totalWeight = shares.reduce((sum, weight) => sum + weight, 0);
          expect(parts.every(Number.isSafeInteger)).toBe(true);
          expect(parts.reduce((sum, part) => sum + part, 0)).toBe(amount);
          parts.forEach((part, index) => {
            const distance =
              BigInt(part) * BigInt(totalWeight) -
              BigInt(amount) * BigInt(shares[index] as number);
            expect(
              distance < BigInt(totalWeight) && distance > -BigInt(totalWeight),
            ).toBe(true);
          });
        },
      ),
    );
  });

  it("gives the leftover cent to the part with the largest remainder, or to the first part in a tie", () => {
    expect(splitByWeights(100, [1, 1, 1])).toEqual([34, 33, 33]);
    expect(splitByWeights(-100, [1, 1, 1])).toEqual([-34, -33, -33]);
    expect(splitByWeights(1, [250, 9_750])).toEqual([0, 1]);
    expect(() => splitByWeights(100, [0, 0])).toThrow(RangeError);
  });

  it("rounds a share exactly, with halves away from zero", async () => {
    expect([
      computeShare(1, 1, 2),
      computeShare(-1, 1, 2),
      computeShare(1, 49, 100),
      computeShare(-1, 1, 3),
    ]).toEqual([1, -1, 0, 0]);
    await fc.assert(
      fc.property(amounts, rates, (amount, rate) => {
        const share = computeShare(amount, rate, 10_000);
        const doubledError =
          2n * (BigInt(share) * 10_000n - BigInt(amount) * BigInt(rate));
        expect(
          Number.isSafeInteger(share) &&
            doubledError <= 10_000n &&
            doubledError >= -10_000n,
        ).toBe(true);
      }),
    );
  });
});

describe("ledger entries", () => {
  const cause = "payment.succeeded/1";
  it("merges the lines of each account, and drops zero lines", () => {
    const lines = [
      debit(receivable("ann"), 119),
      credit(revenue("house"), 100),
      credit(tax("house", 1_900), 19),
      debit(receivable("ann"), 1),
      credit(revenue("house"), 1),
      debit(providerClearing("sandbox"), 0),
    ];
    expect(normalizeLines({ cause, lines })).toEqual([
      { account: "receivable:ann", amount: 120 },
      { account: "revenue:house", amount: -101 },
      { account: "tax:house:1900", amount: -19 },
    ]);
  });

  it("rejects an entry that is unbalanced or has a fractional amount", () => {
    const lines = [debit(receivable("ann"), 2), credit(revenue("house"), 1)];
    expect(() => normalizeLines({ cause, lines })).toThrow(UnbalancedEntryError);
    const halves = [debit(receivable("ann"), 0.5), credit(revenue("house"), 0.5)];
    expect(() => normalizeLines({ cause, lines: halves })).toThrow(RangeError);
  });
});
