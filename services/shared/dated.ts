/** A value that changes over time, such as a flat's share. Pure. */
import Type, { type TSchema } from "typebox";
import { nullable, Time } from "./fields.ts";

export interface Change<T> {
  /** When it was entered. */
  at: string;
  /** The day from which it holds. null: nobody has named one. */
  from: string | null;
  value: T;
}

/** The value before all changes, and the changes. Each overrides those before it in the list. */
export interface History<T> {
  first: T;
  changes: Change<T>[];
}

export const historySchema = <S extends TSchema>(value: S) =>
  Type.Object({
    first: value,
    changes: Type.Array(Type.Object({ at: Time, from: nullable(Type.String()), value })),
  });

const dayOf = ({ at, from }: Change<unknown>): string => from ?? at.slice(0, 10);

/**
 * Adds a change, which holds from its day and leaves the days before it as they are. Only the last change that was entered
 * without a day can be dated back, by sending its value again.
 */
export function withChange<T>(
  { first, changes }: History<T>,
  change: Change<T>,
): History<T> {
  const day = dayOf(change);
  const isOlder = ({ at }: Change<T>): boolean => at <= change.at;
  const last = changes
    .filter(isOlder)
    .toSorted((a, b) => a.at.localeCompare(b.at))
    .at(-1);
  const isReplaced = (one: Change<T>): boolean =>
    change.from !== null &&
    (one.from === null
      ? one === last && one.value === change.value && dayOf(one) >= day
      : one.from === day && isOlder(one));
  const isLater = (one: Change<T>): boolean =>
    dayOf(one) + one.at > day + change.at && (one.from !== null || !isOlder(one));
  const kept = changes.filter((one) => !isReplaced(one));
  return {
    first,
    changes: [...kept.filter((one) => !isLater(one)), change, ...kept.filter(isLater)],
  };
}

export const unchanged = <T>(first: T): History<T> => ({ first, changes: [] });

/** The value after all changes, also those of future days. */
export const newestIn = <T>({ first, changes }: History<T>): T =>
  (changes.at(-1) ?? { value: first }).value;
