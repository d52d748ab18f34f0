/** Pauses are stored in the relay's database, so a restore replaces today's with those of the backup. */
import { describePause, type PauseDoc } from "#backbone/operations";

/** @returns a sentence for each pause that was in force before the restore, or is in force after it */
export function describePauseChanges(
  before: readonly PauseDoc[],
  after: readonly PauseDoc[],
): string[] {
  // The `_id` of a pause in force names what is paused.
  const isAmong = (pauses: readonly PauseDoc[], { _id }: PauseDoc): boolean =>
    pauses.some((one) => one._id === _id);
  const ended = before.filter((pause) => !isAmong(after, pause));
  return [
    ...ended.map(
      (pause) =>
        `The restore has ended a pause, so its work begins with the start. Pause it again if you still need to. (${describePause(pause)})`,
    ),
    ...after.map((pause) =>
      isAmong(before, pause)
        ? `A pause stays in force. (${describePause(pause)})`
        : `The restore has brought back a pause. Resume it after the start if its reason is gone. (${describePause(pause)})`,
    ),
  ];
}
