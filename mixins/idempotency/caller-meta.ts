/**
 * Tells callers apart whom `actorOf` does not recognise. The application's own fields of `ctx.meta`, such as `account`,
 * then count as part of the request, so that one caller's key never returns the response of another.
 */
import { createHash } from "node:crypto";
import { inspect } from "node:util";
import type { Context } from "moleculer";
import { canonicalJson } from "../base/util/values/canonical.ts";

/** The fields of the library, of Moleculer and its gateway, and of tracing, which differ between repeated calls. */
const FOREIGN_FIELD =
  /^(\$.*|idempotency(Key|Replayed)|(correlation|request|trace|span)_?id|traceparent|tracestate|baggage)$/i;

type Digests = Record<string, string>;

interface MetaWithChanges {
  /**
   * The fields that called actions have changed, each with the digest of its new value and of its earlier value, if it
   * had one. Moleculer merges such changes into the caller's `meta`. But a repeated call gets a stored response without
   * them, so they must not count in the caller's next request.
   */
  $changedByCallees?: Record<string, [after: string, before?: string]>;
}

/** Digests the value as a remote action would get it. A value that JSON rejects, such as a bigint, is inspected instead. */
function computeDigest(value: unknown): string {
  const hash = createHash("sha256");
  try {
    hash.update(canonicalJson(JSON.parse(JSON.stringify(value))));
  } catch {
    hash.update(inspect(value, { depth: 4, sorted: true }));
  }
  return hash.digest("base64url");
}

const computeDigests = (meta: object): Digests =>
  Object.fromEntries(
    Object.entries(meta)
      // `user` is left out, because it has a fingerprint of its own.
      .filter(
        ([field, value]) =>
          value !== undefined && field !== "user" && !FOREIGN_FIELD.test(field),
      )
      .map(([field, value]) => [field, computeDigest(value)]),
  );

/** Returns a digest of each of the application's fields, as the field was before any called action changed it. */
export function readCallerFields(meta: MetaWithChanges): Digests {
  return Object.fromEntries(
    Object.entries(computeDigests(meta)).flatMap(([field, digest]) => {
      const [after, before] = meta.$changedByCallees?.[field] ?? [];
      if (after !== digest) return [[field, digest]];
      return before ? [[field, before]] : [];
    }),
  );
}

/** Runs an action, and records in its `meta` which of the application's fields it has changed. */
export async function recordMetaChanges<R>(
  ctx: Context,
  run: () => Promise<R>,
): Promise<R> {
  const callerFields = readCallerFields(ctx.meta);
  try {
    return await run();
  } finally {
    const changes = Object.entries(computeDigests(ctx.meta))
      .filter(([field, digest]) => digest !== callerFields[field])
      .map(([field, digest]) => [field, [digest, callerFields[field]].filter(Boolean)]);
    if (changes.length > 0)
      (ctx.meta as MetaWithChanges).$changedByCallees = Object.fromEntries(changes);
  }
}
