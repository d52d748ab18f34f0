/** Pure functions for the history of a value that changes over time, such as a flat's share of the building's costs. */
import Type, { type TSchema } from "typebox";
import { nullable, Time } from "./fields.ts";

export interface Change<T> {
  /** The time at which the change was entered, in ISO 8601. */
  at: string;
  /**
   * The first day on which the new value applies. If the user gave no day, it is null, and the value applies from the
   * day on which the change was entered (`at`).
   */
  from: string | null;
  value: T;
}

/** The initial value (`first`) and its later changes. Each change overrides the changes before it in the list. */
export interface History<T> {
  first: T;
  changes: Change<T>[];
}

export const historySchema = <S extends TSchema>(value: S) =>
  Type.Object({
    first: value,
    changes: Type.Array(Type.Object({ at: Time, from: nullable(Type.String()), value })),
  });

const getEffectiveDay = ({ at, from }: Change<unknown>): string =>
  from ?? at.slice(0, 10);

/**
 * Returns a copy of the history with the change added. The new value applies from the change's effective day on, so
 * earlier days keep their values.
 * If the most recently entered change has no `from` day, it can be backdated: a change with the same value and an
 * earlier `from` day replaces it.
 */
export function withChange<T>(
  { first, changes }: History<T>,
  change: Change<T>,
): History<T> {
  const day = getEffectiveDay(change);
  const wasEnteredEarlier = ({ at }: Change<T>): boolean => at <= change.at;
  const lastEntered = changes
    .filter(wasEnteredEarlier)
    .toSorted((a, b) => a.at.localeCompare(b.at))
    .at(-1);
  const isReplaced = (existing: Change<T>): boolean =>
    change.from !== null &&
    (existing.from === null
      ? existing === lastEntered &&
        existing.value === change.value &&
        getEffectiveDay(existing) >= day
      : existing.from === day && wasEnteredEarlier(existing));
  const isLater = (existing: Change<T>): boolean =>
    getEffectiveDay(existing) + existing.at > day + change.at &&
    (existing.from !== null || !wasEnteredEarlier(existing));
  const remainingChanges = changes.filter((existing) => !isReplaced(existing));
  return {
    first,
    changes: [
      ...remainingChanges.filter((existing) => !isLater(existing)),
      change,
      ...remainingChanges.filter(isLater),
    ],
  };
}

export const createHistory = <T>(first: T): History<T> => ({ first, changes: [] });

/** Returns the value that results from all changes, including changes that take effect on a future day. */
export const getLatestValue = <T>({ first, changes }: History<T>): T =>
  (changes.at(-1) ?? { value: first }).value;
