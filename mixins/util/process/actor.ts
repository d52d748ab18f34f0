/** Who calls, as the usual gateways and tokens put it into `ctx.meta`. */
import { createHash } from "node:crypto";
import type { Context } from "moleculer";
import { canonicalJson } from "../values/canonical.ts";
import { formatId } from "../values/ids.ts";
import { partOf } from "../values/part-of.ts";

/** The actor of calls without a user. */
export const SYSTEM = "system";

/** Begins the actor of a user whose id was not found. */
export const FINGERPRINT = "unidentified:";

const BESIDE_USER = ["userId", "userID", "user_id"];
const IN_USER = ["id", "_id", ...BESIDE_USER, "sub", "uid", "uuid"];

function findUserId(meta: object): string | undefined {
  const user = partOf(meta, "user");
  return [
    typeof user === "object" ? undefined : user,
    ...IN_USER.map((field) => partOf(user, field)),
    ...BESIDE_USER.map((field) => partOf(meta, field)),
  ]
    .map(formatId)
    .find((id) => id !== undefined);
}

/** Stands for a user whose id was not found. It differs between users, but also changes with a user's other fields. */
export function fingerprintUser({ meta }: Context): string | undefined {
  const user = partOf(meta, "user");
  if (!user) return undefined;
  const fields = canonicalJson(JSON.parse(JSON.stringify(user)));
  return `${FINGERPRINT}${createHash("sha256").update(fields).digest("hex").slice(0, 32)}`;
}

export const defaultActor = (ctx: Context): string =>
  findUserId(ctx.meta) ?? fingerprintUser(ctx) ?? SYSTEM;
