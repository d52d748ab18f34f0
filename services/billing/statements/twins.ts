/**
 * Finds the same money in CAMT.052, .053 and .054. Their keys differ where a report shortens a text, or a statement has
 * the sum of a batch and a notification its payments. Pure.
 */
import { inPieces } from "#backbone/basics";
import type { Booking, Message } from "./credit.ts";

/** What is compared of a payment. Transfers from earlier releases have no `message` and no `booking`. */
export interface Told {
  key: string;
  day: string | null;
  amount: number;
  currency: string;
  iban: string | null;
  text: string;
  message?: Message;
  /** `id` is the same in all payments of a batch. */
  booking?: Booking & { id: string };
}

/** One payment, or all of a batch. */
interface Sum {
  keys: string[];
  /** Day, amount and currency. */
  money: string;
  reference: string | null;
  iban: string | null;
  text: string | null;
  /** A statement has every entry of its days, so whatever another message has booked is one of them. */
  isComplete: boolean;
}

/** From the surest to the weakest. */
const CLUES: readonly ((sum: Sum) => string | null)[] = [
  ({ reference }) => reference,
  ({ iban, text }) => iban && text && iban + text,
  ({ text }) => text,
  ({ iban }) => iban,
];
/** Bounds the work for a day with thousands of equal amounts that contradict each other. */
const MAX_CANDIDATES = 200;

const differ = (a: string | null, b: string | null): boolean =>
  a !== null && b !== null && a !== b;

/** Some banks give an entry a new reference in the statement, so another one alone proves nothing there. */
const agree = (a: Sum, b: Sum): boolean =>
  !differ(a.iban, b.iban) &&
  (!differ(a.reference, b.reference) ||
    ((a.isComplete || b.isComplete) && !differ(a.text, b.text)));

function sumOfPayment(told: Told, amount = told.amount): Sum {
  const { key, day, currency, iban, text, booking, message = "camt.053" } = told;
  return {
    keys: [key],
    money: `${day} ${amount} ${currency}`,
    reference: booking?.reference ?? null,
    iban,
    text: text.replace(/\s+/g, "").toUpperCase() || null,
    isComplete: message === "camt.053",
  };
}

async function sumsOf(all: readonly Told[], by: "booking" | "payment"): Promise<Sum[]> {
  const sums = new Map<string, Sum>();
  for await (const some of inPieces(all))
    for (const told of some) {
      const booking = by === "booking" ? told.booking : undefined;
      const id = booking?.id ?? told.key;
      const isPart = booking !== undefined && booking.total !== told.amount;
      const known = sums.get(id);
      if (known) known.keys.push(told.key);
      else
        sums.set(id, {
          ...sumOfPayment(told, booking?.total),
          ...(isPart && { iban: null, text: null }),
        });
    }
  return [...sums.values()];
}

async function byPlace(
  sums: readonly Sum[],
  placeOf: (sum: Sum) => string | null,
): Promise<Map<string, Sum[]>> {
  const places = new Map<string, Sum[]>();
  for await (const some of inPieces(sums))
    for (const sum of some) {
      const place = placeOf(sum);
      if (place === null) continue;
      if (!places.has(place)) places.set(place, []);
      places.get(place)?.push(sum);
    }
  return places;
}

/** Pairs sums of the same money and clue one to one, and adds the keys of both to `paired`. */
async function pair(
  [ours, theirs]: readonly [readonly Sum[], readonly Sum[]],
  paired: Set<string>,
  clueOf: (sum: Sum) => string | null,
  fits: (a: Sum, b: Sum) => boolean,
): Promise<void> {
  const placeOf = (sum: Sum): string | null => {
    const clue = paired.has(sum.keys[0] ?? "") ? null : clueOf(sum);
    return clue === null ? null : `${sum.money} ${clue}`;
  };
  const waiting = await byPlace(theirs.toReversed(), placeOf);
  for await (const some of inPieces(ours))
    for (const sum of some) {
      const candidates = waiting.get(placeOf(sum) ?? "") ?? [];
      const twin = candidates
        .slice(-MAX_CANDIDATES)
        .findLast((other) => fits(sum, other));
      if (!twin) continue;
      candidates.splice(candidates.lastIndexOf(twin), 1);
      for (const key of [...sum.keys, ...twin.keys]) paired.add(key);
    }
}

/**
 * The payments that `others` do not tell of. Each of `others` stands for one payment at most.
 * @param others from other messages; none has the key of one of `payments`
 */
export async function withoutTwins<T extends Told>(
  payments: readonly T[],
  others: readonly Told[],
): Promise<T[]> {
  if (others.length === 0) return [...payments];
  const paired = new Set<string>();
  const sides = async (by: "booking" | "payment") => {
    const left = (all: readonly Told[]) => all.filter(({ key }) => !paired.has(key));
    return [await sumsOf(left(payments), by), await sumsOf(left(others), by)] as const;
  };
  const byAmount = (a: Sum, b: Sum): boolean =>
    (a.isComplete || b.isComplete) && agree(a, b);
  for (const by of ["booking", "payment"] as const) {
    const sums = await sides(by);
    for (const clueOf of CLUES) await pair(sums, paired, clueOf, agree);
  }
  for (const by of ["booking", "payment"] as const)
    await pair(await sides(by), paired, () => "", byAmount);
  return payments.filter(({ key }) => !paired.has(key));
}
