/** Decides which changes an operator may make to the body of a dead letter. */
import { decode, MAX_PAYLOAD_BYTES } from "../amqp/envelope.ts";
import type { Version } from "../contracts/contract.ts";
import type { Registry } from "../contracts/registry.ts";
import { canonicalIds, isId } from "../util/values/ids.ts";
import { EditRefusedError } from "./errors.ts";
import { type Readable, readable } from "./incoming.ts";
import { type Change, jsonDiff } from "./json-diff.ts";
import type { Verdict } from "./model.ts";
import { type Tenant, tenantOf } from "./tenant.ts";

/** `payload` replaces the payload of a readable envelope. `body` replaces a body without one. */
export type Edit = { payload: object } | { body: object };

export interface Edited {
  body: string;
  eventId: string;
  eventType: string;
  tenant: Tenant;
  /** Stored in the audit. */
  diff: Change[];
}

/** Whether the consumer would accept this body. */
export function contractVerdict(content: Buffer, registry: Registry): Verdict {
  const decoded = decode(content, {}, registry);
  return decoded.ok
    ? { ok: true, code: null, message: null }
    : {
        ok: false,
        code: decoded.refusal.code,
        message: decoded.refusal.message,
      };
}

/** @throws EditRefusedError with the field's name */
export function decideEdit(content: Buffer, edit: Edit, registry: Registry): Edited {
  const before = readable(content);
  return "payload" in edit
    ? editPayload(before, edit.payload, registry)
    : editBody(content, before, edit.body, registry);
}

function editPayload(before: Readable, payload: object, registry: Registry): Edited {
  const { eventId, eventType, version, timestamp } = before;
  if (!eventId || !eventType || !version || !timestamp) {
    throw new EditRefusedError(
      "The body has no readable envelope. Send the complete event as `body`.",
    );
  }
  const known = registry.event(eventType);
  if (!known)
    throw new EditRefusedError(
      `No contract declares ${eventType}, so the payload can't be validated. Deploy its contract first.`,
    );
  const reading = known.read(version as Version, payload);
  if (!reading.ok) throw new EditRefusedError(reading.message);
  const tenant = sameTenant(before, { ...before, payload }, registry);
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
    diff: jsonDiff(before.payload, payload, "/payload"),
  };
}

function editBody(
  content: Buffer,
  before: Readable,
  body: object,
  registry: Registry,
): Edited {
  const text = JSON.stringify(body);
  let after = body as Readable;
  if (isId(after.eventId)) after = { ...after, eventId: canonicalIds(after.eventId) };
  for (const field of ["eventId", "eventType"] as const) {
    if (before[field] !== undefined && after[field] !== before[field]) {
      throw new EditRefusedError(
        `${field} can't be edited: it is ${before[field]}.`,
        `/body/${field}`,
      );
    }
  }
  checkSize(after.payload);
  const verdict = contractVerdict(Buffer.from(text), registry);
  if (!verdict.ok)
    throw new EditRefusedError(
      `The body is not a valid event: ${verdict.message}`,
      "/body",
    );
  const tenant = sameTenant(before, after, registry);
  const { eventId, eventType } = after as Required<Readable>;
  const was: unknown =
    Object.keys(before).length > 0
      ? before
      : `(${content.length} bytes without a readable envelope)`;
  return {
    body: text,
    eventId,
    eventType,
    tenant,
    diff: jsonDiff(was, body),
  };
}

/**
 * The tenant must stay the same, because effects belong to it. If the old body named none, or a value that the contract
 * refuses, any tenant is allowed.
 * @param after accepted by its contract
 */
function sameTenant(before: Readable, after: Readable, registry: Registry): Tenant {
  const { tenantField: field = "" } = registry;
  const tenant = tenantOf(after.payload, registry);
  const from = tenantOf(before.payload, registry)[field] ?? null;
  if (from === null || canonicalIds(tenant[field] ?? "") === canonicalIds(from))
    return tenant;
  const { eventType = "", version, payload } = after;
  const withOld = { ...(payload as object), [field]: from };
  if (isId(from) || registry.event(eventType)?.read(version as Version, withOld).ok)
    throw new EditRefusedError(
      `The ${field.replace(/Id$/, "")} can't be edited: it is ${from}.`,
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
