/** Tests the daily balances from bank statements, and the detection of gaps between them. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  type BankDay,
  findBalanceMismatches,
  listBankDays,
  mergeBankDays,
} from "../../../services/billing/documents/bank-files/chain.ts";
import { sumAmounts } from "../../../services/billing/documents/bank-files/parsed-statement.ts";
import { readStatements } from "../../../services/billing/documents/bank-files/read.ts";
import { balance, entry, message, mt940 } from "../../support/bank-files.ts";

const day = "2026-03-02";
const bankDay = (opening: number, closing: number, entries = 1): BankDay => ({
  day,
  opening,
  closing,
  entries,
});
const read = async (file: string): Promise<BankDay[]> =>
  (await readStatements(Buffer.from(file))).statements.flatMap(listBankDays);

describe("daily bank balances", () => {
  it.each([
    ["pages", [bankDay(0, 5), bankDay(5, 9, 3), bankDay(9, 2)], bankDay(0, 2, 5)],
    ["exports of noon and evening", [bankDay(0, 5), bankDay(0, 9, 2)], bankDay(0, 9, 2)],
    [
      "exports of a payment and its return",
      [bankDay(0, 5), bankDay(0, 0, 2)],
      bankDay(0, 0, 2),
    ],
    ["two copies", [bankDay(0, 5), bankDay(0, 5)], bankDay(0, 5)],
  ])("merges %s into one balance, in either order", (_, parts, merged) => {
    expect(mergeBankDays(parts)).toEqual([merged]);
    expect(mergeBankDays(parts.toReversed())).toEqual([merged]);
  });

  it("reads the balances of a statement without entries", async () => {
    expect(await read(mt940(7, [], 7))).toEqual([bankDay(700, 700, 0)]);
  });

  it("computes the opening balance if a statement has only a closing balance", async () => {
    const closing = balance("CLBD", 9).replace(
      "</Bal>",
      `<Dt><Dt>${day}</Dt></Dt></Bal>`,
    );
    expect(await read(message(53, [closing, entry(2)]))).toEqual([bankDay(700, 900)]);
  });

  it("reports one mismatch for the whole period of a statement whose entries don't add up to its balances", async () => {
    const days = [day, "2026-03-03", "2026-03-04"];
    const file = message(53, [
      balance("OPBD", 0),
      balance("CLBD", 10),
      ...days.map((date) => entry(1, { day: date })),
    ]);
    const transfers = days.map((date) => ({ day: date, amount: 100 }));
    expect(findBalanceMismatches(await read(file), transfers, undefined)).toEqual([
      { kind: "gap", from: day, to: "2026-03-04", amount: 700 },
    ]);
  });
});

describe("mismatches between bank balances and booked transfers", () => {
  const history = fc.array(
    fc.record({
      amount: fc.integer({ min: -9, max: 9 }),
      booked: fc.constantFrom(1, 1, 0, 2),
      hasBalance: fc.boolean(),
    }),
    { maxLength: 20 },
  );

  it("the reported mismatches add up to the real difference, and each includes a day with a missing or duplicate transfer", async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        const days = steps.map((step, index) => {
          const opening = 100 + sumAmounts(steps.slice(0, index));
          return {
            ...step,
            ...bankDay(opening, opening + step.amount),
            day: `2026-03-${10 + index}`,
          };
        });
        const daysWithBalance = days.filter(({ hasBalance }) => hasBalance);
        const transfers = days.map((entry) => ({
          day: entry.day,
          amount: entry.amount * entry.booked,
        }));
        const breaks = findBalanceMismatches(daysWithBalance, transfers, {
          day,
          amount: 100,
        });
        for (const bank of daysWithBalance)
          expect(sumAmounts(breaks.filter(({ to }) => to <= bank.day))).toBe(
            bank.closing -
              100 -
              sumAmounts(transfers.filter((entry) => entry.day <= bank.day)),
          );
        for (const { from, to } of breaks)
          expect(
            days.some(
              (entry) =>
                entry.booked !== 1 && entry.day >= (from ?? "") && entry.day <= to,
            ),
          ).toBe(true);
      }),
    );
  });
});
