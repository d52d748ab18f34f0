/** Finds the id of the calling user (the actor) in `ctx.meta`, in the fields where common gateways and tokens put it. */
import { createHash } from "node:crypto";
import type { Context } from "moleculer";
import { canonicalJson } from "../values/canonical.ts";
import { getField } from "../values/get-field.ts";
import { formatId } from "../values/ids.ts";

/** The actor id of calls that have no user. */
export const SYSTEM_ACTOR = "system";

/** The prefix of the actor id for a user whose own id was not found in `ctx.meta`. */
export const FINGERPRINT_PREFIX = "unidentified:";

const META_ID_FIELDS = ["userId", "userID", "user_id"];
const USER_ID_FIELDS = ["id", "_id", ...META_ID_FIELDS, "sub", "uid", "uuid"];

export function findUserId(meta: object): string | undefined {
  const user = getField(meta, "user");
  return (
    (typeof user === "object" ? findId(user, USER_ID_FIELDS) : formatId(user)) ??
    findId(meta, META_ID_FIELDS)
  );
}

function findId(source: object | null, fields: readonly string[]): string | undefined {
  for (const field of fields) {
    const id = formatId(getField(source, field));
    if (id) return id;
  }
  return undefined;
}

/**
 * Returns a hash of `ctx.meta.user`, as a substitute for a user id that was not found. The hash differs between users,
 * but it also changes when any of the user's fields changes.
 */
export function fingerprintUser({ meta }: Context): string | undefined {
  const user = getField(meta, "user");
  if (!user) return undefined;
  const fields = canonicalJson(JSON.parse(JSON.stringify(user)));
  return `${FINGERPRINT_PREFIX}${createHash("sha256").update(fields).digest("hex").slice(0, 32)}`;
}

export const defaultActor = (ctx: Context): string =>
  findUserId(ctx.meta) ?? fingerprintUser(ctx) ?? SYSTEM_ACTOR;
