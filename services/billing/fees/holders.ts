/** Who owns or rents a unit, and for which dates. Fees are prorated by day for someone who moves within a period. Pure. */
import type { ResultOf } from "#shared/contract";
import { common, dayAfter, dayBefore, localDay, type Span } from "./calendar.ts";

/** `from` and `to` are null if no start or end date is known. */
export interface Holder {
  /** null: somebody without an account. */
  payerId: string | null;
  /** null: use the account's display name. */
  name: string | null;
  /** null: use the unit's address. */
  address: string | null;
  from: string | null;
  to: string | null;
}

/** An occupant as returned by the residency service. */
export type Occupant = ResultOf<"residency.occupancy">["people"][number];

/**
 * Determines who pays for which days. Of joint owners, only the first is charged. People without an account are
 * considered only if nobody has one. The first holder is assumed to predate this system, unless a start date is known.
 * Owners follow each other without a gap, since a unit always has an owner; a tenant pays from their own start date.
 */
export function holdersOf(
  people: readonly Occupant[],
  payer: "owner" | "tenant",
  timeZone: string,
): Holder[] {
  const all = people.filter(({ relation }) => relation === payer);
  const withAccount = all.filter(({ userId }) => userId !== null);
  const began = ({ from, since }: Occupant): string => from ?? localDay(since, timeZone);
  const inOrder = (withAccount.length > 0 ? withAccount : all).toSorted(
    (a, b) => began(a).localeCompare(began(b)) || a.since.localeCompare(b.since),
  );
  const holders: Holder[] = [];
  for (const one of inOrder) {
    const last = holders.at(-1);
    // The previous holder has no end date, so they keep paying.
    if (last?.to === null) continue;
    const to = one.to ?? (one.until === null ? null : localDay(one.until, timeZone));
    const next = last?.to ? dayAfter(last.to) : null;
    const from = next === null ? one.from : firstDay(began(one), next, payer);
    if (to !== null && from !== null && to < from) continue;
    holders.push({ payerId: one.userId, name: one.name, address: null, from, to });
  }
  return holders;
}

/** An owner follows without a gap; a tenant pays from their own first day. */
const firstDay = (began: string, next: string, payer: "owner" | "tenant"): string =>
  payer === "owner" || began < next ? next : began;

/** Each holder's days within a span. Holders with none are omitted. */
export const within = (
  holders: readonly Holder[],
  span: Span,
): { holder: Holder; days: Span }[] =>
  holders.flatMap((holder) => {
    const days = common(span, {
      from: holder.from ?? span.from,
      to: holder.to ?? span.to,
    });
    return days ? [{ holder, days }] : [];
  });

/** Finds days that would be charged twice. @returns the first day that two holders share, or undefined */
export function overlap(holders: readonly Holder[]): string | undefined {
  const sorted = holders.toSorted((a, b) => (a.from ?? "").localeCompare(b.from ?? ""));
  const clash = sorted.findIndex((one, index) => {
    const next = sorted[index + 1];
    return (
      next !== undefined && (one.to === null || next.from === null || one.to >= next.from)
    );
  });
  return clash < 0
    ? undefined
    : (sorted[clash + 1]?.from ?? dayBefore(sorted[clash]?.to ?? "9999-12-31"));
}
