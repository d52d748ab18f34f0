import { libraryCollection } from "../base/mongo/library-collection.ts";
import { AppError } from "../base/util/errors/errors.ts";
import { INBOX, type InboxEntry } from "../idempotency/inbox.ts";
import type { DeadLetterParams, DeadLetterResult } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import { loadContent } from "./body.ts";
import { hideConfidential } from "./confidential.ts";
import { type DeadLetter, type DeadLetterStatus, listInboxKeys } from "./dead-letter.ts";
import { validateContent } from "./edit.ts";
import { decideReplay, isWithinRetention } from "./model.ts";
import { loadDeadLetter } from "./read.ts";
import { resolveById } from "./resolve.ts";
import { MAX_RETURNED_BODY_BYTES } from "./views.ts";

export type ReplayOptions = Pick<DeadLetterParams<"replay">, "newEventId" | "force">;

/** Reports whether a dead letter could be replayed, and what would be sent. It sends nothing. */
export async function dryRun(
  archive: Archive,
  { id, ...options }: DeadLetterParams<"dryRun">,
): Promise<DeadLetterResult<"dryRun">> {
  const { db, backbone, service } = archive;
  await resolveById(archive, id);
  const deadLetter = await loadDeadLetter(archive, id);
  const content = await loadContent(db, deadLetter);
  const keys = listInboxKeys(deadLetter);
  const inboxEntry = await libraryCollection<InboxEntry>(db, INBOX).findOne({
    _id: { $in: keys },
  });
  const refusal = catchRefusal(() => checkReplay(archive, deadLetter, content, options));
  return {
    id,
    allowed: refusal === null,
    refusal,
    contract: validateContent(content, backbone.registry),
    inbox: {
      done: inboxEntry !== null || deadLetter.status === "resolved",
      handledAt: inboxEntry?.at.toISOString() ?? null,
      withinRetention: isWithinRetention(
        deadLetter,
        backbone.settings.retention.inboxDays,
        backbone.clock(),
      ),
    },
    queue: backbone.settings.queues.main(service),
    episode: deadLetter.episode + 1,
    eventId: deadLetter.replayedAs.at(-1) ?? deadLetter.eventId,
    eventType: deadLetter.eventType,
    body: hideConfidential(content, deadLetter.eventType, backbone.registry)
      .subarray(0, MAX_RETURNED_BODY_BYTES)
      .toString("utf8"),
  };
}

/**
 * Checks that the dead letter may be replayed now, and returns its new status.
 * @throws the errors of `decideReplay` if the replay is not allowed
 */
export function checkReplay(
  { backbone }: Archive,
  deadLetter: DeadLetter,
  content: Buffer,
  options: ReplayOptions,
): DeadLetterStatus {
  return decideReplay(deadLetter, {
    contract: validateContent(content, backbone.registry),
    inboxRetentionDays: backbone.settings.retention.inboxDays,
    force: options.force ?? false,
    newEventId: options.newEventId ?? false,
    now: backbone.clock(),
  });
}

function catchRefusal(decide: () => unknown): DeadLetterResult<"dryRun">["refusal"] {
  try {
    decide();
    return null;
  } catch (error) {
    if (error instanceof AppError) return { code: error.code, message: error.message };
    throw error;
  }
}
