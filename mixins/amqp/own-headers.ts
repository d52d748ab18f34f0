/** The headers that an application may add. The limits let them pass whole through retries and the archive of dead letters. */
import type { EventMeta } from "./envelope.ts";
import { HEADER } from "./names.ts";

export const MAX_HEADER_BYTES = 8 * 1024;
const MAX_HEADERS = 64;
const NAME = /^[a-z][\w.-]{0,127}$/i;
const OURS = new Set<string>(Object.values(HEADER));
const OF_RABBITMQ = /^(B?CC$|x-death$|x-(first|last)-death-)/;

/** amqplib takes a larger number for an integer, and fails on its fraction. */
const MAX_FRACTIONAL = 2 ** 50;

export const isSendableNumber = (value: number): boolean =>
  Number.isSafeInteger(value) || Math.abs(value) < MAX_FRACTIONAL;

const isSimple = (value: unknown): value is string | number | boolean =>
  typeof value === "number"
    ? isSendableNumber(value)
    : typeof value === "string" || typeof value === "boolean";

function findFault(name: string, value: unknown): string | undefined {
  if (OURS.has(name) || OF_RABBITMQ.test(name)) return "is reserved";
  if (!NAME.test(name))
    return "needs a name of at most 128 letters, digits and . _ - that begins with a letter";
  return isSimple(value) ? undefined : "must be a text, a number or a boolean";
}

/** @param refuse is told of each header that is left out, with the reason */
export function pickOwnHeaders(
  all: object,
  refuse?: (name: string, reason: string) => void,
): EventMeta["headers"] {
  let bytes = 0;
  let count = 0;
  const own = Object.entries(all).filter(([name, value]) => {
    if (value === undefined || value === null) return false;
    const fault = findFault(name, value);
    if (fault) {
      refuse?.(name, fault);
      return false;
    }
    bytes += Buffer.byteLength(name + value);
    if (++count <= MAX_HEADERS && bytes <= MAX_HEADER_BYTES) return true;
    refuse?.(
      name,
      `exceeds the limit of ${MAX_HEADERS} headers with ${MAX_HEADER_BYTES} bytes in all`,
    );
    return false;
  });
  return own.length > 0 ? Object.fromEntries(own) : undefined;
}
