/**
 * Rejects values whose content JSON or BSON would silently drop or garble. For example, a Set becomes `{}`, and JSON
 * turns NaN into null.
 */
import { types } from "node:util";
import { isPlainObject } from "./checkpoint.ts";
import { getField } from "./get-field.ts";

/** The check stops at this depth. A deeper value is probably circular, which the serialiser rejects later. */
const MAX_DEPTH = 100;

type Format = "JSON" | "BSON";
/**
 * A rule for one kind of value that would lose its content: a function that recognises the value, its description, and
 * the remedy.
 */
type LossRule = readonly [(value: object) => boolean, string, string];

const hasNoFields = (value: object): boolean => Object.keys(value).length === 0;
const isInvalidDate = (value: unknown): boolean =>
  types.isDate(value) && Number.isNaN(value.getTime());

const COMMON_RULES: readonly LossRule[] = [
  [types.isPromise, "a promise", "await it"],
  [(value) => types.isSet(value) && value.size > 0, "a Set", "give [...set]"],
  [
    (value) => Error.isError(value) && hasNoFields(value),
    "an Error",
    "give its code and message",
  ],
  [types.isAnyArrayBuffer, "an ArrayBuffer", "give its bytes as base64"],
  [
    (value) => Symbol.iterator in value && "next" in value && hasNoFields(value),
    "an iterator",
    "give an array",
  ],
];
const LOSS_RULES: Record<Format, readonly LossRule[]> = {
  BSON: [
    ...COMMON_RULES,
    // BSON would store an invalid Date as 1 January 1970.
    [isInvalidDate, "an invalid Date", "check what it was made of"],
    [
      (value) =>
        types.isMap(value) && [...value.keys()].some((key) => typeof key !== "string"),
      "a Map whose keys are no texts",
      "give Object.fromEntries(map)",
    ],
    [
      // Matches an object, such as a URL, that has `toJSON` but no fields of its own. BSON ignores `toJSON`, so it
      // would store `{}`.
      (value) => "toJSON" in value && !types.isDate(value) && hasNoFields(value),
      "an object without fields of its own",
      "give its toJSON()",
    ],
  ],
  JSON: [
    ...COMMON_RULES,
    [
      (value) => types.isMap(value) && value.size > 0,
      "a Map",
      "give Object.fromEntries(map)",
    ],
    [types.isRegExp, "a RegExp", "give its source"],
    [
      (value) =>
        (value instanceof URLSearchParams || value instanceof Headers) &&
        [...value].length > 0,
      "a list of pairs",
      "give Object.fromEntries(list)",
    ],
  ],
};

/**
 * Returns whether an object defines its own serialised form, through `toJSON` or `toBSON`, or because it is a BSON type
 * or binary data.
 */
const hasOwnSerialization = (value: object, format: Format): boolean =>
  typeof Reflect.get(value, `to${format}`) === "function" ||
  "_bsontype" in value ||
  ArrayBuffer.isView(value);

function findLossRule(value: object, format: Format): LossRule | undefined {
  if (Array.isArray(value) || isPlainObject(value)) return undefined;
  if (hasOwnSerialization(value, format) && !types.isDate(value)) return undefined;
  return LOSS_RULES[format].find(([matches]) => matches(value));
}

/** Describes a number or a date that JSON would garble, with the remedy. JSON writes a Long as `{ low, high, unsigned }`. */
function findJsonLoss(value: unknown): readonly [string, string] | undefined {
  if (typeof value === "number" ? !Number.isFinite(value) : isInvalidDate(value))
    return [String(value), "give a valid value, or null"];
  const isLong = getField(value, "_bsontype") === "Long";
  return (isLong || typeof value === "bigint") && !("toJSON" in Object(value))
    ? [isLong ? "a Long" : "a bigint", "give a number or a text"]
    : undefined;
}

/**
 * Checks that serialising `root` in the given format loses nothing.
 * @param subject what `root` is, for the beginning of the error's message
 * @throws TypeError that names the field whose content would be lost
 */
export function rejectLossyValues(root: unknown, format: Format, subject: string): void {
  const visit = (value: unknown, key: string, depth: number): boolean => {
    const loss = format === "JSON" && findJsonLoss(value);
    if (loss)
      throw new TypeError(`${subject} has ${loss[0]} as ${key}; remedy: ${loss[1]}.`);
    if (typeof value !== "object" || value === null) return true;
    const rule = findLossRule(value, format);
    if (rule)
      throw new TypeError(`${subject} has ${rule[1]} as ${key}; remedy: ${rule[2]}.`);
    return (
      hasOwnSerialization(value, format) ||
      (depth < MAX_DEPTH &&
        Object.keys(value).every((name) =>
          visit(Reflect.get(value, name), name, depth + 1),
        ))
    );
  };
  visit(root, "its value", 0);
}
