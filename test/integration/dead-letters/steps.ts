/** What an operator does in these tests, over the `ops` service. */
import { DEAD_LETTERS, type DeadLetter } from "#backbone/operations";
import { openLetter } from "../../../proof/world/dead-letters.ts";
import { waitFor } from "../../../proof/world/waits.ts";
import { envelope, type Lab, type Shown } from "./lab.ts";

export const steps = async (lab: Lab, id: string) =>
  (await lab.audit(id)).map(({ step, actorId }) => `${step} by ${actorId}`);
export const show = (lab: Lab, id: string) =>
  lab.ask<Shown>("ops.showDeadLetter", { id });
export const replay = (
  lab: Lab,
  id: string,
  params: object = {},
  by?: string,
  meta?: object,
) => lab.ask<Shown>("ops.replayDeadLetter", { id, ...params }, by, meta);
export const resolved = (lab: Lab, id: string) =>
  waitFor(async () => (await show(lab, id)).status === "resolved", {
    message: `${id} to be resolved`,
  });

/** Many dead letters at once, as the archiver would have written them. @returns their ids */
export async function crowd(
  lab: Lab,
  count: number,
  code: string,
  payload: object,
): Promise<string[]> {
  const letters = Array.from({ length: count }, () =>
    openLetter("lab", code, envelope(payload)),
  );
  await lab.db.collection<DeadLetter>(DEAD_LETTERS).insertMany(letters);
  return letters.map(({ _id }) => _id);
}
