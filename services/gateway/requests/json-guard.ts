/**
 * Refuses keys with a special meaning (MongoDB operators and paths, prototypes), lone surrogates (which MongoDB would
 * change) and excessive depth.
 */
import {
  checkSurrogates,
  excerpt,
  type FieldError,
  InvalidInputError,
} from "#backbone/basics";
import { MAX_ERRORS } from "#backbone/contracts";

export const MAX_DEPTH = 20;
const RESERVED = new Set(["__proto__", "constructor", "prototype"]);

/** Returns the problem with a key, or undefined. */
export function keyFault(key: string): string | undefined {
  if (RESERVED.has(key)) return "is a reserved name";
  if (key.startsWith("$")) return "must not start with $";
  if (key.includes(".")) return "must not contain a dot";
  if (key.includes("\0")) return "must not contain a NUL character";
  return checkSurrogates(key);
}

interface Place {
  value: unknown;
  path: string;
  depth: number;
}

/** The values in an object or list. Values of refused keys are not checked. */
const childrenOf = ({
  value,
  path,
  depth,
}: Place): (Place | { path: string; fault: string })[] =>
  Object.entries(isObject(value) ? value : {}).map(([key, child]) => {
    const at = `${path}/${pointer(key)}`;
    const fault = Array.isArray(value) ? undefined : keyFault(key);
    return fault ? { path: at, fault } : { value: child, path: at, depth: depth + 1 };
  });

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null;

/** The problem with the value itself, not with those in it. */
function valueFault({ value, depth }: Place): string | undefined {
  if (typeof value === "string") return checkSurrogates(value);
  return isObject(value) && depth > MAX_DEPTH
    ? `is nested more than ${MAX_DEPTH} levels deep`
    : undefined;
}

/** @throws InvalidInputError naming the first positions */
export function guardJson(root: unknown): void {
  const errors: FieldError[] = [];
  // Iterative, because deeply nested input could exceed the call stack.
  const open: Place[] = [{ value: root, path: "", depth: 1 }];
  for (let next = open.pop(); next && errors.length < MAX_ERRORS; next = open.pop()) {
    const fault = valueFault(next);
    if (fault) {
      errors.push({ path: next.path, message: fault });
      continue;
    }
    for (const child of childrenOf(next))
      if ("fault" in child) errors.push({ path: child.path, message: child.fault });
      else open.push(child);
  }
  const [first] = errors;
  if (first)
    throw new InvalidInputError(
      `The body is invalid: ${first.path || "/"} ${first.message}.`,
      { errors: errors.slice(0, MAX_ERRORS) },
    );
}

/** A key as part of a JSON pointer (RFC 6901), shortened if necessary. */
const pointer = (key: string): string =>
  excerpt(key.toWellFormed(), 100).replaceAll("~", "~0").replaceAll("/", "~1");
