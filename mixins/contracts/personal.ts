/** Finds and removes personal data in events, as declared by the contracts. */

import { formatId } from "../util/values/ids.ts";
import { partOf } from "../util/values/part-of.ts";
import type { EventDef } from "./contract.ts";
import type { Registry } from "./registry.ts";

/** The person whose data the payload contains, if any. */
export function personIn(
  def: EventDef | undefined,
  payload: unknown,
): string | undefined {
  const of = def?.personal?.of;
  const value = of === undefined ? undefined : partOf(payload, of);
  return formatId(value);
}

export const blanked = (def: EventDef, payload: object): object => ({
  ...payload,
  ...def.personal?.blank,
});

/** Event types that may contain personal data. */
export const personalTypes = (registry: Registry): string[] =>
  registry
    .events()
    .filter(({ def }) => def.personal !== undefined)
    .map(({ type }) => type);

/** The id of the deleted person, if the event reports a deletion. */
export function goneIn(def: EventDef | undefined, payload: unknown): string | undefined {
  const value = def?.erases === undefined ? undefined : partOf(payload, def.erases);
  return formatId(value);
}

/** Removes the person's data from the body of an event. An unreadable body is emptied. */
export function blankedBody(body: string, registry: Registry): string {
  try {
    // Trimming removes a byte order mark.
    const { payload, ...head } = JSON.parse(body.trimStart()) as {
      eventType: string;
      payload: object;
    };
    const def = registry.event(head.eventType)?.def;
    return def?.personal && typeof payload === "object" && payload !== null
      ? JSON.stringify({ ...head, payload: blanked(def, payload) })
      : body;
  } catch {
    return "";
  }
}

/** Whether the value at this JSON pointer is personal data. */
export const isPersonalPath = (path: string, def: EventDef | undefined): boolean =>
  path === "" ||
  path === "/payload" ||
  Object.keys(def?.personal?.blank ?? {}).some((field) => {
    const pointer = `/payload/${field}`;
    return path === pointer || path.startsWith(`${pointer}/`);
  });
