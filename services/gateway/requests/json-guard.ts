/**
 * Rejects unsafe JSON input: keys that have a special meaning to MongoDB or JavaScript, such as `$gt`, `a.b` and
 * `__proto__`; lone surrogates, which MongoDB would store changed; and nesting that is too deep.
 */
import {
  checkSurrogates,
  excerpt,
  type FieldError,
  InvalidInputError,
} from "#backbone/basics";
import { MAX_ERRORS } from "#backbone/contracts";

export const MAX_DEPTH = 20;
const RESERVED_KEYS = new Set(["__proto__", "constructor", "prototype"]);

/** Returns an error message if the key is not allowed, and otherwise undefined. */
export function findKeyError(key: string): string | undefined {
  if (RESERVED_KEYS.has(key)) return "is a reserved name";
  if (key.startsWith("$")) return "must not start with $";
  if (key.includes(".")) return "must not contain a dot";
  if (key.includes("\0")) return "must not contain a NUL character";
  return checkSurrogates(key);
}

interface JsonNode {
  value: unknown;
  path: string;
  depth: number;
}

/**
 * Returns the direct children of an object or array. For a child whose key is not allowed, the list has an entry with
 * the error message (`fault`) instead, and that child's value is not checked.
 */
const listChildren = ({
  value,
  path,
  depth,
}: JsonNode): (JsonNode | { path: string; fault: string })[] =>
  Object.entries(isObject(value) ? value : {}).map(([key, child]) => {
    const childPath = `${path}/${toPointerSegment(key)}`;
    const keyError = Array.isArray(value) ? undefined : findKeyError(key);
    return keyError
      ? { path: childPath, fault: keyError }
      : { value: child, path: childPath, depth: depth + 1 };
  });

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null;

/** Returns an error message if the value itself is not allowed. Its children are not checked here. */
function findValueError({ value, depth }: JsonNode): string | undefined {
  if (typeof value === "string") return checkSurrogates(value);
  return isObject(value) && depth > MAX_DEPTH
    ? `is nested more than ${MAX_DEPTH} levels deep`
    : undefined;
}

/**
 * Checks all keys and values of a parsed JSON body.
 * @throws InvalidInputError that lists the first few invalid positions
 */
export function assertSafeJson(root: unknown): void {
  const errors: FieldError[] = [];
  // Uses an explicit stack instead of recursion, because deeply nested input could overflow the call stack.
  const stack: JsonNode[] = [{ value: root, path: "", depth: 1 }];
  for (let node = stack.pop(); node && errors.length < MAX_ERRORS; node = stack.pop()) {
    const valueError = findValueError(node);
    if (valueError) {
      errors.push({ path: node.path, message: valueError });
      continue;
    }
    for (const child of listChildren(node))
      if ("fault" in child) errors.push({ path: child.path, message: child.fault });
      else stack.push(child);
  }
  const [first] = errors;
  if (first)
    throw new InvalidInputError(
      `The body is invalid: ${first.path || "/"} ${first.message}.`,
      { errors: errors.slice(0, MAX_ERRORS) },
    );
}

/** Escapes a key for use in a JSON pointer (RFC 6901), and shortens it to 100 characters. */
const toPointerSegment = (key: string): string =>
  excerpt(key.toWellFormed(), 100).replaceAll("~", "~0").replaceAll("/", "~1");
