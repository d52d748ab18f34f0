/**
 * A replacement for a WeakMap whose keys are short-lived, such as the context of one call. V8's minor garbage
 * collections keep all values of a WeakMap alive, and so also any key that its value refers to. This stores the value
 * in a private field of the key instead, which is just as invisible, but is collected together with the key.
 */
export interface HiddenField<K extends object, V> {
  get(key: unknown): V | undefined;
  set(key: K, value: V): void;
}

/**
 * A base class whose constructor returns the given object. JavaScript then adds a subclass's private fields to that
 * object, instead of to a new instance.
 */
class ReturnsArgument {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: the subclass must add its private field to this object
    return object;
  }
}

export function createHiddenField<K extends object, V>(): HiddenField<K, V> {
  return class Holder extends ReturnsArgument {
    #value: V | undefined;

    static get(key: unknown): V | undefined {
      return typeof key === "object" && key && #value in key ? key.#value : undefined;
    }

    static set(key: K, value: V): void {
      (#value in key ? key : new Holder(key)).#value = value;
    }
  };
}
