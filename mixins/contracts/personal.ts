/** Finds and removes personal data in events, as declared by the contracts. */

import { getField } from "../util/values/get-field.ts";
import { formatId } from "../util/values/ids.ts";
import type { EventDef } from "./contract.ts";
import type { Registry } from "./registry.ts";

/**
 * Returns the id of the person whose data the payload contains. Returns undefined if the event declares no personal
 * data, or if the payload lacks the id.
 */
export function findPersonId(
  definition: EventDef | undefined,
  payload: unknown,
): string | undefined {
  const idField = definition?.personal?.of;
  const value = idField === undefined ? undefined : getField(payload, idField);
  return formatId(value);
}

/** Returns the ids of all people whose deletion erases the payload's personal fields. */
export function findPersonIds(
  definition: EventDef | undefined,
  payload: unknown,
): string[] {
  const { of = [], alsoOf = [] } = definition?.personal ?? {};
  const ids = [of, alsoOf].flat().map((field) => formatId(getField(payload, field)));
  return [...new Set(ids)].filter((id) => id !== undefined);
}

export const blankPayload = (definition: EventDef, payload: object): object => ({
  ...payload,
  ...definition.personal?.blank,
});

/** Returns the event types whose contracts declare personal data. */
export const listPersonalEventTypes = (registry: Registry): string[] =>
  registry
    .events()
    .filter(({ def: definition }) => definition.personal !== undefined)
    .map(({ type }) => type);

/** Returns the id of the deleted person if the event reports a deleted account, and otherwise undefined. */
export function findErasedPersonId(
  definition: EventDef | undefined,
  payload: unknown,
): string | undefined {
  const value =
    definition?.erases === undefined ? undefined : getField(payload, definition.erases);
  return formatId(value);
}

/**
 * Returns an event's JSON body with its personal fields replaced. If the body can't be parsed, it returns an empty
 * string.
 */
export function blankBody(body: string, registry: Registry): string {
  try {
    // `trimStart` also removes a byte order mark, which `JSON.parse` would reject.
    const { payload, ...envelopeFields } = JSON.parse(body.trimStart()) as {
      eventType: string;
      payload: object;
    };
    const definition = registry.event(envelopeFields.eventType)?.def;
    return definition?.personal && typeof payload === "object" && payload !== null
      ? JSON.stringify({ ...envelopeFields, payload: blankPayload(definition, payload) })
      : body;
  } catch {
    return "";
  }
}

/**
 * Returns whether a JSON pointer into an event's body refers to personal data, such as `/payload/email`, or to the
 * whole payload or body.
 */
export const isPersonalPath = (path: string, definition: EventDef | undefined): boolean =>
  path === "" ||
  path === "/payload" ||
  Object.keys(definition?.personal?.blank ?? {}).some((field) => {
    const pointer = `/payload/${field}`;
    return path === pointer || path.startsWith(`${pointer}/`);
  });
