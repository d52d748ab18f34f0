/**
 * Gives the documents of a transaction's inserts their `_id`, as the driver would, and removes it again if the
 * transaction is rolled back. A second run of the transaction's callback then finds the documents as the first did.
 */
import type { Document } from "mongodb";
import { getField } from "../util/values/get-field.ts";
import type { TransactionAttempt } from "./transaction-attempt.ts";

interface GeneratedId {
  readonly id: unknown;
  /** The collections into which `later` has inserted the document with this id. */
  readonly namespaces: string[];
}

const generatedIds = new WeakMap<object, GeneratedId>();

function findGeneratedId(document: Document): GeneratedId | undefined {
  const entry = generatedIds.get(document);
  return entry?.id === document._id ? entry : undefined;
}

export const hasGeneratedId = (document: object): boolean =>
  findGeneratedId(document) !== undefined;

/** Sets a new `_id`, unless the document is frozen. */
function replaceId(attempt: TransactionAttempt, document: Document, id: unknown): void {
  const [previousId, hadField] = [document._id, "_id" in document];
  const previousEntry = generatedIds.get(document);
  if (!Reflect.set(document, "_id", id)) return;
  generatedIds.set(document, { id, namespaces: [] });
  attempt.rollbackHooks.push(() => {
    if (document._id !== id) return;
    if (previousEntry) generatedIds.set(document, previousEntry);
    if (hadField) document._id = previousId;
    else delete document._id;
  });
}

/**
 * Gives an `_id` to each document that has none.
 * @param argument the first argument of `insertOne`, `insertMany` or `bulkWrite`
 */
export function generateIds(
  attempt: TransactionAttempt,
  method: string,
  argument: unknown,
  createId = (): unknown => attempt.client.options.pkFactory.createPk(),
): void {
  for (const item of [argument].flat()) {
    const document =
      method === "bulkWrite" ? getField(getField(item, "insertOne"), "document") : item;
    if (typeof document === "object" && document && getField(document, "_id") == null)
      replaceId(attempt, document, createId());
  }
}

/**
 * Gives an `_id` to the document of a `later` insert, unless it has one. An object that a loop reuses gets a new id for
 * each insert into the same collection.
 */
export function generateLaterId(
  attempt: TransactionAttempt,
  document: Document,
  namespace: string,
): void {
  if (document._id == null || findGeneratedId(document)?.namespaces.includes(namespace))
    replaceId(attempt, document, attempt.client.options.pkFactory.createPk());
  const entry = findGeneratedId(document);
  if (!entry) return;
  entry.namespaces.push(namespace);
  attempt.rollbackHooks.push(() => entry.namespaces.pop());
}
