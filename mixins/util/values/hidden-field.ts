/**
 * A WeakMap for keys that live as briefly as a call. V8's quick collections keep every value of a WeakMap, and with it a key
 * that the value refers to. A private field of the key is just as invisible, and is collected with it.
 */
export interface HiddenField<K extends object, V> {
  get(key: unknown): V | undefined;
  set(key: K, value: V): void;
}

/** A subclass adds its private fields to whatever this constructor returns. */
class Given {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: see above
    return object;
  }
}

export function createHiddenField<K extends object, V>(): HiddenField<K, V> {
  return class Holder extends Given {
    #value: V | undefined;

    static get(key: unknown): V | undefined {
      return typeof key === "object" && key && #value in key ? key.#value : undefined;
    }

    static set(key: K, value: V): void {
      (#value in key ? key : new Holder(key)).#value = value;
    }
  };
}
