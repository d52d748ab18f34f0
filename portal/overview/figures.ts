/** Adds up the overview's figures of several buildings. Each currency is summed separately. */
import type { ResponseBody } from "../api/api.ts";
import { endOfLastMonth } from "../money/calendar.ts";
import { t } from "./words.ts";

export type Figures = ResponseBody<"get", "/overview">["items"][number];
export type CurrencyTotals = NonNullable<Figures["money"]>["currencies"][number];

export const sum = <T>(items: readonly T[], value: (item: T) => number): number =>
  items.reduce((total, item) => total + value(item), 0);

function groupBy<T, K>(items: readonly T[], key: (item: T) => K): [K, T[]][] {
  return [...new Set(items.map(key))].map((groupKey) => [
    groupKey,
    items.filter((item) => key(item) === groupKey),
  ]);
}

export const sumByCurrency = (figures: readonly Figures[]): CurrencyTotals[] =>
  groupBy(
    figures.flatMap(({ money }) => money?.currencies ?? []),
    ({ currency }) => currency,
  ).map(([currency, totals]) => ({
    currency,
    arrears: groupBy(
      totals.flatMap(({ arrears }) => arrears),
      ({ age }) => age,
    ).map(([age, parts]) => ({ age, open: sum(parts, ({ open }) => open) })),
    months: groupBy(
      totals.flatMap(({ months }) => months),
      ({ month }) => month,
    )
      .map(([month, parts]) => ({
        month,
        charged: sum(parts, ({ charged }) => charged),
        received: sum(parts, ({ received }) => received),
      }))
      .sort((a, b) => a.month.localeCompare(b.month)),
  }));

export const sumOpen = ({ arrears }: CurrencyTotals): number =>
  sum(arrears, ({ open }) => open);
export const sumOverdue = ({ arrears }: CurrencyTotals): number =>
  sum(arrears, ({ age, open }) => (age === "not_due" ? 0 : open));

/**
 * Returns the period that each fee plan should charge next. The API lists a plan's uncharged periods together and in
 * order, so this is the first entry of each plan.
 */
export const findNextToCharge = ({
  money,
}: Figures): NonNullable<Figures["money"]>["uncharged"] =>
  money?.uncharged.filter(
    ({ planId }, index, periods) => planId !== periods[index - 1]?.planId,
  ) ?? [];

/** Describes what waits for a manager on the page of bills and payouts. */
export function listProviderTasks(money: NonNullable<Figures["money"]>): string[] {
  const tasks = [
    [t.payoutsFailed, money.failedPayouts],
    [t.billsOpen, money.openBills],
    [t.providersOwe, money.providerDebts],
  ] as const;
  return tasks.flatMap(([describe, count]) => (count ? describe({ count }) : []));
}

/**
 * Returns which steps of the monthly accounting routine need the manager's attention. Both the to-do list and the first
 * tab of the Money section use the result.
 */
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
    providers: listProviderTasks(money).length > 0,
    books: closedUntil === null ? hasEarlierMonth : closedUntil < endOfLastMonth(today),
  };
}
