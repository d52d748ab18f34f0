/**
 * Restores Mongoose documents after a rollback, because a document may have been loaded before the transaction that
 * changes it. The document gets back its values and its list of modified paths. Otherwise a retry would apply `votes +=
 * 1` twice, or run a save hook on that hook's own result.
 */

import { findMongooseRun } from "../../../base/mongo/scope.ts";
import type { TransactionAttempt } from "../../../base/mongo/transaction-attempt.ts";
import { Checkpoint } from "../../../base/util/values/checkpoint.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import type { Entity, Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

/**
 * A document's state in one attempt of a transaction. `new` means that the attempt has created the document. Such a
 * document is not restored, because a retry creates it again.
 */
type DocumentState = "new" | { isChanged: boolean };

const statesByAttempt = new WeakMap<TransactionAttempt, WeakMap<object, DocumentState>>();

const getDocumentStates = (attempt: TransactionAttempt): WeakMap<object, DocumentState> =>
  statesByAttempt.getOrInsertComputed(attempt, () => new WeakMap());

export function restoreDocuments({ Document: { prototype } }: Mongoose): void {
  const runBefore = (
    method: string,
    record: (attempt: TransactionAttempt, entity: Entity) => void,
  ): void =>
    wrapMethod(prototype, method, (entity, _, original) => {
      const attempt = findMongooseRun()?.attempt;
      if (attempt) record(attempt, entity);
      return original();
    });
  runBefore("$__buildDoc", (attempt, entity) =>
    getDocumentStates(attempt).set(entity, "new"),
  );
  // The document's state is saved when a field is first read. Waiting for a change would be too late, because an array
  // or a nested object notifies its document only after it has changed. Code must read the array before it can change
  // it.
  runBefore("get", (attempt, entity) => remember(attempt, entity, false));
  for (const method of ["set", "$set", "markModified"])
    runBefore(method, (attempt, entity) => remember(attempt, entity, true));
  // A deletion is undone too. Mongoose marks a deleted document with this setter, and would then skip the delete in a
  // retry.
  wrapMethod(prototype, "$isDeleted", (entity, args, original) => {
    const attempt = findMongooseRun()?.attempt;
    if (attempt && args.length > 0) rememberSaved(attempt, entity);
    return original();
  });
}

/**
 * Remembers the state of a document that is being saved or deleted, to restore it after a rollback. This includes a new
 * document, because the application may reuse it in the retry.
 */
export function rememberSaved(attempt: TransactionAttempt, entity: Entity): void {
  const states = getDocumentStates(attempt);
  if (states.get(entity) === "new") states.delete(entity);
  remember(attempt, entity, true);
}

function remember(
  attempt: TransactionAttempt,
  document: Entity,
  isChanged: boolean,
): void {
  const states = getDocumentStates(attempt);
  if (states.get(document) === "new") return;
  const entity = findRootDocument(document);
  const state = states.get(entity);
  if (state === "new" || !entity._doc) return;
  if (state) {
    state.isChanged ||= isChanged;
    return;
  }
  const newState = { isChanged };
  states.set(entity, newState);
  const checkpoint = new Checkpoint(entity, saveMongooseValue);
  // A document that the transaction has only read is not restored, because that would undo the changes of other code.
  attempt.rollbackHooks.push(() => newState.isChanged && checkpoint.restore());
}

/**
 * Returns the top-level document of a subdocument. Mongoose's `ownerDocument()` is not used, because it caches its
 * result, which is wrong for a subdocument that gets its parent later.
 */
function findRootDocument(entity: Entity, depth = 0): Entity {
  const parent = depth < 100 && entity.$isSubdocument && entity.$parent();
  return parent ? findRootDocument(parent, depth + 1) : entity;
}

function saveMongooseValue(value: object, checkpoint: Checkpoint): unknown[] | undefined {
  if (getField(value, "isMongooseArray"))
    return saveMongooseArray(value as TrackedArray, checkpoint);
  if (!getField(value, "$isMongooseDocumentPrototype")) return undefined;
  const { _doc, $__ } = value as DocumentInternals;
  checkpoint.saveMembers(value);
  checkpoint.saveMembers($__);
  return [_doc, $__.primitiveAtomics, ...checkpoint.saveMembers($__.activePaths)];
}

interface DocumentInternals {
  readonly _doc: object;
  readonly $__: { activePaths: object; primitiveAtomics?: object };
}

interface TrackedArray {
  /** The plain array behind Mongoose's change-tracking proxy. */
  readonly __array: unknown[];
  /** Returns the operations, such as `$push` and `$pull`, that Mongoose has recorded for the next save. */
  $atomics(): Record<string, unknown>;
}

function saveMongooseArray(array: TrackedArray, checkpoint: Checkpoint): unknown[] {
  const atomics = { ...array.$atomics() };
  // `$atomics()` is called again at the restore, because a save replaces the object that it returns.
  checkpoint.onRestore(() => {
    const currentAtomics = array.$atomics();
    for (const operator of Object.keys(currentAtomics)) delete currentAtomics[operator];
    Object.assign(currentAtomics, atomics);
  });
  return [...checkpoint.saveMembers(array.__array), ...Object.values(atomics)];
}
