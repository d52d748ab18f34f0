/**
 * Finds payments that are duplicates although their keys (fingerprints) differ. For example, a bank spells a name
 * differently, a report shortens a text, or a statement has the sum of a batch while a notification lists its payments.
 * The functions are pure.
 */
import { inChunks } from "#backbone/basics";
import { fold } from "#shared/text/fold";
import type { MessageType, StatementLine } from "./parsed-statement.ts";
import { hasWordsAt, isSameInAnyCodePage, maskNonAscii } from "./recoding.ts";

/** The fields of a payment that are compared to find duplicates. */
export interface ComparedPayment {
  key: string;
  day: string | null;
  amount: number;
  currency: string;
  name: string | null;
  iban: string | null;
  text: string;
  message: MessageType;
  /** The statement line that contains this payment. All payments of a batch have the same `id`. */
  booking?: StatementLine & { id: string };
}

/** Maps the key of each paired payment to a key of its duplicate. Every pair is entered in both directions. */
type KeyPairs = Map<string, string>;

/** A single payment, or all payments of a batch, with the details normalised for comparison. */
interface PaymentGroup {
  keys: string[];
  /** The day, the amount and the currency as one string. Two groups can be duplicates only if this string is equal. */
  amountKey: string;
  day: string;
  /** The words of the other party's name, sorted so that their order doesn't matter. */
  name: string[];
  reference: string | null;
  /**
   * True if the bank reference identifies this group alone. It is false for one payment of a batch, because all
   * payments of a batch share one reference.
   */
  hasOwnReference: boolean;
  iban: string | null;
  text: string | null;
  /** The name and the text as they were read. */
  original: { name: string; text: string };
  /**
   * True if the group comes from a camt.053 file, the bank's final daily statement. That file lists every entry of its
   * days, so it must also contain every booked payment from an intraday report or a notification.
   */
  isFromDailyStatement: boolean;
}

/**
 * Functions that return a detail by which duplicates are looked up, from the most reliable detail to the least
 * reliable.
 */
const MATCH_KEY_GETTERS: readonly ((group: PaymentGroup) => string | null)[] = [
  ({ reference }) => reference,
  ({ iban, text }) => iban && text && iban + text,
  ({ text }) => text,
  ({ iban }) => iban,
];
/**
 * The maximum number of candidates that one payment is compared with. This limits the work for a day with thousands of
 * different payments of the same amount.
 */
const MAX_CANDIDATES = 200;

const areKnownToDiffer = (a: string | null, b: string | null): boolean =>
  a !== null && b !== null && a !== b;

/**
 * Returns true if two groups could be duplicates, judging by their IBANs and bank references. Different IBANs rule that
 * out. Different references do too, unless one group is from the daily statement and the texts don't differ, because
 * some banks assign new references in the daily statement.
 */
const areCompatible = (a: PaymentGroup, b: PaymentGroup): boolean =>
  !areKnownToDiffer(a.iban, b.iban) &&
  (!areKnownToDiffer(a.reference, b.reference) ||
    ((a.isFromDailyStatement || b.isFromDailyStatement) &&
      !areKnownToDiffer(a.text, b.text)));

/**
 * Splits a text into words, ignoring the differences that banks introduce: upper and lower case, punctuation, and ü
 * written as UE or U.
 */
const splitWords = (text: string): string[] =>
  fold(text)
    .replace(/([aou])e/g, "$1")
    .match(/[\p{L}\p{N}]+/gu) ?? [];

function toGroup(payment: ComparedPayment, amount = payment.amount): PaymentGroup {
  const { key, day, currency, iban, text, booking, message } = payment;
  return {
    keys: [key],
    amountKey: `${day} ${amount} ${currency}`,
    day: day ?? "",
    name: splitWords(payment.name ?? "").sort(),
    reference: booking?.reference ?? null,
    hasOwnReference: !!booking?.reference && booking.total === amount,
    iban,
    text: splitWords(text.replace(/\s+/g, "")).join("") || null,
    original: { name: payment.name ?? "", text },
    isFromDailyStatement: message === "camt.053",
  };
}

async function groupPayments(
  payments: readonly ComparedPayment[],
  groupBy: "booking" | "payment",
): Promise<PaymentGroup[]> {
  const groups = new Map<string, PaymentGroup>();
  for await (const chunk of inChunks(payments))
    for (const payment of chunk) {
      const booking = groupBy === "booking" ? payment.booking : undefined;
      const id = booking?.id ?? payment.key;
      const isPartOfBatch = booking !== undefined && booking.total !== payment.amount;
      const existingGroup = groups.get(id);
      if (existingGroup) existingGroup.keys.push(payment.key);
      else
        groups.set(id, {
          ...toGroup(payment, booking?.total),
          ...(isPartOfBatch && { iban: null, text: null }),
        });
    }
  return [...groups.values()];
}

