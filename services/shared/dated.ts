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

/** The value before all changes, and the changes in the order of their days. */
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

/** Adds a change. One that is dated back corrects those that were entered since without a day. */
export function withChange<T>(history: History<T>, change: Change<T>): History<T> {
  const day = dayOf(change);
  const isCorrected = (one: Change<T>): boolean =>
    change.from !== null &&
    one.at <= change.at &&
    (one.from === null ? dayOf(one) >= day : one.from === day);
  const changes = [...history.changes.filter((one) => !isCorrected(one)), change];
  return {
    first: history.first,
    changes: changes.sort((a, b) => (dayOf(a) + a.at).localeCompare(dayOf(b) + b.at)),
  };
}

export const unchanged = <T>(first: T): History<T> => ({ first, changes: [] });

/** The value after all changes, also those of future days. */
export const newestIn = <T>({ first, changes }: History<T>): T =>
  (changes.at(-1) ?? { value: first }).value;
