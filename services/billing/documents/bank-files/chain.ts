/**
 * Compares the balances in a bank's files with the imported transfers. Statements form a chain: each must begin with
 * the balance at which the previous statement ends. The functions are pure.
 */
import type { Static } from "typebox";
import type { DifferenceSchema } from "./contract.ts";
import { type Entry, type Statement, sumAmounts } from "./parsed-statement.ts";

export type Difference = Static<typeof DifferenceSchema>;

/**
 * One day of a bank file: the bank's balance before and after the file's entries of that day, and the number of those
 * entries.
 */
export interface BankDay {
  day: string;
  opening: number;
  closing: number;
  entries: number;
}

export interface DaySum {
  day: string;
  amount: number;
}

const compareByDay = (a: { day: string }, b: { day: string }): number =>
  a.day < b.day ? -1 : a.day > b.day ? 1 : 0;

/** Adds up the amounts of each day, and returns the sums in date order. */
export const sumByDay = (amounts: readonly DaySum[]): DaySum[] =>
  [...Map.groupBy(amounts, ({ day }) => day)]
    .map(([day, dayAmounts]) => ({ day, amount: sumAmounts(dayAmounts) }))
    .sort(compareByDay);

/**
 * Computes the opening and closing balance of each day that has entries, by adding the entries to the statement's
 * opening balance.
 */
function computeBankDays(
  bookedEntries: readonly Entry[],
  { opening, closing }: NonNullable<Statement["balances"]>,
): BankDay[] {
  let balance = opening;
  const days = [...Map.groupBy(bookedEntries, ({ day }) => day ?? "")]
    .map(([day, dayEntries]) => ({ day, some: dayEntries }))
    .sort(compareByDay)
    .map(({ day, some: dayEntries }): BankDay => {
      const openingBalance = balance;
      balance += sumAmounts(dayEntries);
      return {
        day,
        opening: openingBalance,
        closing: balance,
        entries: dayEntries.length,
      };
    });
  const [first, last] = [days[0], days.at(-1)];
  if (!first || !last || balance === closing) return days;
  // The entries don't add up to the closing balance, so some are missing on an unknown day. Return only the first and
  // the last day, because the file states the first day's opening balance and the last day's closing balance.
  if (first === last) return [{ ...last, closing }];
  return [first, { ...last, opening: last.opening + closing - balance, closing }];
}

/** Returns the bank's balances for each day of a statement, as far as they can be derived from the statement. */
export function listBankDays({ balances, closing, entries }: Statement): BankDay[] {
  const bookedEntries = entries.filter(({ pending }) => !pending);
  const days =
    balances && bookedEntries.every(({ day }) => day)
      ? computeBankDays(bookedEntries, balances)
      : [];
  if (!closing || closing.day <= (days.at(-1)?.day ?? "")) return days;
  const { day, amount } = closing;
  const dayEntries = bookedEntries.filter((entry) => entry.day === day);
  return [
    ...days,
    {
      day,
      opening: amount - sumAmounts(dayEntries),
      closing: amount,
      entries: dayEntries.length,
    },
  ];
}

/**
 * Merges the balances that several files or pages give for one day. The part with the most entries is the base, because
 * an export made later in the day has more entries. A part that opens with the base's closing balance, or closes with
 * its opening balance, extends the base.
 */
function mergeDayParts(parts: readonly BankDay[]): BankDay {
  const partsByEntryCount = parts.toSorted((a, b) => a.entries - b.entries);
  const mergedDay = { ...(partsByEntryCount.pop() as BankDay) };
  for (const [startField, endField] of [
    ["opening", "closing"],
    ["closing", "opening"],
  ] as const) {
    const pages = new Map(
      partsByEntryCount
        .filter(
          (part) =>
            part.opening !== mergedDay.opening && part.closing !== mergedDay.closing,
        )
        .map((part) => [part[startField], part]),
    );
    for (
      let page = pages.get(mergedDay[endField]);
      page;
      page = pages.get(mergedDay[endField])
    ) {
      pages.delete(page[startField]);
      mergedDay[endField] = page[endField];
      mergedDay.entries += page.entries;
    }
  }
  return mergedDay;
}

/** Merges the days of several files, and returns one result for each day, in date order. */
export const mergeBankDays = (bankDays: readonly BankDay[]): BankDay[] =>
  [...Map.groupBy(bankDays, ({ day }) => day).values()]
    .map(mergeDayParts)
    .sort(compareByDay);

/**
 * Returns the differences between the bank's balances and the imported transfers. For example, if the balance rises by
 * €500 on a day whose transfers add up to €300, that day has a difference of €200. All differences together add up to
 * the total difference on the last day.
 * @param bankDays the bank's balances, with one element for each day, in date order
 */
export function findBalanceMismatches(
  bankDays: readonly BankDay[],
  transfers: readonly DaySum[],
  opening: DaySum | undefined,
): Difference[] {
  const remainingSums = sumByDay(transfers).reverse();
  const consumeSums = (isIncluded: (day: string) => boolean): number =>
    sumAmounts(
      remainingSums.splice(
        remainingSums.findLastIndex(({ day }) => !isIncluded(day)) + 1,
      ),
    );
  return bankDays
    .flatMap((bankDay, index): Difference[] => {
      const [to, previousDay] = [bankDay.day, bankDays[index - 1]];
      const expected =
        (previousDay?.closing ?? opening?.amount ?? 0) + consumeSums((day) => day < to);
      const gap: Difference = {
        kind: previousDay ? "gap" : "opening",
        from: (previousDay ?? opening)?.day ?? null,
        to,
        amount: bankDay.opening - expected,
      };
      const amount = bankDay.closing - bankDay.opening - consumeSums((day) => day === to);
      // Report neither difference if the gap before this day and the day's own difference cancel out. That happens if
      // the day's first transfers were imported from a file without balances.
      if (gap.amount + amount === 0) return [];
      return [gap, { kind: "entries", from: to, to, amount }];
    })
    .filter(({ amount }) => amount !== 0);
}

/**
 * Drops the differences that cancel each other out. For example, a receipt that the bank books two days later than the
 * ledger causes a difference of -€310 and then one of €310.
 */
export function dropCancellingDifferences(
  differences: readonly Difference[],
): Difference[] {
  let keptDifferences: Difference[] = [];
  for (const difference of differences) {
    const oppositeIndex = keptDifferences.findLastIndex(
      ({ amount }) => amount === -difference.amount,
    );
    if (oppositeIndex >= 0) keptDifferences.splice(oppositeIndex, 1);
    else if (difference.amount !== 0) keptDifferences.push(difference);
    if (sumAmounts(keptDifferences) === 0) keptDifferences = [];
  }
  return keptDifferences;
}
