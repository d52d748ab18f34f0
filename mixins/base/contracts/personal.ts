/** Finds and removes personal data in events, as declared by the contracts. */

import { getField } from "../util/values/get-field.ts";
import { formatId } from "../util/values/ids.ts";
import type { EventDef, Version } from "./contract.ts";
import type { KnownEvent, Registry } from "./registry.ts";

/** Returns the ids of all people whose deletion erases the payload's personal fields. */
export function findPersonIds(
  definition: EventDef | undefined,
  payload: unknown,
): string[] {
  if (!definition?.personal) return [];
  const { of = [], alsoOf = [] } = definition.personal;
  const ids = [of, alsoOf].flat().map((field) => formatId(getField(payload, field)));
  return [...new Set(ids)].filter((id) => id !== undefined);
}

const blankPayload = (definition: EventDef, payload: object): object => ({
  ...payload,
  ...definition.personal?.blank,
});

/** Blanks the personal fields of a confidential event, such as the text of a private message. */
export const blankConfidential = (
  def: EventDef | undefined,
  payload: unknown,
): unknown =>
  def?.personal?.confidential && payload ? blankPayload(def, payload) : payload;

/** A payload as it was stored, possibly by an earlier or a later release of the application. */
export interface StoredPayload {
  version: unknown;
  payload: object;
}

const isIdField = (field: string): boolean => /(^id|Id|ID|_id)$/.test(field);

/** Whether the current version of the event has this field. */
const isCurrentField = ({ versions, current }: EventDef, field: string): boolean =>
  Object.hasOwn(getField(versions[current]?.schema, "properties") ?? {}, field);

/** Returns the names in `personal` and `erases` that the event lacks. After a rename, they would leave the new field unerased. */
export function listUnknownPersonalFields(def: EventDef): string[] {
  if (!getField(def.versions[def.current]?.schema, "properties")) return [];
  const { of = [], alsoOf = [], blank = {} } = def.personal ?? {};
  return [def.erases ?? [], of, alsoOf, Object.keys(blank)]
    .flat()
    .filter((field) => !isCurrentField(def, field));
}

const pickFields = (payload: object, keeps: (field: string) => boolean): object =>
  Object.fromEntries(Object.entries(payload).filter(([field]) => keeps(field)));

/** Returns the payload in the current version, or undefined if it can't be converted. */
function convert(
  event: KnownEvent,
  { version, payload }: StoredPayload,
): object | undefined {
  if (version === event.def.current) return payload;
  const result = event.read(version as Version, payload);
  return result.ok ? Object(result.payload) : undefined;
}

/**
 * Like `findPersonIds`, for a payload of any version. If it can't be converted, every id in it may be the person's,
 * because the field may have been renamed.
 */
export function findStoredPersonIds(
  event: KnownEvent | undefined,
  stored: StoredPayload,
): string[] {
  if (!event?.def.personal) return [];
  const payload = convert(event, stored);
  if (payload) return findPersonIds(event.def, payload);
  const ids = Object.values(pickFields(stored.payload, isIdField)).flatMap(
    (id) => formatId(id) ?? [],
  );
  return [...new Set([...findPersonIds(event.def, stored.payload), ...ids])];
}

/**
 * Like `blankPayload`, for a payload of any version. `personal` names the fields of the current version, so the payload
 * is converted to that version first. If that fails, it keeps only its ids and the fields that the current version has.
 */
export function blankStoredPayload(
  event: KnownEvent,
  stored: StoredPayload,
): StoredPayload {
  const { def } = event;
  if (!def.personal || stored.version === def.current)
    return { ...stored, payload: blankPayload(def, stored.payload) };
  const converted = convert(event, stored);
  // A converter may copy the old field together with the rest, so only the current version's fields are kept.
  const payload = pickFields(
    converted ?? stored.payload,
    (field) => isCurrentField(def, field) || (!converted && isIdField(field)),
  );
  return {
    version: converted ? def.current : stored.version,
    payload: blankPayload(def, payload),
  };
}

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
    const envelope = JSON.parse(body.trimStart()) as StoredPayload & {
      eventType: string;
    };
    const { eventType, version, payload } = envelope;
    const event = registry.event(eventType);
    return event?.def.personal && typeof payload === "object" && payload !== null
      ? JSON.stringify({
          ...envelope,
          ...blankStoredPayload(event, { version, payload }),
        })
      : body;
  } catch {
    return "";
  }
}

/**
 * Returns whether a JSON pointer into an event's body may refer to personal data, such as `/payload/email`. That
 * includes the whole payload or body, and a field that the current version lacks, which may be a renamed personal field.
 */
export function isPersonalPath(path: string, definition: EventDef): boolean {
  const [, part, field] = path.split("/");
  if (part !== "payload") return path === "";
  return (
    field === undefined ||
    Object.hasOwn(definition.personal?.blank ?? {}, field) ||
    !isCurrentField(definition, field)
  );
}
