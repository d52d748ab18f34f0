/** Adds up the figures of several buildings. Amounts of different currencies are never added. */
import type { Answer } from "../api/api.ts";
import { endOfLastMonth } from "../money/calendar.ts";

export type Figures = Answer<"get", "/overview">["items"][number];
export type Sums = NonNullable<Figures["money"]>["currencies"][number];

export const sum = <T>(items: readonly T[], value: (item: T) => number): number =>
  items.reduce((total, item) => total + value(item), 0);

function group<T, K>(items: readonly T[], key: (item: T) => K): [K, T[]][] {
  return [...new Set(items.map(key))].map((one) => [
    one,
    items.filter((item) => key(item) === one),
  ]);
}

export const sumByCurrency = (figures: readonly Figures[]): Sums[] =>
  group(
    figures.flatMap(({ money }) => money?.currencies ?? []),
    ({ currency }) => currency,
  ).map(([currency, all]) => ({
    currency,
    arrears: group(
      all.flatMap(({ arrears }) => arrears),
      ({ age }) => age,
    ).map(([age, parts]) => ({ age, open: sum(parts, ({ open }) => open) })),
    months: group(
      all.flatMap(({ months }) => months),
      ({ month }) => month,
    )
      .map(([month, parts]) => ({
        month,
        charged: sum(parts, ({ charged }) => charged),
        received: sum(parts, ({ received }) => received),
      }))
      .sort((a, b) => a.month.localeCompare(b.month)),
  }));

export const sumOpen = ({ arrears }: Sums): number => sum(arrears, ({ open }) => open);
export const sumOverdue = ({ arrears }: Sums): number =>
  sum(arrears, ({ age, open }) => (age === "not_due" ? 0 : open));

/** The periods of a plan come in their order, and the first is the one to charge next. */
export const findNextToCharge = ({
  money,
}: Figures): NonNullable<Figures["money"]>["uncharged"] =>
  money?.uncharged.filter(({ planId }, at, all) => planId !== all[at - 1]?.planId) ?? [];

/** Which of the month's steps wait. The to-do list and the first tab of Money both go by this. */
export function findWaitingSteps(money: NonNullable<Figures["money"]>, today: string) {
  const { uncharged, draftRuns, uploadAgain, openTransfers, currencies, closedUntil } =
    money;
  const hasEarlierMonth = currencies.some(({ months }) =>
    months.slice(0, -1).some(({ charged }) => charged !== 0),
  );
  return {
    fees: uncharged.length + draftRuns > 0,
    bank: uploadAgain,
    transfers: openTransfers > 0,
    payers: currencies.some((sums) => sumOverdue(sums) > 0),
    providers: Boolean(money.failedPayouts),
    books: closedUntil === null ? hasEarlierMonth : closedUntil < endOfLastMonth(today),
  };
}
