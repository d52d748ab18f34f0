/**
 * Finds the same money under different keys: a bank spells a name in another way, a report shortens a text, or a
 * statement has the sum of a batch and a notification its payments. Pure.
 */
import { inPieces } from "#backbone/basics";
import { fold } from "#shared/text/fold";
import type { Booking, Message } from "./credit.ts";

/** What is compared of a payment. Transfers from earlier releases have no `message` and no `booking`. */
export interface Told {
  key: string;
  day: string | null;
  amount: number;
  currency: string;
  name: string | null;
  iban: string | null;
  text: string;
  message?: Message;
  /** `id` is the same in all payments of a batch. */
  booking?: Booking & { id: string };
}

/** For each key of both sides, a key of its twin. */
type Pairs = Map<string, string>;

/** One payment, or all of a batch. */
interface Sum {
  keys: string[];
  /** Day, amount and currency. */
  money: string;
  day: string;
  /** The words of the name, sorted. */
  name: string[];
  reference: string | null;
  /** The payments of a batch share theirs. */
  hasOwnReference: boolean;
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

/** Banks change case and punctuation, and write ü as UE or U. */
const splitWords = (text: string): string[] =>
  fold(text)
    .replace(/([aou])e/g, "$1")
    .match(/[\p{L}\p{N}]+/gu) ?? [];

function sumOfPayment(told: Told, amount = told.amount): Sum {
  const { key, day, currency, iban, text, booking, message = "camt.053" } = told;
  return {
    keys: [key],
    money: `${day} ${amount} ${currency}`,
    day: day ?? "",
    name: splitWords(told.name ?? "").sort(),
    reference: booking?.reference ?? null,
    hasOwnReference: !!booking?.reference && booking.total === amount,
    iban,
    text: splitWords(text.replace(/\s+/g, "")).join("") || null,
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

function link(paired: Pairs, a: Sum, b: Sum): void {
  for (const key of a.keys) paired.set(key, b.keys[0] ?? "");
  for (const key of b.keys) paired.set(key, a.keys[0] ?? "");
}

/** Pairs sums of the same money and clue one to one, and adds the keys of both to `paired`. */
async function pair(
  [ours, theirs]: readonly [readonly Sum[], readonly Sum[]],
  paired: Pairs,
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
      link(paired, sum, twin);
    }
}

/**
 * The keys of the payments and of the `others` that are the same money. Each of `others` stands for one payment at most.
 * @param others from other messages; none has the key of one of `payments`
 */
export async function findTwins(
  payments: readonly Told[],
  others: readonly Told[],
): Promise<Pairs> {
  const paired = new Map<string, string>();
  if (others.length === 0) return paired;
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
  return paired;
}

/** Characters. A shorter text, such as "Fee", is part of many others. */
const MIN_EXCERPT = 12;

const isExcerpt = ({ text: part }: Sum, { text }: Sum): boolean =>
  part !== null && text !== null && part.length >= MIN_EXCERPT && text.includes(part);

/** `I. Test` and `TEST IDA` are within `Ida Test`, and so is a missing name. */
const isNameWithin = (a: Sum, b: Sum): boolean =>
  a.name.every((word) =>
    b.name.some((other) => (/\d/.test(other) ? other === word : other.startsWith(word))),
  );

const isSamePayer = (a: Sum, b: Sum): boolean =>
  a.iban && b.iban ? a.iban === b.iban : isNameWithin(a, b) || isNameWithin(b, a);

/**
 * Like `findTwins`, for `others` from the same kind of message.
 * @param wholeDays on these, one side contains the other, so the texts may differ altogether
 */
export async function findRespelled(
  payments: readonly Told[],
  others: readonly Told[],
  wholeDays: ReadonlySet<string>,
): Promise<Pairs> {
  const paired = new Map<string, string>();
  if (others.length === 0) return paired;
  const sums = [
    await sumsOf(payments, "payment"),
    await sumsOf(others, "payment"),
  ] as const;
  const isAlike = (a: Sum, b: Sum): boolean =>
    !differ(a.reference, b.reference) &&
    (a.text === b.text ||
      isExcerpt(a, b) ||
      isExcerpt(b, a) ||
      (a.hasOwnReference && b.hasOwnReference));
  const isContained = (a: Sum, b: Sum): boolean =>
    wholeDays.has(a.day) && (!differ(a.reference, b.reference) || a.text === b.text);
  for (const fits of [isAlike, isContained])
    for (const clueOf of [...CLUES, ({ name }: Sum) => name.join() || null])
      await pair(sums, paired, clueOf, (a, b) => isSamePayer(a, b) && fits(a, b));
  return paired;
}

/** Like `findTwins`, for `others` whose payer and text were read from other columns. */
export async function findByAmount(
  payments: readonly Told[],
  others: readonly Told[],
): Promise<Pairs> {
  const paired = new Map<string, string>();
  if (others.length === 0) return paired;
  const sums = [
    await sumsOf(payments, "payment"),
    await sumsOf(others, "payment"),
  ] as const;
  for (const clueOf of [...CLUES, () => ""]) await pair(sums, paired, clueOf, agree);
  return paired;
}
