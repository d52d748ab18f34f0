/** Refuses values whose content JSON or BSON would drop without a word. */
import { types } from "node:util";
import { isPlainObject } from "./checkpoint.ts";

/** Whatever is deeper may be circular, and is refused when it is serialised. */
const MAX_DEPTH = 100;

type Format = "JSON" | "BSON";
/** How to recognise it, what it is, and the remedy. */
type Loss = readonly [(value: object) => boolean, string, string];

const IN_BOTH: readonly Loss[] = [
  [types.isPromise, "a promise", "await it"],
  [
    (value) => types.isDate(value) && Number.isNaN(value.getTime()),
    "an invalid Date",
    "check what it was made of",
  ],
  [types.isSet, "a Set", "give [...set]"],
  [types.isNativeError, "an Error", "give its code and message"],
  [types.isAnyArrayBuffer, "an ArrayBuffer", "give its bytes as base64"],
  [
    (value) => Symbol.iterator in value && "next" in value,
    "an iterator",
    "give an array",
  ],
];
const LOSSES: Record<Format, readonly Loss[]> = {
  BSON: [
    ...IN_BOTH,
    [
      (value) =>
        types.isMap(value) && [...value.keys()].some((key) => typeof key !== "string"),
      "a Map whose keys are no texts",
      "give Object.fromEntries(map)",
    ],
    [
      // Such as a URL. BSON takes an object's own fields, and ignores its toJSON.
      (value) =>
        "toJSON" in value && !types.isDate(value) && Object.keys(value).length === 0,
      "an object without fields of its own",
      "give its toJSON()",
    ],
  ],
  JSON: [
    ...IN_BOTH,
    [types.isMap, "a Map", "give Object.fromEntries(map)"],
    [types.isRegExp, "a RegExp", "give its source"],
    [
      (value) => value instanceof URLSearchParams || value instanceof Headers,
      "a list of pairs",
      "give Object.fromEntries(list)",
    ],
  ],
};

/** Such an object says itself what travels of it. */
const convertsItself = (value: object, format: Format): boolean =>
  typeof Reflect.get(value, `to${format}`) === "function" ||
  "_bsontype" in value ||
  ArrayBuffer.isView(value);

function findLoss(value: object, format: Format): Loss | undefined {
  if (Array.isArray(value) || isPlainObject(value)) return undefined;
  if (convertsItself(value, format) && !types.isDate(value)) return undefined;
  return LOSSES[format].find(([isIt]) => isIt(value));
}

/** @throws TypeError that names the field */
export function refuseLoss(root: unknown, format: Format, about: string): void {
  const visit = (value: unknown, key: string, depth: number): boolean => {
    if (typeof value === "number" && format === "JSON" && !Number.isFinite(value))
      throw new TypeError(
        `${about} has ${value} as ${key}; remedy: give a finite number, or null.`,
      );
    if (typeof value === "bigint" && format === "JSON" && !("toJSON" in Object(value)))
      throw new TypeError(
        `${about} has a bigint as ${key}; remedy: give a number or a text.`,
      );
    if (typeof value !== "object" || value === null) return true;
    const loss = findLoss(value, format);
    if (loss)
      throw new TypeError(`${about} has ${loss[1]} as ${key}; remedy: ${loss[2]}.`);
    return (
      convertsItself(value, format) ||
      (depth < MAX_DEPTH &&
        Object.keys(value).every((name) =>
          visit(Reflect.get(value, name), name, depth + 1),
        ))
    );
  };
  visit(root, "its value", 0);
}
