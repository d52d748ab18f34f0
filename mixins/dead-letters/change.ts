/**
 * Writes the changes that operators make to dead letters. One transaction reads the dead letter, and stores its new
 * state, the audit entry and, for a replay, the outbox row.
 */

import { libraryCollection } from "../base/mongo/library-collection.ts";
import { checkVersion } from "../base/util/errors/check-version.ts";
import { newId } from "../base/util/values/ids.ts";
import type { Tx } from "../outbox/tx.ts";
import type { Archive } from "./archive-batch.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
  type DeadLetterStep,
} from "./dead-letter.ts";
import { DeadLetterNotFoundError } from "./errors.ts";

export interface Operator {
  /** The id of a user, or `operator:<account>` for somebody who uses the REPL. */
  actorId: string;
  correlationId: string;
  /** The version of the dead letter that the operator has seen, from the header `If-Match`. */
  expectedVersion?: number | undefined;
}

/**
 * A change to a dead letter. `set` has the fields to update. `step` (such as "replayed") and `detail` describe the
 * change in the audit log.
 */
export interface Change {
  set: Partial<DeadLetter>;
  step: DeadLetterStep;
  detail: Record<string, unknown>;
}

export type DecideChange = (deadLetter: DeadLetter, tx: Tx) => Promise<Change>;

/**
 * Loads a dead letter, lets `decide` compute a change, and stores that change in the same transaction. If two operators
 * act at the same time, the second transaction conflicts, runs again, and then sees the new status.
 */
export async function changeDeadLetter(
  { backbone, service }: Archive,
  { actorId, correlationId, expectedVersion }: Operator,
  id: string,
  decide: DecideChange,
): Promise<void> {
  await backbone.store(service, { actorId, correlationId }).inTransaction(async (tx) => {
    const deadLetter = await libraryCollection<DeadLetter>(tx, DEAD_LETTERS).findOne({
      _id: id,
      consumer: service,
    });
    if (!deadLetter) throw new DeadLetterNotFoundError(id);
    checkVersion(deadLetter, expectedVersion);
    const change = await decide(deadLetter, tx);
    await writeChanges(tx, actorId, [{ deadLetter, ...change }]);
  });
}

export type DeadLetterChange = Change & {
  deadLetter: Pick<DeadLetter, "_id" | "version" | "consumer" | "eventId">;
};

/**
 * Stores the changes, each with an audit entry. The caller must have read the dead letters in the same transaction,
 * because an update whose `version` is outdated would be skipped silently.
 */
export async function writeChanges(
  tx: Pick<Tx, "collection" | "now">,
  actorId: string,
  changes: readonly DeadLetterChange[],
): Promise<void> {
  if (changes.length === 0) return;
  await libraryCollection<DeadLetter>(tx, DEAD_LETTERS).bulkWrite(
    changes.map(({ deadLetter: { _id, version }, set }) => ({
      updateOne: {
        filter: { _id, version },
        update: { $set: { ...set, version: version + 1, updatedAt: tx.now } },
      },
    })),
  );
  await libraryCollection<AuditEntry>(tx, DEAD_LETTER_AUDIT).insertMany(
    changes.map(({ deadLetter: { _id, consumer, eventId }, step, detail }) => ({
      _id: newId(),
      deadLetterId: _id,
      consumer,
      eventId,
      step,
      at: tx.now,
      actorId,
      detail,
    })),
  );
}
