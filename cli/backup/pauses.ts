/**
 * Tells the operator how a restore has changed which services and jobs are paused. Operators' pauses are stored in the
 * database of the `relay` service, so a restore replaces the current pauses with those in the backup.
 */
import { describePause, type PauseDoc } from "#backbone/operations";

/** Returns one sentence for each pause that was active before the restore or is active after it. */
export function describePauseChanges(
  pausesBefore: readonly PauseDoc[],
  pausesAfter: readonly PauseDoc[],
): string[] {
  // Comparing `_id` is enough, because the `_id` of an active pause names the service or job type that is paused.
  const includesPause = (pauses: readonly PauseDoc[], { _id }: PauseDoc): boolean =>
    pauses.some((pause) => pause._id === _id);
  const endedPauses = pausesBefore.filter((pause) => !includesPause(pausesAfter, pause));
  return [
    ...endedPauses.map(
      (pause) =>
        `The restore has ended a pause, so its work begins with the start. Pause it again if you still need to. (${describePause(pause)})`,
    ),
    ...pausesAfter.map((pause) =>
      includesPause(pausesBefore, pause)
        ? `A pause stays in force. (${describePause(pause)})`
        : `The restore has brought back a pause. Resume it after the start if its reason is gone. (${describePause(pause)})`,
    ),
  ];
}
