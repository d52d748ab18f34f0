/** Compares the balances that a bank's files give with the money that was booked. Pure. */
import type { Static } from "typebox";
import type { DifferenceSchema } from "./contract.ts";
import { type Entry, type Statement, sumOf } from "./credit.ts";

export type Difference = Static<typeof DifferenceSchema>;

/** The bank's balance before and after the entries that a file has of one day. */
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

const byDay = (a: { day: string }, b: { day: string }): number =>
  a.day < b.day ? -1 : a.day > b.day ? 1 : 0;

/** One sum for each day, in their order. */
export const sumByDay = (all: readonly DaySum[]): DaySum[] =>
  [...Map.groupBy(all, ({ day }) => day)]
    .map(([day, some]) => ({ day, amount: sumOf(some) }))
    .sort(byDay);

/** The days with entries, by the running balance. */
function followEntries(
  booked: readonly Entry[],
  { opening, closing }: NonNullable<Statement["balances"]>,
): BankDay[] {
  let balance = opening;
  const days = [...Map.groupBy(booked, ({ day }) => day ?? "")]
    .map(([day, some]) => ({ day, some }))
    .sort(byDay)
    .map(({ day, some }): BankDay => {
      const before = balance;
      balance += sumOf(some);
      return { day, opening: before, closing: balance, entries: some.length };
    });
  const [first, last] = [days[0], days.at(-1)];
  if (!first || !last || balance === closing) return days;
  // Entries are missing on some day, so only the two ends are known.
  if (first === last) return [{ ...last, closing }];
  return [first, { ...last, opening: last.opening + closing - balance, closing }];
}

export function listBankDays({ balances, closing, entries }: Statement): BankDay[] {
  const booked = entries.filter(({ pending }) => !pending);
  const days =
    balances && booked.every(({ day }) => day) ? followEntries(booked, balances) : [];
  if (!closing || closing.day <= (days.at(-1)?.day ?? "")) return days;
  const { day, amount } = closing;
  const some = booked.filter((entry) => entry.day === day);
  return [
    ...days,
    { day, opening: amount - sumOf(some), closing: amount, entries: some.length },
  ];
}

/** Joins the pages of one day. Of two files that overlap, the one with more entries was made later. */
function joinParts(parts: readonly BankDay[]): BankDay {
  const sorted = parts.toSorted((a, b) => a.entries - b.entries);
  const whole = { ...(sorted.pop() as BankDay) };
  for (const [near, far] of [
    ["opening", "closing"],
    ["closing", "opening"],
  ] as const) {
    const pages = new Map(
      sorted
        .filter(
          (part) => part.opening !== whole.opening && part.closing !== whole.closing,
        )
        .map((part) => [part[near], part]),
    );
    for (let page = pages.get(whole[far]); page; page = pages.get(whole[far])) {
      pages.delete(page[near]);
      whole[far] = page[far];
      whole.entries += page.entries;
    }
  }
  return whole;
}

/** One for each day, in their order. */
export const mergeBankDays = (all: readonly BankDay[]): BankDay[] =>
  [...Map.groupBy(all, ({ day }) => day).values()].map(joinParts).sort(byDay);

/**
 * The days on which the bank's balance moves by something else than the imported transfers. Their amounts add up to
 * the difference at the end.
 * @param bankDays merged
 */
export function findBreaks(
  bankDays: readonly BankDay[],
  transfers: readonly DaySum[],
  opening: DaySum | undefined,
): Difference[] {
  const ahead = sumByDay(transfers).reverse();
  const take = (isDue: (day: string) => boolean): number =>
    sumOf(ahead.splice(ahead.findLastIndex(({ day }) => !isDue(day)) + 1));
  return bankDays
    .flatMap((bank, index): Difference[] => {
      const [to, previous] = [bank.day, bankDays[index - 1]];
      const expected =
        (previous?.closing ?? opening?.amount ?? 0) + take((day) => day < to);
      const before: Difference = {
        kind: previous ? "gap" : "opening",
        from: (previous ?? opening)?.day ?? null,
        to,
        amount: bank.opening - expected,
      };
      const amount = bank.closing - bank.opening - take((day) => day === to);
      // A file without balances has brought the earlier part of this day.
      if (before.amount + amount === 0) return [];
      return [before, { kind: "entries", from: to, to, amount }];
    })
    .filter(({ amount }) => amount !== 0);
}

/** Drops the differences that cancel each other, such as a receipt that the bank has booked two days later. */
export function dropSettled(all: readonly Difference[]): Difference[] {
  let open: Difference[] = [];
  for (const one of all) {
    const opposite = open.findLastIndex(({ amount }) => amount === -one.amount);
    if (opposite >= 0) open.splice(opposite, 1);
    else if (one.amount !== 0) open.push(one);
    if (sumOf(open) === 0) open = [];
  }
  return open;
}
