/** Puts objects back, in place, as they were. Code that holds a part of them then sees the old content too. */
import { isDate, isMap, isSet } from "node:util/types";

type Members = Record<string, unknown>;

/** Also for objects of another realm, whose `Object.prototype` is not ours. */
export function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Saves what it must of an instance of its own classes. @returns the parts to save whole; undefined for other values */
type Open = (value: object, checkpoint: Checkpoint) => unknown[] | undefined;

export class Checkpoint {
  readonly #steps: (() => void)[] = [];

  /** Saves plain objects, arrays, dates, maps and sets at any depth. */
  constructor(root: unknown, open?: Open) {
    const seen = new Set([root]);
    for (const value of seen)
      if (typeof value === "object" && value !== null)
        for (const part of open?.(value, this) ?? this.#save(value))
          if (typeof part === "object") seen.add(part);
  }

  restore(): void {
    for (const step of this.#steps) step();
  }

  onRestore(step: () => void): void {
    this.#steps.push(step);
  }

  /** Saves the members of an object or an array, but not their content. */
  saveMembers(target: object): unknown[] {
    const live = target as Members;
    const saved: Members = { ...target };
    const length = Array.isArray(target) ? target.length : undefined;
    return this.#keep(Object.values(saved), () => {
      for (const key of Object.keys(live))
        if (!Object.hasOwn(saved, key)) delete live[key];
      for (const [key, member] of Object.entries(saved))
        if (!Object.hasOwn(live, key) || !Object.is(live[key], member))
          Reflect.set(live, key, member);
      if (length !== undefined) Reflect.set(live, "length", length);
    });
  }

  #keep(values: unknown[], restore: () => void): unknown[] {
    this.onRestore(restore);
    return values;
  }

  #save(value: object): unknown[] {
    if (Array.isArray(value) || isPlainObject(value)) return this.saveMembers(value);
    if (isDate(value)) {
      const time = value.getTime();
      return this.#keep([time], () => value.setTime(time));
    }
    if (isSet(value)) {
      const items = [...value];
      return this.#keep(items, () => {
        value.clear();
        for (const item of items) value.add(item);
      });
    }
    if (!isMap(value)) return [];
    // The methods of a subclass may do more.
    const { clear, entries, set } = Map.prototype;
    const pairs = [...entries.call(value)];
    return this.#keep(pairs.flat(), () => {
      clear.call(value);
      for (const [key, item] of pairs) set.call(value, key, item);
    });
  }
}
