/**
 * Detects changes in plain objects, arrays, dates, maps and sets by comparing them with their state at the previous
 * scan. It can also undo a change.
 */
import { isDeepStrictEqual } from "node:util";
import { isDate, isMap, isSet } from "node:util/types";
import { isCopyable } from "../../mongo/deep-copy.ts";
import { isPlainObject } from "../../util/values/checkpoint.ts";

type Members = Record<string, unknown>;

/** Stands for the value of a property that does not exist, which is different from a property that is `undefined`. */
const ABSENT = Symbol("absent");

/** A watched object, with its keys and values as they were at the last scan. */
export interface WatchedObject {
  /** The application's object itself, which may have changed since the last scan. */
  readonly target: object;
  /** The object that contained this object under `key` when a scan found it. It is undefined for the root. */
  readonly parent: WatchedObject | undefined;
  readonly key: string;
  /** The change that has added this object to the watched data. It is undefined if no change has added the object. */
  readonly addedBy: Change | undefined;
  /** The number of the scan that found this object, or 0 if the object was there from the start. */
  readonly foundInScan: number;
  /** The property names of a plain object. It is undefined for arrays, dates, maps and sets. */
  keys: string[] | undefined;
  values: unknown[];
}

export interface Change {
  /** The object whose content has changed. */
  readonly owner: WatchedObject;
  /**
   * The changed property. If it is undefined, the whole content has changed, and `before` and `after` are lists of all
   * items.
   */
  readonly key: string | undefined;
  readonly before: unknown;
  readonly after: unknown;
  /** The number of the scan that found the change. */
  readonly scanNumber: number;
}

export class ChangeFinder {
  /** The number of values that the last scan has compared. */
  size = 0;
  readonly #watched = new Map<object, WatchedObject>();
  /** Returns whether the objects inside the given object are watched too. */
  readonly #watchesChildren: (target: object) => boolean;
  #scanCount = 0;

  constructor(root: object, watchesChildren: (target: object) => boolean) {
    this.#watchesChildren = watchesChildren;
    this.#add(root, undefined, "", undefined);
  }

