/**
 * Reads what users see after a recording's waiting events are handled, without the ids and times that differ in each
 * run.
 */
import { ADMIN, type Body, type Rest } from "#harness/product";
import type { Recording } from "./recording.ts";
import { MANAGER } from "./recording.ts";

/** Sorted summary lines, keyed by the user and the path that returned them. */
export type Effects = Record<string, string[]>;

/**
 * A marker word in all content that was written while its events could not be handled, so that a search can find that
 * content.
 */
export const MARK = "zeppelin";

export async function readEffects(
  rest: Rest,
  sessions: Recording["sessions"],
): Promise<Effects> {
  const effects: Effects = {};
  const recordList = async (as: string, path: string, line: (item: Body) => string) => {
    const caller = rest.as({ token: sessions[as]?.token ?? "" });
    const { body } = await rest.ok(200, caller.get(path));
    effects[`${as} ${path}`] = body.items.map(line).sort();
  };
  for (const as of Object.keys(sessions)) {
    await recordList(as, "/notifications?limit=100", ({ type }) => type);
    await recordList(as, "/buildings", ({ id }) => id);
  }
  await recordList(MANAGER, `/search?q=${MARK}`, ({ type, id }) => `${type} ${id}`);
  await recordList(
    ADMIN.email,
    "/ops/dead-letters?status=open",
    ({ eventId }) => eventId,
  );
  return effects;
}

/** Replays the open dead letters. */
export async function replayAll(admin: Rest): Promise<void> {
  const { body } = await admin.ok(200, admin.get("/ops/dead-letters?status=open"));
  for (const { id } of body.items) {
    const { status, body } = await admin.post(`/ops/dead-letters/${id}/replay`);
    if (status >= 300) throw new Error(`Replay: ${status} ${JSON.stringify(body)}`);
  }
}
