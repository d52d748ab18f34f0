import { INBOX, type InboxEntry } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { AppError } from "../util/errors/errors.ts";
import type { Answer, DeadLetterParams } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import { contentOf } from "./body.ts";
import { type DeadLetter, type DeadLetterStatus, listKeys } from "./dead-letter.ts";
import { contractVerdict } from "./edit.ts";
import { decideReplay, isWithinRetention } from "./model.ts";
import { find } from "./read.ts";
import { resolveOne } from "./resolve.ts";
import { MAX_SHOWN_BYTES } from "./views.ts";

export type ReplayOptions = Pick<DeadLetterParams<"replay">, "newEventId" | "force">;

export async function dryRun(
  archive: Archive,
  { id, ...options }: DeadLetterParams<"dryRun">,
): Promise<Answer<"dryRun">> {
  const { db, backbone, service } = archive;
  await resolveOne(archive, id);
  const letter = await find(archive, id);
  const content = await contentOf(db, letter);
  const keys = listKeys(letter);
  const done = await ownCollection<InboxEntry>(db, INBOX).findOne({ _id: { $in: keys } });
  const refusal = refusalOf(() => decideOn(archive, letter, content, options));
  return {
    id,
    allowed: refusal === null,
    refusal,
    contract: contractVerdict(content, backbone.registry),
    inbox: {
      done: done !== null || letter.status === "resolved",
      handledAt: done?.at.toISOString() ?? null,
      withinRetention: isWithinRetention(
        letter,
        backbone.settings.retention.inboxDays,
        backbone.clock(),
      ),
    },
    queue: backbone.settings.queues.main(service),
    episode: letter.episode + 1,
    eventId: letter.replayedAs.at(-1) ?? letter.eventId,
    eventType: letter.eventType,
    body: content.subarray(0, MAX_SHOWN_BYTES).toString("utf8"),
  };
}

/** Decides with the data in the archive. @throws the errors of `decideReplay` */
export function decideOn(
  { backbone }: Archive,
  letter: DeadLetter,
  content: Buffer,
  options: ReplayOptions,
): DeadLetterStatus {
  return decideReplay(letter, {
    contract: contractVerdict(content, backbone.registry),
    inboxRetentionDays: backbone.settings.retention.inboxDays,
    force: options.force ?? false,
    newEventId: options.newEventId ?? false,
    now: backbone.clock(),
  });
}

function refusalOf(decide: () => unknown): Answer<"dryRun">["refusal"] {
  try {
    decide();
    return null;
  } catch (error) {
    if (error instanceof AppError) return { code: error.code, message: error.message };
    throw error;
  }
}