async function indexGroups(
  groups: readonly PaymentGroup[],
  getBucketKey: (group: PaymentGroup) => string | null,
): Promise<Map<string, PaymentGroup[]>> {
  const buckets = new Map<string, PaymentGroup[]>();
  for await (const chunk of inChunks(groups))
    for (const group of chunk) {
      const bucketKey = getBucketKey(group);
      if (bucketKey === null) continue;
      if (!buckets.has(bucketKey)) buckets.set(bucketKey, []);
      buckets.get(bucketKey)?.push(group);
    }
  return buckets;
}

function recordPair(pairs: KeyPairs, a: PaymentGroup, b: PaymentGroup): void {
  for (const key of a.keys) pairs.set(key, b.keys[0] ?? "");
  for (const key of b.keys) pairs.set(key, a.keys[0] ?? "");
}

/**
 * Pairs new payment groups with known groups one to one, and adds their keys to `pairs`. Two groups are paired if they
 * have the same day, amount, currency and match key, and if `isDuplicate` accepts them.
 */
async function pairGroups(
  [newGroups, knownGroups]: readonly [readonly PaymentGroup[], readonly PaymentGroup[]],
  pairs: KeyPairs,
  getMatchKey: (group: PaymentGroup) => string | null,
  isDuplicate: (a: PaymentGroup, b: PaymentGroup) => boolean,
): Promise<void> {
  const getBucketKey = (group: PaymentGroup): string | null => {
    const matchKey = pairs.has(group.keys[0] ?? "") ? null : getMatchKey(group);
    return matchKey === null ? null : `${group.amountKey} ${matchKey}`;
  };
  const buckets = await indexGroups(knownGroups.toReversed(), getBucketKey);
  for await (const chunk of inChunks(newGroups))
    for (const group of chunk) {
      const candidates = buckets.get(getBucketKey(group) ?? "") ?? [];
      const duplicate = candidates
        .slice(-MAX_CANDIDATES)
        .findLast((candidate) => isDuplicate(group, candidate));
      if (!duplicate) continue;
      candidates.splice(candidates.lastIndexOf(duplicate), 1);
      recordPair(pairs, group, duplicate);
    }
}

/**
 * Finds the payments that are duplicates of known payments from another type of bank message, such as camt.054 and
 * camt.053. Each known payment or batch is paired at most once.
 * @param knownPayments payments from other message types. None of them has the same key as one of `payments`.
 * @returns the paired keys of both lists
 */
export async function findDuplicates(
  payments: readonly ComparedPayment[],
  knownPayments: readonly ComparedPayment[],
): Promise<KeyPairs> {
  const pairs = new Map<string, string>();
  if (knownPayments.length === 0) return pairs;
  const groupUnpaired = async (groupBy: "booking" | "payment") => {
    const filterUnpaired = (payments: readonly ComparedPayment[]) =>
      payments.filter(({ key }) => !pairs.has(key));
    return [
      await groupPayments(filterUnpaired(payments), groupBy),
      await groupPayments(filterUnpaired(knownPayments), groupBy),
    ] as const;
  };
  const matchesByAmount = (a: PaymentGroup, b: PaymentGroup): boolean =>
    (a.isFromDailyStatement || b.isFromDailyStatement) && areCompatible(a, b);
  for (const groupBy of ["booking", "payment"] as const) {
    const groups = await groupUnpaired(groupBy);
    for (const getMatchKey of MATCH_KEY_GETTERS)
      await pairGroups(groups, pairs, getMatchKey, areCompatible);
  }
  for (const groupBy of ["booking", "payment"] as const)
    await pairGroups(await groupUnpaired(groupBy), pairs, () => "", matchesByAmount);
  return pairs;
}

/**
 * The minimum number of characters for a text to count as a shortened form of another text. A shorter text, such as
 * "Fee", is part of too many others.
 */
const MIN_EXCERPT_LENGTH = 12;

const isTextExcerpt = ({ text: part }: PaymentGroup, { text }: PaymentGroup): boolean =>
  part !== null &&
  text !== null &&
  part.length >= MIN_EXCERPT_LENGTH &&
  text.includes(part);

/**
 * Returns true if name `a` can be a short form of name `b`. For example, `I. Test`, `TEST IDA` and an empty name all
 * fit `Ida Test`. Words with digits must match exactly.
 */
const isShortFormOfName = (a: PaymentGroup, b: PaymentGroup): boolean =>
  a.name.every((word) =>
    b.name.some((otherWord) =>
      /\d/.test(otherWord) ? otherWord === word : otherWord.startsWith(word),
    ),
  );

const isSamePayer = (a: PaymentGroup, b: PaymentGroup): boolean =>
  a.iban && b.iban
    ? a.iban === b.iban
    : isShortFormOfName(a, b) || isShortFormOfName(b, a);

const hasSameOrigin = (a: PaymentGroup, b: PaymentGroup): boolean =>
  !areKnownToDiffer(a.reference, b.reference) &&
  !areKnownToDiffer(a.iban, b.iban) &&
  isSameInAnyCodePage(a.original.name, b.original.name);

/** Returns true if both texts are the same bytes, or if `a` only adds further words to `b`. */
const continuesText = ({ original: a }: PaymentGroup, { original: b }: PaymentGroup) =>
  b.text.length >= Math.min(a.text.length, MIN_EXCERPT_LENGTH) &&
  hasWordsAt(a.text, b.text, 0);

