/** Decides which changes an operator may make to the body of a dead letter. */
import { isDeepStrictEqual } from "node:util";
import { decode, MAX_PAYLOAD_BYTES } from "../base/amqp/envelope.ts";
import type { Version } from "../base/contracts/contract.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { getField } from "../base/util/values/get-field.ts";
import { canonicalIds, isId } from "../base/util/values/ids.ts";
import { keepConfidential } from "./confidential.ts";
import { EditRefusedError } from "./errors.ts";
import { type PartialEnvelope, parseEnvelopeFields } from "./incoming.ts";
import { type FieldChange, jsonDiff } from "./json-diff.ts";
import type { ValidationResult } from "./model.ts";
import { readTenant, type Tenant } from "./tenant.ts";

/**
 * An operator's edit. `payload` replaces only the event's payload. `body` replaces the whole message, which is needed
 * if its envelope (id, type, version and timestamp) can't be read.
 */
export type Edit = { payload: object } | { body: object };

export interface EditResult {
  body: string;
  eventId: string;
  eventType: string;
  tenant: Tenant;
  /** The changed fields, which are stored in the audit entry. */
  diff: FieldChange[];
}

/** Returns whether the body is a valid event according to the contracts, and otherwise why it is not. */
export function validateContent(content: Buffer, registry: Registry): ValidationResult {
  const decoded = decode(content, {}, registry);
  return decoded.ok
    ? { ok: true, code: null, message: null }
    : {
        ok: false,
        code: decoded.refusal.code,
        message: decoded.refusal.message,
      };
}

/**
 * Validates an operator's edit, and returns the new body with the list of changes.
 * @throws EditRefusedError with the path of the invalid field
 */
export function decideEdit(content: Buffer, edit: Edit, registry: Registry): EditResult {
  const oldEnvelope = parseEnvelopeFields(content);
  if ("payload" in edit)
    return editPayload(
      oldEnvelope,
      keepConfidential(edit.payload, oldEnvelope, registry),
      registry,
    );
  const payload = keepConfidential(
    (edit.body as PartialEnvelope).payload,
    oldEnvelope,
    registry,
  );
  return editBody(content, oldEnvelope, { ...edit.body, payload }, registry);
}

function editPayload(
  oldEnvelope: PartialEnvelope,
  payload: object,
  registry: Registry,
): EditResult {
  const { eventId, eventType, version, timestamp } = oldEnvelope;
  if (!eventId || !eventType || !version || !timestamp) {
    throw new EditRefusedError(
      "The body has no readable envelope. Send the complete event as `body`.",
    );
  }
  const eventContract = registry.event(eventType);
  if (!eventContract)
    throw new EditRefusedError(
      `No contract declares ${eventType}, so the payload can't be validated. Deploy its contract first.`,
    );
  const parsed = eventContract.read(version as Version, payload);
  if (!parsed.ok) throw new EditRefusedError(parsed.message);
  // An operator may add a field of the current version to an older event, whose converter then overwrites it.
  for (const [field, value] of Object.entries(payload)) {
    const oldValue = getField(oldEnvelope.payload, field);
    if (jsonDiff(oldValue, value).every(({ from }) => from !== undefined)) continue;
    const unedited = eventContract.read(version as Version, {
      ...payload,
      [field]: oldValue,
    });
    if (version !== eventContract.def.current && isDeepStrictEqual(unedited, parsed))
      throw new EditRefusedError(
        `The event is stored as ${version}, and its conversion to ${eventContract.def.current} ignores this edit of ${field}. Edit a field of ${version}, or send the complete event in the current version as \`body\`.`,
      );
  }
  const tenant = checkSameTenant(oldEnvelope, { ...oldEnvelope, payload }, registry);
  const body = JSON.stringify({
    eventId,
    version,
    eventType,
    timestamp,
    payload,
  });
  checkSize(payload);
  return {
    body,
    eventId,
    eventType,
    tenant,
    diff: jsonDiff(oldEnvelope.payload, payload, "/payload"),
  };
}

function editBody(
  content: Buffer,
  oldEnvelope: PartialEnvelope,
  body: object,
  registry: Registry,
): EditResult {
  const text = JSON.stringify(body);
  let newEnvelope = body as PartialEnvelope;
  if (isId(newEnvelope.eventId))
    newEnvelope = { ...newEnvelope, eventId: canonicalIds(newEnvelope.eventId) };
  for (const field of ["eventId", "eventType"] as const) {
    if (oldEnvelope[field] !== undefined && newEnvelope[field] !== oldEnvelope[field]) {
      throw new EditRefusedError(
        `${field} can't be edited: it is ${oldEnvelope[field]}.`,
        `/body/${field}`,
      );
    }
  }
  checkSize(newEnvelope.payload);
  const validation = validateContent(Buffer.from(text), registry);
  if (!validation.ok)
    throw new EditRefusedError(
      `The body is not a valid event: ${validation.message}`,
      "/body",
    );
  const tenant = checkSameTenant(oldEnvelope, newEnvelope, registry);
  const { eventId, eventType } = newEnvelope as Required<PartialEnvelope>;
  const oldValue: unknown =
    Object.keys(oldEnvelope).length > 0
      ? oldEnvelope
      : `(${content.length} bytes without a readable envelope)`;
  return {
    body: text,
    eventId,
    eventType,
    tenant,
    diff: jsonDiff(oldValue, body),
  };
}

/**
 * Checks that an operator's edit doesn't move the event to another tenant, because the handler would then change that
 * tenant's data. The tenant may change only if the old body had none, or had an invalid one: a value that is not a UUID
 * and that the event's schema rejects.
 * @param newEnvelope must already have been validated against its contract
 * @returns the tenant of the edited event
 */
function checkSameTenant(
  oldEnvelope: PartialEnvelope,
  newEnvelope: PartialEnvelope,
  registry: Registry,
): Tenant {
  const { tenantField: field = "" } = registry;
  const tenant = readTenant(newEnvelope.payload, registry);
  const oldTenant = readTenant(oldEnvelope.payload, registry)[field] ?? null;
  if (oldTenant === null || canonicalIds(tenant[field] ?? "") === canonicalIds(oldTenant))
    return tenant;
  const { eventType = "", version, payload } = newEnvelope;
  const payloadWithOldTenant = { ...(payload as object), [field]: oldTenant };
  if (
    isId(oldTenant) ||
    registry.event(eventType)?.read(version as Version, payloadWithOldTenant).ok
  )
    throw new EditRefusedError(
      `The ${field.replace(/Id$/, "")} can't be edited: it is ${oldTenant}.`,
      `/payload/${field}`,
    );
  return tenant;
}

function checkSize(payload: unknown): void {
  const bytes = Buffer.byteLength(JSON.stringify(payload) ?? "");
  if (bytes > MAX_PAYLOAD_BYTES)
    throw new EditRefusedError(
      `The payload has ${bytes} bytes; the limit is ${MAX_PAYLOAD_BYTES}.`,
    );
}
