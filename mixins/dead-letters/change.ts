/**
 * The only place that changes a dead letter. One transaction contains the decision, the new state, the audit entry and,
 * for a replay, the outbox row.
 */

import { ownCollection } from "../mongo/own-collection.ts";
import type { Tx } from "../outbox/tx.ts";
import { checkVersion } from "../util/errors/check-version.ts";
import { newId } from "../util/values/ids.ts";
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
  /** A user's id, or `operator:<account>`. */
  actorId: string;
  correlationId: string;
  /** From `If-Match`: the version that the operator has seen. */
  expectedVersion?: number | undefined;
}

/** The result of a step. */
export interface Change {
  set: Partial<DeadLetter>;
  step: DeadLetterStep;
  detail: Record<string, unknown>;
}

export type Decide = (letter: DeadLetter, tx: Tx) => Promise<Change>;

/** If two operators act at the same time, the second transaction conflicts, runs again and sees the new status. */
export async function changeLetter(
  { backbone, service }: Archive,
  { actorId, correlationId, expectedVersion }: Operator,
  id: string,
  decide: Decide,
): Promise<void> {
  await backbone.store(service, { actorId, correlationId }).inTransaction(async (tx) => {
    const letter = await ownCollection<DeadLetter>(tx, DEAD_LETTERS).findOne({
      _id: id,
      consumer: service,
    });
    if (!letter) throw new DeadLetterNotFoundError(id);
    checkVersion(letter, expectedVersion);
    const change = await decide(letter, tx);
    await writeChanges(tx, actorId, [{ letter, ...change }]);
  });
}

export type LetterChange = Change & {
  letter: Pick<DeadLetter, "_id" | "version" | "consumer" | "eventId">;
};

/** The letters must have been read in the same transaction. */
export async function writeChanges(
  tx: Pick<Tx, "collection" | "now">,
  actorId: string,
  changes: readonly LetterChange[],
): Promise<void> {
  if (changes.length === 0) return;
  await ownCollection<DeadLetter>(tx, DEAD_LETTERS).bulkWrite(
    changes.map(({ letter: { _id, version }, set }) => ({
      updateOne: {
        filter: { _id, version },
        update: { $set: { ...set, version: version + 1, updatedAt: tx.now } },
      },
    })),
  );
  await ownCollection<AuditEntry>(tx, DEAD_LETTER_AUDIT).insertMany(
    changes.map(({ letter: { _id, consumer, eventId }, step, detail }) => ({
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
