/** Records the content of `ctx.params`, `ctx.meta` or `ctx.locals`, so that it can be compared later. */
import { EventEmitter } from "node:events";
import { isDate, isMap, isSet } from "node:util/types";
import { Context, Service, ServiceBroker } from "moleculer";
import { hasGeneratedId } from "../base/mongo/generated-ids.ts";
import { isPlainObject } from "../base/util/values/checkpoint.ts";
import { getField } from "../base/util/values/get-field.ts";

/** The field under which a snapshot keeps everything that is not in a named field, such as the items of an array. */
export const WHOLE = "";

/** The fields that Moleculer, its gateway and the library write. */
const RESERVED_FIELD = /^(\$|idempotency(Key|Replayed)$)/;

/**
 * Whether an instance of a class is data, whose fields belong to the input. Mongoose documents (with `$__`) are left
 * out, because they are restored before a retry.
 */
const isData = (value: object): boolean =>
  !(
    value instanceof EventEmitter ||
    value instanceof Context ||
    value instanceof Service ||
    value instanceof ServiceBroker ||
    ArrayBuffer.isView(value) ||
    "_bsontype" in value ||
    "$__" in value
  );

/** Of a stream, only the beginning of its reading can be seen. */
const isBeingRead = (value: object): boolean =>
  getField(value, "readableDidRead") === true ||
  typeof getField(value, "readableFlowing") === "boolean";

export class InputSnapshot {
  /** For each top-level field, all keys and values that it contains at any depth, in a fixed order. */
  readonly fields = new Map<string, unknown[]>();
  /** The objects that were once part of the input, such as a row that has been taken out of a list. */
  readonly detached: object[] = [];
  /** The number of recorded keys and values. */
  size = 0;
  readonly objects = new Set<object>();
  readonly #entersInstances: boolean;

  /**
   * @param entersInstances whether the fields of class instances are recorded too
   * @param earlierObjects objects that are recorded even if `root` does not contain them
   */
  constructor(root: unknown, entersInstances: boolean, earlierObjects: Iterable<object>) {
    this.#entersInstances = entersInstances;
    const hasFields = typeof root === "object" && root !== null && isPlainObject(root);
    if (hasFields) this.objects.add(root);
    for (const field of hasFields ? listKeys(root) : [])
      if (!RESERVED_FIELD.test(field)) this.#record(field, [getField(root, field)]);
    for (const object of earlierObjects)
      if (!this.objects.has(object)) this.detached.push(object);
    this.#record(WHOLE, [hasFields ? null : root, ...this.detached]);
  }

  /** Returns the top-level fields whose content differs from `other`'s, or which `other` lacks. */
  listChanges(other: InputSnapshot): string[] {
    const changes: string[] = [];
    for (const [field, values] of this.fields) {
      const otherValues = other.fields.get(field);
      const isEqual =
        otherValues?.length === values.length &&
        values.every((value, index) => Object.is(value, otherValues[index]));
      if (!isEqual) changes.push(field);
    }
    return changes;
  }

  /** Replaces each object in `values` with a marker, and appends its members. A loop suits any depth of nesting. */
  #record(field: string, values: unknown[]): void {
    let positions: Map<object, number> | undefined;
    for (let index = 0; index < values.length; index++) {
      const value = values[index];
      if (typeof value !== "object" || value === null) continue;
      positions ??= new Map();
      const position = positions.get(value);
      if (position === undefined) {
        positions.set(value, index);
        values[index] = this.#appendMembers(value, values);
        this.objects.add(value);
      } else values[index] = values[position];
    }
    this.size += values.length;
    this.fields.set(field, values);
  }

  /**
   * Returns the object's marker. Plain data is compared by content, because a remote call replaces `ctx.meta` with a
   * copy. An instance is its own marker, because it may have private fields.
   */
  #appendMembers(value: object, values: unknown[]): unknown {
    try {
      if (isDate(value)) return value.getTime();
      if (Array.isArray(value)) {
        for (const item of value) values.push(item);
        return value.length;
      }
      const isPlain = isPlainObject(value);
      if (!isPlain && !(this.#entersInstances && isData(value))) {
        values.push(isBeingRead(value));
        return value;
      }
      if (isMap(value) || isSet(value))
        for (const entry of value.entries()) values.push(...entry);
      const keys = listKeys(value);
      for (const key of keys) values.push(key, Reflect.get(value, key));
      return isPlain ? keys.length : value;
    } catch {
      // A getter or a proxy has thrown. That must not fail the transaction, which may never read this object.
      return value;
    }
  }
}

/** Returns the object's keys, without an `_id` that is empty or that an insert has generated. */
function listKeys(value: object): string[] {
  const keys = Object.keys(value);
  return "_id" in value && (value._id == null || hasGeneratedId(value))
    ? keys.filter((key) => key !== "_id")
    : keys;
}
