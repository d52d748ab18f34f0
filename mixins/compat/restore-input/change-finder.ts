/** Finds what has changed in plain objects, arrays, dates, maps and sets since the last look, and can take a change back. */
import { isDeepStrictEqual } from "node:util";
import { isDate, isMap, isSet } from "node:util/types";
import { isCopyable } from "../../mongo/snapshot.ts";
import { isPlainObject } from "../../util/values/checkpoint.ts";

type Members = Record<string, unknown>;

/** The value of a member that does not exist. */
const ABSENT = Symbol("absent");

/** A watched object, as it was at the last look. */
export interface Watched {
  readonly live: object;
  /** The object in which this one was found, under `key`. */
  readonly parent: Watched | undefined;
  readonly key: string;
  /** The change that has brought it in. */
  readonly addedBy: Change | undefined;
  /** How many looks came before it was found. */
  readonly since: number;
  /** Arrays, dates, maps and sets have no keys. */
  keys: string[] | undefined;
  values: unknown[];
}

export interface Change {
  readonly of: Watched;
  /** Without a key, the whole content has changed, and `before` and `after` list it. */
  readonly key: string | undefined;
  readonly before: unknown;
  readonly after: unknown;
  /** The look that has found it. */
  readonly look: number;
}

export class ChangeFinder {
  /** How many values the last look has compared. */
  size = 0;
  readonly #watched = new Map<object, Watched>();
  /** Whether to look into the objects that this one holds. */
  readonly #isDeep: (live: object) => boolean;
  #looks = 0;

  constructor(root: object, isDeep: (live: object) => boolean) {
    this.#isDeep = isDeep;
    this.#add(root, undefined, "", undefined);
  }

