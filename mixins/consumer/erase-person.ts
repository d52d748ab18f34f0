/**
 * Erases a person's data from the backbone's collections: outbox, dead letters, failed jobs, stored responses. Runs in the
 * transaction of the domain's own handler, which erases the domain's collections.
 */

import type { Filter } from "mongodb";
import { blankedBody, personalTypes } from "../contracts/personal.ts";
import type { Registry } from "../contracts/registry.ts";
import {
  DEAD_LETTER_CHUNKS,
  DEAD_LETTERS,
  type DeadLetter,
  type DeadLetterChunk,
} from "../dead-letters/dead-letter.ts";
import { blankAnswers } from "../idempotency/blank-answers.ts";
import { eraseFailedJobs } from "../jobs/failed-jobs.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { DELAYED, type DelayedRow } from "../outbox/delayed-events.ts";
import { rememberErased } from "../outbox/erased-people.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";
import type { Tx } from "../outbox/tx.ts";

export async function erasePerson(
  tx: Tx,
  registry: Registry,
  personId: string,
): Promise<void> {
  await rememberErased(tx, personId);
  await eraseRows(tx, registry, personId);
  await eraseDeadLetters(tx, registry, personId);
  eraseFailedJobs(tx, personId);
  // If this fails, the archiver's next run repeats it.
  tx.afterCommit(() => void blankAnswers(tx.db).catch(() => {}));
}

/** Includes unpublished events; their payload still matches the contract. */
async function eraseRows(tx: Tx, registry: Registry, personId: string): Promise<void> {
  const outbox = ownCollection<OutboxRow>(tx, OUTBOX);
  for (const { _id, body } of await outbox.find({ person: personId }).toArray())
    await outbox.updateOne({ _id }, { $set: { body: blankedBody(body, registry) } });
  const delayed = ownCollection<DelayedRow>(tx, DELAYED);
  for (const { _id, row } of await delayed.find({ "row.person": personId }).toArray())
    await delayed.updateOne(
      { _id },
      { $set: { "row.body": blankedBody(row.body, registry) } },
    );
}

async function eraseDeadLetters(
  tx: Tx,
  registry: Registry,
  personId: string,
): Promise<void> {
  const letters = ownCollection<DeadLetter>(tx, DEAD_LETTERS);
  const types: Filter<DeadLetter> = { eventType: { $in: personalTypes(registry) } };
  const named: Filter<DeadLetter> = {
    $or: [{ body: { $regex: personId } }, { bodyEncoding: { $ne: "utf8" } }],
  };
  for (const { _id, body, bodyEncoding } of await letters
    .find({ $and: [types, named] })
    .toArray()) {
    const rest = bodyEncoding === "utf8" ? blankedBody(body, registry) : "";
    const bytes = Buffer.byteLength(rest);
    await letters.updateOne(
      { _id },
      // The hashes in `earlierBodies` go too, because they would let somebody confirm a guess of what was erased.
      { $set: { body: rest, bodyEncoding: "utf8", bytes, earlierBodies: [] } },
    );
    await ownCollection<DeadLetterChunk>(tx, DEAD_LETTER_CHUNKS).deleteMany({
      deadLetterId: _id,
    });
  }
}
