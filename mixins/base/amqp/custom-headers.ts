/**
 * Validates the custom headers that an application adds to an event. Headers within these limits survive retries and
 * the storing of a dead letter unchanged.
 */
import type { EventMeta } from "./envelope.ts";
import { HEADER } from "./names.ts";

export const MAX_HEADER_BYTES = 8 * 1024;
const MAX_HEADERS = 64;
const VALID_HEADER_NAME = /^[a-z][\w.-]{0,127}$/i;
const LIBRARY_HEADERS = new Set<string>(Object.values(HEADER));
const RABBITMQ_HEADERS = /^(B?CC$|x-death$|x-(first|last)-death-)/;

/**
 * A header's number may have decimal places only if it is below this limit. amqplib encodes every larger number as an
 * integer, and throws if it is not one.
 */
const MAX_FRACTIONAL_NUMBER = 2 ** 50;

export const isSendableNumber = (value: number): boolean =>
  Number.isSafeInteger(value) || Math.abs(value) < MAX_FRACTIONAL_NUMBER;

const isAllowedValue = (value: unknown): value is string | number | boolean =>
  typeof value === "number"
    ? isSendableNumber(value)
    : typeof value === "string" || typeof value === "boolean";

function findHeaderProblem(name: string, value: unknown): string | undefined {
  if (LIBRARY_HEADERS.has(name) || RABBITMQ_HEADERS.test(name)) return "is reserved";
  if (!VALID_HEADER_NAME.test(name))
    return "needs a name of at most 128 letters, digits and . _ - that begins with a letter";
  return isAllowedValue(value) ? undefined : "must be a text, a number or a boolean";
}

/**
 * Returns the valid custom headers, or undefined if there are none. Headers that are null or undefined are left out
 * silently.
 * @param onRejected is called with the name of each invalid or excess header, and the reason
 */
export function pickCustomHeaders(
  headers: object,
  onRejected?: (name: string, reason: string) => void,
): EventMeta["headers"] {
  let bytes = 0;
  let count = 0;
  const customHeaders = Object.entries(headers).filter(([name, value]) => {
    if (value === undefined || value === null) return false;
    const problem = findHeaderProblem(name, value);
    if (problem) {
      onRejected?.(name, problem);
      return false;
    }
    bytes += Buffer.byteLength(name + value);
    if (++count <= MAX_HEADERS && bytes <= MAX_HEADER_BYTES) return true;
    onRejected?.(
      name,
      `exceeds the limit of ${MAX_HEADERS} headers with ${MAX_HEADER_BYTES} bytes in all`,
    );
    return false;
  });
  return customHeaders.length > 0 ? Object.fromEntries(customHeaders) : undefined;
}