/**
 * Finds the payments that are duplicates of known payments from the same type of bank message, but are spelled
 * differently. Returns the paired keys of both lists.
 * @param completeDays the days on which one file is known to contain all payments of the other file. On these days,
 * payments with the same payer and amount can be paired even if their texts differ completely.
 */
export async function findSameTypeDuplicates(
  payments: readonly ComparedPayment[],
  knownPayments: readonly ComparedPayment[],
  completeDays: ReadonlySet<string>,
): Promise<KeyPairs> {
  const pairs = new Map<string, string>();
  if (knownPayments.length === 0) return pairs;
  const groups = [
    await groupPayments(payments, "payment"),
    await groupPayments(knownPayments, "payment"),
  ] as const;
  const isSimilar = (a: PaymentGroup, b: PaymentGroup): boolean =>
    !areKnownToDiffer(a.reference, b.reference) &&
    (a.text === b.text ||
      isTextExcerpt(a, b) ||
      isTextExcerpt(b, a) ||
      (a.hasOwnReference && b.hasOwnReference));
  const isOnCompleteDay = (a: PaymentGroup, b: PaymentGroup): boolean =>
    completeDays.has(a.day) &&
    (!areKnownToDiffer(a.reference, b.reference) || a.text === b.text);
  for (const isDuplicate of [isSimilar, isOnCompleteDay])
    for (const getMatchKey of [
      ...MATCH_KEY_GETTERS,
      ({ name }: PaymentGroup) => name.join() || null,
    ])
      await pairGroups(
        groups,
        pairs,
        getMatchKey,
        (a, b) => isSamePayer(a, b) && isDuplicate(a, b),
      );
  await pairGroups(
    groups,
    pairs,
    ({ original: { name, text } }) =>
      maskNonAscii(name + text.slice(0, MIN_EXCERPT_LENGTH)) || null,
    (a, b) => hasSameOrigin(a, b) && (continuesText(a, b) || continuesText(b, a)),
  );
  return pairs;
}

/** Pairs single payments with known ones, by one match key after the other. Returns the paired keys of both lists. */
async function pairPayments(
  payments: readonly ComparedPayment[],
  knownPayments: readonly ComparedPayment[],
  matchKeyGetters: typeof MATCH_KEY_GETTERS,
  isDuplicate: (a: PaymentGroup, b: PaymentGroup) => boolean,
): Promise<KeyPairs> {
  const pairs = new Map<string, string>();
  if (knownPayments.length === 0) return pairs;
  const groups = [
    await groupPayments(payments, "payment"),
    await groupPayments(knownPayments, "payment"),
  ] as const;
  for (const getMatchKey of matchKeyGetters)
    await pairGroups(groups, pairs, getMatchKey, isDuplicate);
  return pairs;
}

/**
 * Finds the payments that are duplicates of stored payments that have only a part of their text, or no text.
 * Returns the paired keys of both lists.
 */
export function findDuplicatesByExcerpt(
  payments: readonly ComparedPayment[],
  knownPayments: readonly ComparedPayment[],
): Promise<KeyPairs> {
  const containsText = ({ original: a }: PaymentGroup, { original: b }: PaymentGroup) => {
    const index = maskNonAscii(` ${a.text} `).indexOf(maskNonAscii(` ${b.text.trim()} `));
    return b.text === "" || (index >= 0 && hasWordsAt(a.text, b.text.trim(), index));
  };
  return pairPayments(
    payments,
    knownPayments,
    [({ original }) => maskNonAscii(original.name)],
    (a, b) => hasSameOrigin(a, b) && containsText(a, b),
  );
}

/**
 * Finds the payments that are duplicates of stored payments which were read with fewer columns. Whatever both have must
 * agree. Either text may be the longer one, because a payment without a name has its type in the text.
 */
export function findDuplicatesByCommonColumns(
  payments: readonly ComparedPayment[],
  knownPayments: readonly ComparedPayment[],
): Promise<KeyPairs> {
  const hasText = ({ original: a }: PaymentGroup, { original: b }: PaymentGroup) =>
    b.text === "" || ` ${a.text} `.includes(` ${b.text} `);
  const agree = (a: PaymentGroup, b: PaymentGroup): boolean =>
    isSamePayer(a, b) && (hasText(a, b) || hasText(b, a));
  return pairPayments(payments, knownPayments, [() => ""], agree);
}

/**
 * Finds the payments that are duplicates of stored payments whose payer and text came from the wrong columns. As
 * a last resort, the same day, amount and currency are enough, unless the IBANs or bank references differ. Returns
 * the paired keys of both lists.
 */
export function findDuplicatesByAmount(
  payments: readonly ComparedPayment[],
  knownPayments: readonly ComparedPayment[],
): Promise<KeyPairs> {
  return pairPayments(
    payments,
    knownPayments,
    [...MATCH_KEY_GETTERS, () => ""],
    areCompatible,
  );
}
