/** How a replay, a discard and a restore change a letter. Used for single letters and bulk operations. */
import type { Archive } from "./archive-batch.ts";
import { contentOf } from "./body.ts";
import type { Change, StepTx } from "./change.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { decideOn } from "./dry-run.ts";
import { next } from "./model.ts";
import { type ReplayOptions, replayOf } from "./replay.ts";

/** @throws DeadLetterStateError, NotReplayableError, InboxExpiredError */
export async function replayed(
  archive: Archive,
  letter: DeadLetter,
  tx: Pick<StepTx, "enqueue">,
  options: ReplayOptions,
): Promise<Change> {
  const content = await contentOf(archive.db, letter);
  const status = decideOn(archive, letter, content, options);
  const { row, set } = replayOf(
    letter,
    content,
    options.newEventId ?? false,
    archive.backbone.settings.queues,
  );
  tx.enqueue(row);
  const detail = {
    outboxId: row._id,
    eventId: row.eventId,
    queue: row.target?.queue,
    episode: set.episode,
    ...(options.force && { forced: true }),
  };
  return { set: { ...set, status }, step: "replayed", detail };
}

/** @throws DeadLetterStateError */
export const discarded = (letter: DeadLetter, reason: string): Change => ({
  set: { status: next(letter.status, "discard"), reason },
  step: "discarded",
  detail: { reason },
});

/** @throws DeadLetterStateError */
export const restored = (letter: DeadLetter): Change => ({
  set: { status: next(letter.status, "restore"), reason: null },
  step: "restored",
  detail: { discardedBecause: letter.reason },
});
