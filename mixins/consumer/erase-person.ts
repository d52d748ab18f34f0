/**
 * Erases a person's data from the library's collections: the outbox, dead letters, failed jobs and stored responses. It
 * runs in the same transaction as the service's own handler, which erases the service's collections.
 */

import type { Filter } from "mongodb";
import { HEADER } from "../base/amqp/names.ts";
import {
  blankBody,
  findStoredPersonIds,
  listPersonalEventTypes,
} from "../base/contracts/personal.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { escapeRegExp } from "../base/util/values/escape-regexp.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  buildAttemptsErasure,
  DEAD_LETTER_CHUNKS,
  DEAD_LETTERS,
  type DeadLetter,
  type DeadLetterChunk,
} from "../dead-letters/dead-letter.ts";
import { parseEnvelopeFields } from "../dead-letters/incoming.ts";
import { eraseResponses } from "../idempotency/blank-answers.ts";
import { eraseFailedJobs } from "../jobs/failed-jobs.ts";
import { DELAYED_EVENTS, type DelayedRow } from "../outbox/delayed-events.ts";
import { rememberErased } from "../outbox/erased-people.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";
import type { Tx } from "../outbox/tx.ts";

export async function erasePerson(
  tx: Tx,
  registry: Registry,
  personId: string,
): Promise<void> {
  await rememberErased(tx, personId);
  await eraseOutboxRows(tx, registry, personId);
  await eraseDeadLetters(tx, registry, personId);
  // An event that has succeeded at a later attempt has no dead letter, but its errors are stored too.
  libraryCollection<AttemptsEntry>(tx, ATTEMPTS).later.updateMany(
    { people: personId },
    { $set: { "failures.$[].message": "" } },
  );
  eraseFailedJobs(tx, personId);
  // Erase the stored responses of idempotent requests after the commit. An error is ignored, because a periodic cleanup
  // repeats this.
  tx.afterCommit(() => void eraseResponses(tx.db).catch(() => {}));
}

/**
 * Replaces the person's data in published, unpublished and delayed events. The replacement values match the schema, so
 * the events can still be published.
 */
async function eraseOutboxRows(
  tx: Tx,
  registry: Registry,
  personId: string,
): Promise<void> {
  const outbox = libraryCollection<OutboxRow>(tx, OUTBOX);
  const aboutPerson = { $or: [{ person: personId }, { otherPeople: personId }] };
  for (const { _id, body } of await outbox.find(aboutPerson).toArray())
    await outbox.updateOne({ _id }, { $set: { body: blankBody(body, registry) } });
  const delayedEvents = libraryCollection<DelayedRow>(tx, DELAYED_EVENTS);
  for (const { _id, row } of await delayedEvents
    .find({ $or: [{ "row.person": personId }, { "row.otherPeople": personId }] })
    .toArray())
    await delayedEvents.updateOne(
      { _id },
      { $set: { "row.body": blankBody(row.body, registry) } },
    );
}

async function eraseDeadLetters(
  tx: Tx,
  registry: Registry,
  personId: string,
): Promise<void> {
  const deadLetters = libraryCollection<DeadLetter>(tx, DEAD_LETTERS);
  const hasPersonalType: Filter<DeadLetter> = {
    eventType: { $in: listPersonalEventTypes(registry) },
  };
  const mayMentionPerson: Filter<DeadLetter> = {
    $or: [
      { body: { $regex: escapeRegExp(personId) } },
      { bodyEncoding: { $ne: "utf8" } },
    ],
  };
  for (const deadLetter of await deadLetters
    .find({ $and: [hasPersonalType, mayMentionPerson] })
    .toArray()) {
    const { _id, eventType, body, bodyEncoding } = deadLetter;
    const { version, payload } = parseEnvelopeFields(Buffer.from(body));
    const stored = { version, payload: Object(payload) };
    const personIds = findStoredPersonIds(registry.event(eventType), stored);
    // The search for the id `ana` also finds the events of `joana`, which must stay whole.
    if (personIds.length > 0 && !personIds.includes(personId)) continue;
    const erasedBody = bodyEncoding === "utf8" ? blankBody(body, registry) : "";
    const bytes = Buffer.byteLength(erasedBody);
    await deadLetters.updateOne(
      { _id },
      // `earlierBodies`, the hashes of the body's earlier versions, is cleared too, because a hash would let somebody
      // verify a guess of the erased data.
      {
        $set: {
          body: erasedBody,
          bodyEncoding: "utf8",
          bytes,
          earlierBodies: [],
          message: "",
        },
        $unset: { [`properties.headers.${HEADER.errorMessage}`]: 1 },
      },
    );
    await libraryCollection<AttemptsEntry>(tx, ATTEMPTS).updateMany(
      ...buildAttemptsErasure(deadLetter),
    );
    await libraryCollection<DeadLetterChunk>(tx, DEAD_LETTER_CHUNKS).deleteMany({
      deadLetterId: _id,
    });
  }
}
