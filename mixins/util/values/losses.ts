/** Refuses values whose content JSON or BSON would drop without a word, and warns of those that arrive changed but usable. */
import { types } from "node:util";
import { warnOnce } from "../process/warnings.ts";
import { isPlainObject } from "./checkpoint.ts";

/** Whatever is deeper may be circular, and is refused when it is serialised. */
const MAX_DEPTH = 100;

type Format = "JSON" | "BSON";
/** How to recognise it, what it is, and the remedy. */
type Loss = readonly [(value: object) => boolean, string, string];

const hasNoFields = (value: object): boolean => Object.keys(value).length === 0;
const isInvalidDate = (value: unknown): boolean =>
  types.isDate(value) && Number.isNaN(value.getTime());

const IN_BOTH: readonly Loss[] = [
  [types.isPromise, "a promise", "await it"],
  [(value) => types.isSet(value) && value.size > 0, "a Set", "give [...set]"],
  [
    (value) => types.isNativeError(value) && hasNoFields(value),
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
const LOSSES: Record<Format, readonly Loss[]> = {
  BSON: [
    ...IN_BOTH,
    // It would become 1 January 1970.
    [isInvalidDate, "an invalid Date", "check what it was made of"],
    [
      (value) =>
        types.isMap(value) && [...value.keys()].some((key) => typeof key !== "string"),
      "a Map whose keys are no texts",
      "give Object.fromEntries(map)",
    ],
    [
      // Such as a URL. BSON takes an object's own fields, and ignores its toJSON.
      (value) => "toJSON" in value && !types.isDate(value) && hasNoFields(value),
      "an object without fields of its own",
      "give its toJSON()",
    ],
  ],
  JSON: [
    ...IN_BOTH,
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

const becomesNull = (value: unknown): boolean =>
  typeof value === "number" ? !Number.isFinite(value) : isInvalidDate(value);

/** @throws TypeError that names the field */
export function refuseLoss(root: unknown, format: Format, about: string): void {
  const visit = (value: unknown, key: string, depth: number): boolean => {
    if (format === "JSON" && becomesNull(value))
      warnOnce(
        "BACKBONE_VALUE_CHANGED",
        `${about} has ${value}, which arrives as null; remedy: give a valid value, or null.`,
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