  /** Objects that were taken out of their parent are still watched, because code may hold them. Never throws. */
  look(): Change[] {
    const changes: Change[] = [];
    this.#looks++;
    this.size = 0;
    for (const one of this.#watched.values()) {
      this.size += one.values.length;
      if (!tryTo(isUnchanged, one))
        for (const change of tryTo(this.#update, one) ?? []) changes.push(change);
    }
    return changes;
  }

  /** Stops watching objects that were added under this member of the root and replaced since, unless a watched one holds them. */
  forgetReplaced(member: string): void {
    const all = [...this.#watched.values()];
    const isReplaced = (one: Watched): boolean =>
      one.since > 0 &&
      listPath({ of: one, key: undefined })[0] === member &&
      tryTo(resolve, one) !== one.live;
    if (!all.some(isReplaced)) return;
    const kept = new Set(all.filter((one) => !isReplaced(one)));
    for (const { values } of kept)
      for (const value of values) {
        const held = this.#watched.get(value as object);
        if (held) kept.add(held);
      }
    for (const one of all) if (!kept.has(one)) this.#watched.delete(one.live);
  }

  /**
   * Restores the old value if the field still has the new one, also in a copy that has since replaced the object.
   * @returns false if there is a value that is neither the one before nor the one after it
   */
  undo(change: Change): boolean {
    const { of } = change;
    const atItsPlace = this.#watched.get(tryTo(resolve, of) as object);
    const copies = atItsPlace && atItsPlace.since >= change.look ? [atItsPlace] : [];
    return [of, ...copies].every((one) =>
      tryTo((live) => undoIn(live, change), one.live),
    );
  }

  readonly #update = (one: Watched): Change[] => {
    const { keys, values } = one;
    Object.assign(one, read(one.live));
    const changes = listChanges(one, { keys, values }, this.#looks);
    const byKey = new Map(changes.map((change) => [change.key, change]));
    // An equal copy is no change, but is watched from now on.
    for (const [at, value] of this.#isDeep(one.live) ? one.values.entries() : []) {
      if (!isObject(value) || this.#watched.has(value)) continue;
      const key = one.keys?.[at] ?? String(at);
      const change = byKey.get(key) ?? byKey.get(undefined);
      if (!isGetter(one.live, key)) this.#add(value, one, key, change ?? one.addedBy);
    }
    return changes;
  };

  #add(value: object, parent: Watched | undefined, key: string, addedBy?: Change): void {
    const since = this.#looks;
    const found: Watched[] = [];
    const watch = (live: object, parent: Watched | undefined, key: string): void => {
      if (this.#watched.has(live)) return;
      const content = tryTo(isWatchable, live) && tryTo(read, live);
      if (!content) return;
      const one = {
        live,
        parent,
        key,
        addedBy,
        since,
        keys: content.keys,
        values: content.values,
      };
      this.#watched.set(live, one);
      found.push(one);
    };
    watch(value, parent, key);
    for (const one of found)
      if (this.#isDeep(one.live))
        one.values.forEach((member, at) => {
          if (isObject(member)) watch(member, one, one.keys?.[at] ?? String(at));
        });
  }
}

/** From the root to the field, such as `["params", "rows", "3", "amount"]`. */
export function listPath({ of, key }: Pick<Change, "of" | "key">): string[] {
  const path = key === undefined ? [] : [key];
  for (let one = of; one.parent; one = one.parent) path.unshift(one.key);
  return path;
}

/** The field had no value before. */
export const isAddition = ({ before }: Change): boolean => (before ?? ABSENT) === ABSENT;

export const isSameField = (one: Change, other: Change): boolean =>
  one.of === other.of &&
  (one.key === other.key || one.key === undefined || other.key === undefined);

/** The field still has the new value. */
export const isInPlace = ({ of, key, after }: Change): boolean =>
  hasValue(of.live, key, after);

/** The change that takes this one back. */
export const invert = (change: Change): Change => ({
  ...change,
  before: change.after,
  after: change.before,
});

/** Whether a change that was taken back has been made again. A time or a new id differs in every run, so any will do. */
export function isMadeAgain(change: Change): boolean {
  const { of, key, before, after } = change;
  const isId = typeof after === "string" || (isObject(after) && !isWatchable(after));
  return isDate(after) || (isId && isAddition(change))
    ? !hasValue(of.live, key, before)
    : hasValue(of.live, key, after);
}

/** What is now at the place where it was found. */
function resolve(of: Watched): unknown {
  let root = of;
  while (root.parent) root = root.parent;
  return listPath({ of, key: undefined }).reduce<unknown>(
    (value, key) => (value as Members | undefined)?.[key],
    root.live,
  );
}

/** Errors are ignored, because reading an application's object may run a getter that throws. */
function tryTo<A, R>(work: (argument: A) => R, argument: A): R | undefined {
  try {
    return work(argument);
  } catch {
    return undefined;
  }
}

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null;

/** Instances of a class may differ in their private fields alone, so they are never copies of each other. */
const isEqual = (one: unknown, other: unknown): boolean =>
  Object.is(one, other) || (isCopyable(one) && isDeepStrictEqual(one, other));

const isWatchable = (value: object): boolean =>
  isPlainObject(value) ||
  Array.isArray(value) ||
  isDate(value) ||
  isSet(value) ||
  isMap(value);

const isGetter = (live: object, key: string): boolean =>
  Object.getOwnPropertyDescriptor(live, key)?.get !== undefined;

function read(live: object): Pick<Watched, "keys" | "values"> {
  if (!isPlainObject(live) || Array.isArray(live))
    return { keys: undefined, values: listContent(live) };
  const keys = Object.keys(live);
  const readMember = (key: string): unknown => (live as Members)[key];
  return { keys, values: keys.map((key) => tryTo(readMember, key)) };
}

function listContent(live: object): unknown[] {
  if (isDate(live)) return [live.getTime()];
  if (!isMap(live)) return Array.from(live as Iterable<unknown>);
  // Map's own method is used, because that of a subclass may have side effects.
  return [...Map.prototype.entries.call(live)].flat();
}

/** This runs for every object at every look, so it allocates nothing for the usual ones. */
function isUnchanged({ live, keys, values }: Watched): boolean {
  let at = 0;
  if (keys) {
    for (const key in live)
      if (key !== keys[at] || !Object.is((live as Members)[key], values[at++]))
        return false;
    return at === keys.length;
  }
  const content = Array.isArray(live) ? live : listContent(live);
  if (content.length !== values.length) return false;
  while (at < values.length && Object.is(content[at], values[at])) at++;
  return at === values.length;
}

function listChanges(
  of: Watched,
  { keys, values }: Pick<Watched, "keys" | "values">,
  look: number,
): Change[] {
  // After a shift, an index means another item, so such a change can only be taken back as a whole.
  if (!keys && (!Array.isArray(of.live) || values.length !== of.values.length))
    return [{ of, key: undefined, before: values, after: of.values, look }];
  const byKey = (names: string[] | undefined, all: unknown[]): Map<string, unknown> =>
    new Map(all.map((value, at) => [names?.[at] ?? String(at), value]));
  const [was, is] = [byKey(keys, values), byKey(of.keys, of.values)];
  return [...new Set([...was.keys(), ...is.keys()])].flatMap((key) => {
    const before = was.has(key) ? was.get(key) : ABSENT;
    const after = is.has(key) ? is.get(key) : ABSENT;
    // Array items are compared by identity, because two equal items that swap places are still different rows.
    const isSame = keys ? isEqual(before, after) : Object.is(before, after);
    return isSame || isGetter(of.live, key) ? [] : { of, key, before, after, look };
  });
}

function hasValue(live: object, key: string | undefined, value: unknown): boolean {
  if (key !== undefined)
    return isEqual(Object.hasOwn(live, key) ? (live as Members)[key] : ABSENT, value);
  const [now, items] = [read(live).values, value as unknown[]];
  return now.length === items.length && now.every((one, at) => isEqual(one, items[at]));
}

function undoIn(live: object, { key, before, after }: Change): boolean {
  if (!hasValue(live, key, after)) return hasValue(live, key, before);
  if (key === undefined) writeContent(live, before as unknown[]);
  else if (before === ABSENT) Reflect.deleteProperty(live, key);
  else Reflect.set(live, key, before);
  return true;
}

function writeContent(live: object, content: unknown[]): void {
  if (isDate(live)) live.setTime(content[0] as number);
  else if (isSet(live)) {
    live.clear();
    for (const item of content) live.add(item);
  } else if (isMap(live)) {
    Map.prototype.clear.call(live);
    for (let at = 0; at < content.length; at += 2)
      Map.prototype.set.call(live, content[at], content[at + 1]);
  } else Object.assign(live, content, { length: content.length });
}
