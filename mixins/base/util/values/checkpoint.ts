/**
 * Saves the content of objects, and restores it later in place. Because the same objects are changed back, code that
 * holds a reference to a nested object also sees the old content again.
 */
import { isDate, isMap, isSet } from "node:util/types";

type Properties = Record<string, unknown>;

/**
 * Returns whether an object is a plain object. It also recognises plain objects from another realm, such as a `vm`
 * context, which has its own `Object.prototype`.
 */
export function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/**
 * A hook that lets `Checkpoint` save and restore instances of further classes, besides plain objects, arrays, dates,
 * maps and sets. It returns the nested values that must be saved too, or undefined if it doesn't handle this value.
 */
type SaveInstance = (value: object, checkpoint: Checkpoint) => unknown[] | undefined;

export class Checkpoint {
  readonly #restoreSteps: (() => void)[] = [];

  /** Saves `root`, with all plain objects, arrays, dates, maps and sets that it contains at any depth. */
  constructor(root: unknown, saveInstance?: SaveInstance) {
    const visitedValues = new Set([root]);
    for (const value of visitedValues)
      if (typeof value === "object" && value !== null)
        for (const part of saveInstance?.(value, this) ?? this.#save(value))
          if (typeof part === "object") visitedValues.add(part);
  }

  restore(): void {
    for (const step of this.#restoreSteps) step();
  }

  onRestore(step: () => void): void {
    this.#restoreSteps.push(step);
  }

  /**
   * Saves the properties of an object or array, but not the content of nested objects. Returns the properties' values.
   */
  saveMembers(target: object): unknown[] {
    const liveObject = target as Properties;
    const savedProperties: Properties = { ...target };
    const length = Array.isArray(target) ? target.length : undefined;
    return this.#register(Object.values(savedProperties), () => {
      for (const key of Object.keys(liveObject))
        if (!Object.hasOwn(savedProperties, key)) delete liveObject[key];
      for (const [key, member] of Object.entries(savedProperties))
        if (!Object.hasOwn(liveObject, key) || !Object.is(liveObject[key], member))
          Reflect.set(liveObject, key, member);
      if (length !== undefined) Reflect.set(liveObject, "length", length);
    });
  }

  #register(values: unknown[], restore: () => void): unknown[] {
    this.onRestore(restore);
    return values;
  }

  #save(value: object): unknown[] {
    if (Array.isArray(value) || isPlainObject(value)) return this.saveMembers(value);
    if (isDate(value)) {
      const time = value.getTime();
      return this.#register([time], () => value.setTime(time));
    }
    if (isSet(value)) {
      const items = [...value];
      return this.#register(items, () => {
        value.clear();
        for (const item of items) value.add(item);
      });
    }
    if (!isMap(value)) return [];
    // Use the methods of Map itself, because a subclass may override them with side effects.
    const { clear, entries, set } = Map.prototype;
    const pairs = [...entries.call(value)];
    return this.#register(pairs.flat(), () => {
      clear.call(value);
      for (const [key, item] of pairs) set.call(value, key, item);
    });
  }
}
