/** Keeps the personal fields of a confidential event from operators, who may still repair its other fields. */
import { isDeepStrictEqual } from "node:util";
import { blankConfidential } from "../base/contracts/personal.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { parseEnvelopeFields } from "./incoming.ts";

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/**
 * Returns an event's body as operators may see it. A confidential body is left out if it has no readable payload, or
 * has an older version, whose fields may have other names.
 */
export function hideConfidential(
  content: Buffer,
  eventType: string,
  registry: Registry,
): Buffer {
  const def = registry.event(eventType)?.def;
  if (!def?.personal?.confidential) return content;
  const { payload, ...envelope } = parseEnvelopeFields(content);
  const { version } = envelope;
  const isOlder = version !== def.current && Object.hasOwn(def.versions, String(version));
  if (!isObject(payload) || isOlder) return Buffer.alloc(0);
  return Buffer.from(
    JSON.stringify({ ...envelope, payload: blankConfidential(def, payload) }),
  );
}

/** Returns an edited payload with the stored value in each confidential field that the operator has left blank. */
export function keepConfidential<P>(
  editedPayload: P,
  stored: { eventType?: string; payload?: unknown },
  registry: Registry,
): P {
  const { personal } = registry.event(stored.eventType ?? "")?.def ?? {};
  if (!personal?.confidential || !isObject(editedPayload) || !isObject(stored.payload))
    return editedPayload;
  const keptFields = Object.entries(stored.payload).filter(
    ([field]) =>
      Object.hasOwn(personal.blank, field) &&
      isDeepStrictEqual(editedPayload[field], personal.blank[field]),
  );
  return { ...editedPayload, ...Object.fromEntries(keptFields) };
}