  /**
   * Returns the changes since the last scan, and never throws. An object that was removed from its parent is still
   * scanned, because code may have kept a reference to it.
   */
  scan(): Change[] {
    const changes: Change[] = [];
    this.#scanCount++;
    this.size = 0;
    for (const watched of this.#watched.values()) {
      this.size += watched.values.length;
      if (!callSafely(isUnchanged, watched))
        for (const change of callSafely(this.#update, watched) ?? [])
          changes.push(change);
    }
    return changes;
  }

  /**
   * Stops watching the objects that were added under `root[member]` and have been replaced since. An object stays
   * watched if another watched object still refers to it.
   */
  forgetReplaced(member: string): void {
    const allObjects = [...this.#watched.values()];
    const isReplaced = (watched: WatchedObject): boolean =>
      watched.foundInScan > 0 &&
      listPath({ owner: watched, key: undefined })[0] === member &&
      callSafely(findCurrentValue, watched) !== watched.target;
    if (!allObjects.some(isReplaced)) return;
    const keptObjects = new Set(allObjects.filter((watched) => !isReplaced(watched)));
    for (const { values } of keptObjects)
      for (const value of values) {
        const child = this.#watched.get(value as object);
        if (child) keptObjects.add(child);
      }
    for (const watched of allObjects)
      if (!keptObjects.has(watched)) this.#watched.delete(watched.target);
  }

  /**
   * Restores the old value of the changed field, if the field still has the new value. If a copy has replaced the
   * object since the change, the field is restored in the copy too.
   * @returns false if the field has a third value, which is neither the old nor the new one
   */
  undo(change: Change): boolean {
    const { owner } = change;
    const currentObject = this.#watched.get(
      callSafely(findCurrentValue, owner) as object,
    );
    const copies =
      currentObject && currentObject.foundInScan >= change.scanNumber
        ? [currentObject]
        : [];
    return [owner, ...copies].every((watched) =>
      callSafely((target) => undoChange(target, change), watched.target),
    );
  }

  readonly #update = (watched: WatchedObject): Change[] => {
    const { keys, values } = watched;
    Object.assign(watched, readContent(watched.target));
    const changes = listChanges(watched, { keys, values }, this.#scanCount);
    const byKey = new Map(changes.map((change) => [change.key, change]));
    // Starts watching all new child objects. This includes an equal copy of an old child, although that is not reported
    // as a change.
    for (const [index, value] of this.#watchesChildren(watched.target)
      ? watched.values.entries()
      : []) {
      if (!isObject(value) || this.#watched.has(value)) continue;
      const key = watched.keys?.[index] ?? String(index);
      const change = byKey.get(key) ?? byKey.get(undefined);
      if (!isGetter(watched.target, key))
        this.#add(value, watched, key, change ?? watched.addedBy);
    }
    return changes;
  };

  #add(
    value: object,
    parent: WatchedObject | undefined,
    key: string,
    addedBy?: Change,
  ): void {
    const foundInScan = this.#scanCount;
    const addedObjects: WatchedObject[] = [];
    const watch = (
      target: object,
      parent: WatchedObject | undefined,
      key: string,
    ): void => {
      if (this.#watched.has(target)) return;
      const content = callSafely(isWatchable, target) && callSafely(readContent, target);
      if (!content) return;
      const watched = {
        target,
        parent,
        key,
        addedBy,
        foundInScan,
        keys: content.keys,
        values: content.values,
      };
      this.#watched.set(target, watched);
      addedObjects.push(watched);
    };
    watch(value, parent, key);
    for (const watched of addedObjects)
      if (this.#watchesChildren(watched.target))
        watched.values.forEach((member, index) => {
          if (isObject(member))
            watch(member, watched, watched.keys?.[index] ?? String(index));
        });
  }
}

/** Returns the keys that lead from the root to the field, such as `["params", "rows", "3", "amount"]`. */
export function listPath({ owner, key }: Pick<Change, "owner" | "key">): string[] {
  const path = key === undefined ? [] : [key];
  for (let ancestor = owner; ancestor.parent; ancestor = ancestor.parent)
    path.unshift(ancestor.key);
  return path;
}

/** Whether the field was missing, null or undefined before the change. */
export const isAddition = ({ before }: Change): boolean => (before ?? ABSENT) === ABSENT;

export const isSameField = (a: Change, b: Change): boolean =>
  a.owner === b.owner && (a.key === b.key || a.key === undefined || b.key === undefined);

/** Whether the field still has the value that the change has given it. */
export const hasNewValue = ({ owner, key, after }: Change): boolean =>
  hasValue(owner.target, key, after);

/** Returns the opposite change, with the old and the new value swapped. */
export const invert = (change: Change): Change => ({
  ...change,
  before: change.after,
  after: change.before,
});

/**
 * Whether the retry of a transaction has made the same change again, after the change was undone. Dates and generated
 * ids differ on every retry. So for a date, or a possible id in a field that was empty, any value other than the old
 * one counts as a repetition.
 */
export function wasRepeated(change: Change): boolean {
  const { owner, key, before, after } = change;
  const isId = typeof after === "string" || (isObject(after) && !isWatchable(after));
  return isDate(after) || (isId && isAddition(change))
    ? !hasValue(owner.target, key, before)
    : hasValue(owner.target, key, after);
}

/** Returns the value that is now at the path where the watched object was found. */
function findCurrentValue(owner: WatchedObject): unknown {
  let root = owner;
  while (root.parent) root = root.parent;
  return listPath({ owner, key: undefined }).reduce<unknown>(
    (value, key) => (value as Members | undefined)?.[key],
    root.target,
  );
}

/** Calls `work`, and returns undefined if it throws. Reading an application's object may run a getter that throws. */
function callSafely<A, R>(work: (argument: A) => R, argument: A): R | undefined {
  try {
    return work(argument);
  } catch {
    return undefined;
  }
}

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null;

/**
 * Compares plain data deeply, but class instances by identity, because instances may differ in private fields that
 * can't be read.
 */
const isEqual = (a: unknown, b: unknown): boolean =>
  Object.is(a, b) || (isCopyable(a) && isDeepStrictEqual(a, b));

const isWatchable = (value: object): boolean =>
  isPlainObject(value) ||
  Array.isArray(value) ||
  isDate(value) ||
  isSet(value) ||
  isMap(value);

const isGetter = (target: object, key: string): boolean =>
  Object.getOwnPropertyDescriptor(target, key)?.get !== undefined;

function readContent(target: object): Pick<WatchedObject, "keys" | "values"> {
  if (!isPlainObject(target) || Array.isArray(target))
    return { keys: undefined, values: listContent(target) };
  const keys = Object.keys(target);
  const readMember = (key: string): unknown => (target as Members)[key];
  return { keys, values: keys.map((key) => callSafely(readMember, key)) };
}

function listContent(target: object): unknown[] {
  if (isDate(target)) return [target.getTime()];
  if (!isMap(target)) return Array.from(target as Iterable<unknown>);
  // Map's own `entries` is used, because a subclass may override it with a method that has side effects.
  return [...Map.prototype.entries.call(target)].flat();
}

/**
 * Whether the object still has the keys and values of the last scan. This runs for every object in every scan, so it
 * makes no copies of plain objects and arrays.
 */
function isUnchanged({ target, keys, values }: WatchedObject): boolean {
  let index = 0;
  if (keys) {
    for (const key in target)
      if (key !== keys[index] || !Object.is((target as Members)[key], values[index++]))
        return false;
    return index === keys.length;
  }
  const content = Array.isArray(target) ? target : listContent(target);
  if (content.length !== values.length) return false;
  while (index < values.length && Object.is(content[index], values[index])) index++;
  return index === values.length;
}

function listChanges(
  owner: WatchedObject,
  { keys, values }: Pick<WatchedObject, "keys" | "values">,
  scanNumber: number,
): Change[] {
  // A date, map or set is reported as one change of its whole content. So is an array whose length has changed, because
  // its indexes may now refer to other items.
  if (!keys && (!Array.isArray(owner.target) || values.length !== owner.values.length))
    return [
      {
        owner,
        key: undefined,
        before: values,
        after: owner.values,
        scanNumber,
      },
    ];
  const toMap = (names: string[] | undefined, items: unknown[]): Map<string, unknown> =>
    new Map(items.map((value, index) => [names?.[index] ?? String(index), value]));
  const [oldValues, newValues] = [toMap(keys, values), toMap(owner.keys, owner.values)];
  return [...new Set([...oldValues.keys(), ...newValues.keys()])].flatMap((key) => {
    const before = oldValues.has(key) ? oldValues.get(key) : ABSENT;
    const after = newValues.has(key) ? newValues.get(key) : ABSENT;
    // Array items are compared by identity, because two equal items that swap places are still different rows.
    const isSame = keys ? isEqual(before, after) : Object.is(before, after);
    return isSame || isGetter(owner.target, key)
      ? []
      : { owner, key, before, after, scanNumber };
  });
}

function hasValue(target: object, key: string | undefined, value: unknown): boolean {
  if (key !== undefined)
    return isEqual(Object.hasOwn(target, key) ? (target as Members)[key] : ABSENT, value);
  const [currentItems, items] = [readContent(target).values, value as unknown[]];
  return (
    currentItems.length === items.length &&
    currentItems.every((item, index) => isEqual(item, items[index]))
  );
}

function undoChange(target: object, { key, before, after }: Change): boolean {
  if (!hasValue(target, key, after)) return hasValue(target, key, before);
  if (key === undefined) writeContent(target, before as unknown[]);
  else if (before === ABSENT) Reflect.deleteProperty(target, key);
  else Reflect.set(target, key, before);
  return true;
}

function writeContent(target: object, content: unknown[]): void {
  if (isDate(target)) target.setTime(content[0] as number);
  else if (isSet(target)) {
    target.clear();
    for (const item of content) target.add(item);
  } else if (isMap(target)) {
    Map.prototype.clear.call(target);
    for (let index = 0; index < content.length; index += 2)
      Map.prototype.set.call(target, content[index], content[index + 1]);
  } else Object.assign(target, content, { length: content.length });
}
