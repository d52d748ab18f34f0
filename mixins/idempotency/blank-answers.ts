/**
 * Erases the stored responses of idempotent calls that mention a deleted person, or were sent to that person. The
 * idempotency keys are kept, so that the calls don't run again.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { escapeRegExp } from "../base/util/values/escape-regexp.ts";
import { isId } from "../base/util/values/ids.ts";
import { ERASED, type ErasedDoc } from "../outbox/erased-people.ts";
import type { Tx } from "../outbox/tx.ts";
import { ERASED_RESPONSE, IDEMPOTENCY, type ResponseDoc } from "./answer.ts";

const PENDING_ERASURE = { answersWait: true } as const;

/**
 * Returns the regular expressions that find a person in the JSON of a response. An id that is no UUID must be a whole
 * word, so that `ana` does not match `joana`. A word may follow an escape such as `\n` or `%2F`. Other values include
 * their quotes, so that `an@example.com` does not match `dan@example.com`.
 */
const listSearchPatterns = ({
  _id,
  naming: identifyingValues = [],
}: ErasedDoc): string[] => [
  isId(_id)
    ? _id
    : String.raw`(?<=^|[^a-zA-Z0-9]|\\[nrt]|%[0-9A-F]{2})${escapeRegExp(_id)}(?![a-zA-Z0-9])`,
  ...identifyingValues.map((text) => escapeRegExp(JSON.stringify(text))),
];

/**
 * Erases the stored responses that contain one of `values`. Use it for data about a person that responses show without
 * the person's id. Call it in the transaction that erases the person.
 * @param values complete string values in those responses, such as an e-mail address or the id of a record
 */
export async function blankAnswersWith(
  tx: Pick<Tx, "collection" | "now" | "afterCommit" | "db">,
  personId: string,
  values: readonly string[],
): Promise<void> {
  await libraryCollection<ErasedDoc>(tx, ERASED).updateOne(
    { _id: personId },
    {
      $setOnInsert: { at: tx.now },
      $set: PENDING_ERASURE,
      $addToSet: { naming: { $each: [...values] } },
    },
    { upsert: true },
  );
  // A failure is ignored, because the service's dead-letter archiver also calls `eraseResponses` at regular intervals,
  // and so repeats the erasure.
  tx.afterCommit(() => void eraseResponses(tx.db).catch(() => {}));
}

/**
 * Erases the stored responses that mention a deleted person, for each person who has the flag `answersWait`. It runs
 * outside the transaction that deletes the person, because it scans a whole day of responses. Until it has finished,
 * `mentionsErasedPerson` keeps those responses from being returned.
 */
export async function eraseResponses(db: Db): Promise<void> {
  const erasedPeople = libraryCollection<ErasedDoc>(db, ERASED);
  for (const person of await erasedPeople.find(PENDING_ERASURE).toArray()) {
    const { _id } = person;
    const mentionFilters = listSearchPatterns(person).flatMap(($regex) => [
      { answer: { $regex } },
      { httpMeta: { $regex } },
    ]);
    await libraryCollection<ResponseDoc>(db, IDEMPOTENCY).updateMany(
      { $or: [{ actorId: _id }, ...mentionFilters] },
      {
        $set: { answer: ERASED_RESPONSE },
        $unset: { actorId: 1, sealed: 1, httpMeta: 1 },
      },
    );
    // The flag `answersWait` (responses still to be erased) is removed only if the person's list of search strings
    // (`naming`) is unchanged. If a string was added meanwhile, the flag stays, and the next call searches for that
    // string too.
    await erasedPeople.updateOne(
      { _id, naming: person.naming ?? { $exists: false } },
      { $unset: { answersWait: 1, naming: 1 } },
    );
  }
}

/** Whether the response mentions a deleted person whose stored responses have not been erased yet. */
export async function mentionsErasedPerson(db: Db, answer: string): Promise<boolean> {
  const pendingPeople = await libraryCollection<ErasedDoc>(db, ERASED)
    .find(PENDING_ERASURE)
    .toArray();
  return pendingPeople
    .flatMap(listSearchPatterns)
    .some((pattern) => new RegExp(pattern).test(answer));
}
