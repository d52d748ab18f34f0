/** Decides which changes an operator may make to the body of a dead letter. */
import { MAX_PAYLOAD_BYTES, decode } from "../amqp/envelope.ts";
import type { Version } from "../contracts/contract.ts";
import type { Registry } from "../contracts/registry.ts";
import { canonicalIds, isId } from "../kit/ids.ts";
import { EditRefusedError } from "./errors.ts";
import { buildingOf, readable, type Readable } from "./incoming.ts";
import { jsonDiff, type Change } from "./json-diff.ts";
import type { Verdict } from "./model.ts";

/** `payload` replaces the payload of a readable envelope. `body` replaces a body without one. */
export type Edit = { payload: object } | { body: object };

export interface Edited {
  body: string;
  eventId: string;
  eventType: string;
  buildingId: string | null;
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
  const buildingId = sameBuilding(before, { ...before, payload }, registry);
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
    buildingId,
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
  const buildingId = sameBuilding(before, after, registry);
  const { eventId, eventType } = after as Required<Readable>;
  const was: unknown =
    Object.keys(before).length > 0
      ? before
      : `(${content.length} bytes without a readable envelope)`;
  return {
    body: text,
    eventId,
    eventType,
    buildingId,
    diff: jsonDiff(was, body),
  };
}

/**
 * The building must stay the same, because effects belong to it. If the old body named none, or a value that the
 * contract refuses, any building is allowed.
 * @param after accepted by its contract
 */
function sameBuilding(
  before: Readable,
  after: Readable,
  registry: Registry,
): string | null {
  const from = buildingOf(before.payload);
  const to = buildingOf(after.payload);
  if (from === null || canonicalIds(to ?? "") === canonicalIds(from)) return to;
  const { eventType = "", version, payload } = after;
  const withOld = { ...(payload as object), buildingId: from };
  if (isId(from) || registry.event(eventType)?.read(version as Version, withOld).ok)
    throw new EditRefusedError(
      `The building can't be edited: it is ${from}.`,
      "/payload/buildingId",
    );
  return to;
}

function checkSize(payload: unknown): void {
  const bytes = Buffer.byteLength(JSON.stringify(payload) ?? "");
  if (bytes > MAX_PAYLOAD_BYTES)
    throw new EditRefusedError(
      `The payload has ${bytes} bytes; the limit is ${MAX_PAYLOAD_BYTES}.`,
    );
}
