/**
 * Removes stored responses that name a deleted person or were given to them. The record that the command was executed
 * is kept.
 */
import type { Db } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { ERASED, type ErasedDoc } from "../outbox/erased-people.ts";
import type { Tx } from "../outbox/tx.ts";
import { type AnswerDoc, ERASED_ANSWER, IDEMPOTENCY } from "./answer.ts";

const WAITING = { answersWait: true } as const;

/** With their quotes, so that `an@example.com` does not match `dan@example.com`. */
const marksOf = ({ _id, naming = [] }: ErasedDoc): string[] => [
  _id,
  ...naming.map((text) => JSON.stringify(text)),
];

/**
 * For data about a person that are shown without the person's id. Call it in the transaction that erases them.
 * @param values whole values of such responses: an address, or the id of a record
 */
export async function blankAnswersWith(
  tx: Pick<Tx, "collection" | "now" | "afterCommit" | "db">,
  personId: string,
  values: readonly string[],
): Promise<void> {
  await ownCollection<ErasedDoc>(tx, ERASED).updateOne(
    { _id: personId },
    {
      $setOnInsert: { at: tx.now },
      $set: WAITING,
      $addToSet: { naming: { $each: [...values] } },
    },
    { upsert: true },
  );
  // If this fails, the archiver's next run repeats it.
  tx.afterCommit(() => void blankAnswers(tx.db).catch(() => {}));
}

/**
 * Runs outside the transaction that erases the person, because it reads all responses of a day. Until it has finished,
 * `namesErased` prevents such responses from being returned.
 */
export async function blankAnswers(db: Db): Promise<void> {
  const erased = ownCollection<ErasedDoc>(db, ERASED);
  for (const person of await erased.find(WAITING).toArray()) {
    const { _id } = person;
    const naming = marksOf(person).map((mark) => ({
      answer: { $regex: mark.replace(/[^\w\u0080-\uffff]/g, "\\$&") },
    }));
    await ownCollection<AnswerDoc>(db, IDEMPOTENCY).updateMany(
      { $or: [{ actorId: _id }, ...naming] },
      { $set: { answer: ERASED_ANSWER }, $unset: { actorId: 1, sealed: 1 } },
    );
    // If a value was added meanwhile, the person stays marked, so that the next pass erases the responses with that value.
    await erased.updateOne(
      { _id, naming: person.naming ?? { $exists: false } },
      { $unset: { answersWait: 1, naming: 1 } },
    );
  }
}

/** Whether the response names somebody whose responses have not been erased yet. */
export async function namesErased(db: Db, answer: string): Promise<boolean> {
  const waiting = await ownCollection<ErasedDoc>(db, ERASED).find(WAITING).toArray();
  return waiting.flatMap(marksOf).some((mark) => answer.includes(mark));
}
