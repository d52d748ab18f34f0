/** What people see once waiting events are handled, without the ids and times that each run makes anew. */
import { ADMIN, type Body, type Rest } from "../../../proof/world/product.ts";
import type { Recording } from "./recording.ts";
import { MANAGER } from "./recording.ts";

/** Sorted lines, by where they were seen. */
export type Effects = Record<string, string[]>;

/** The word in all that was written while its events could not be handled. */
export const MARK = "zeppelin";

export async function effectsOf(
  rest: Rest,
  sessions: Recording["sessions"],
): Promise<Effects> {
  const effects: Effects = {};
  const note = async (as: string, path: string, line: (item: Body) => string) => {
    const caller = rest.as({ token: sessions[as]?.token ?? "" });
    const { body } = await rest.ok(200, caller.get(path));
    effects[`${as} ${path}`] = body.items.map(line).sort();
  };
  for (const as of Object.keys(sessions)) {
    await note(as, "/notifications?limit=100", ({ type }) => type);
    await note(as, "/buildings", ({ id }) => id);
  }
  await note(MANAGER, `/search?q=${MARK}`, ({ type, id }) => `${type} ${id}`);
  await note(ADMIN.email, "/ops/dead-letters?status=open", ({ eventId }) => eventId);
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
