/** Helpers for the operator's steps in the dead-letter tests, most of which call the `ops` service. */
import { DEAD_LETTERS, type DeadLetter } from "#backbone/operations";
import { buildOpenDeadLetter } from "#harness/dead-letters";
import { waitFor } from "#harness/waits";
import { type DeadLetterDetails, envelope, type Lab } from "./lab.ts";

export const listAuditSteps = async (lab: Lab, id: string) =>
  (await lab.audit(id)).map(({ step, actorId }) => `${step} by ${actorId}`);
export const show = (lab: Lab, id: string) =>
  lab.ask<DeadLetterDetails>("ops.showDeadLetter", { id });
export const replay = (
  lab: Lab,
  id: string,
  params: object = {},
  by?: string,
  meta?: object,
) => lab.ask<DeadLetterDetails>("ops.replayDeadLetter", { id, ...params }, by, meta);
export const waitUntilResolved = (lab: Lab, id: string) =>
  waitFor(async () => (await show(lab, id)).status === "resolved", {
    message: `${id} to be resolved`,
  });

/**
 * Inserts many open dead letters directly, as the archiver would have stored them.
 * @returns their ids
 */
export async function insertDeadLetters(
  lab: Lab,
  count: number,
  code: string,
  payload: object,
): Promise<string[]> {
  const letters = Array.from({ length: count }, () =>
    buildOpenDeadLetter("lab", code, envelope(payload)),
  );
  await lab.db.collection<DeadLetter>(DEAD_LETTERS).insertMany(letters);
  return letters.map(({ _id }) => _id);
}
