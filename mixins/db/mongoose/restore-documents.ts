/**
 * A document may be older than the transaction that changes it. After a rollback it gets back its values and its list of
 * changes, so that the next run neither adds twice nor runs a hook on that hook's own result.
 */

import { findAmbient } from "../../mongo/scope.ts";
import type { TransactionAttempt } from "../../mongo/transaction-attempt.ts";
import { Checkpoint } from "../../util/values/checkpoint.ts";
import { getField } from "../../util/values/part-of.ts";
import type { Entity, Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

/** `new`: made during the attempt, so the next one makes its own. */
type Known = "new" | { isChanged: boolean };

const knownByAttempt = new WeakMap<TransactionAttempt, WeakMap<object, Known>>();

function getKnown(attempt: TransactionAttempt): WeakMap<object, Known> {
  const known = knownByAttempt.get(attempt) ?? new WeakMap<object, Known>();
  knownByAttempt.set(attempt, known);
  return known;
}

export function restoreDocuments({ Document: { prototype } }: Mongoose): void {
  const before = (
    method: string,
    note: (attempt: TransactionAttempt, entity: Entity) => void,
  ): void =>
    wrapMethod(prototype, method, (entity, _, original) => {
      const attempt = findAmbient()?.attempt;
      if (attempt) note(attempt, entity);
      return original();
    });
  before("$__buildDoc", (attempt, entity) => getKnown(attempt).set(entity, "new"));
  // An array or a nested object is read before it is changed, and tells its document only afterwards.
  before("get", (attempt, entity) => remember(attempt, entity, false));
  for (const method of ["set", "$set", "markModified"])
    before(method, (attempt, entity) => remember(attempt, entity, true));
  // Mongoose marks a deleted document with this setter, and would send nothing for it in the next run.
  wrapMethod(prototype, "$isDeleted", (entity, args, original) => {
    const attempt = findAmbient()?.attempt;
    if (attempt && args.length > 0) rememberSaved(attempt, entity);
    return original();
  });
}

/** Also for a new document, which the program may keep for the next run. */
export function rememberSaved(attempt: TransactionAttempt, entity: Entity): void {
  const known = getKnown(attempt);
  if (known.get(entity) === "new") known.delete(entity);
  remember(attempt, entity, true);
}

function remember(attempt: TransactionAttempt, part: Entity, isChanged: boolean): void {
  const known = getKnown(attempt);
  if (known.get(part) === "new") return;
  const entity = findOwner(part);
  const state = known.get(entity);
  if (state === "new" || !entity._doc) return;
  if (state) {
    state.isChanged ||= isChanged;
    return;
  }
  const noted = { isChanged };
  known.set(entity, noted);
  const checkpoint = new Checkpoint(entity, openValue);
  // What other code has changed in a document that the function has only read must stay.
  attempt.rollbackHooks.push(() => noted.isChanged && checkpoint.restore());
}

/** `ownerDocument()` would remember its answer, also for a subdocument that gets its parent later. */
function findOwner(entity: Entity, depth = 0): Entity {
  const parent = depth < 100 && entity.$isSubdocument && entity.$parent();
  return parent ? findOwner(parent, depth + 1) : entity;
}

function openValue(value: object, checkpoint: Checkpoint): unknown[] | undefined {
  if (getField(value, "isMongooseArray"))
    return openArray(value as TrackedArray, checkpoint);
  if (!getField(value, "$isMongooseDocumentPrototype")) return undefined;
  const { _doc, $__ } = value as Insides;
  checkpoint.saveMembers(value);
  checkpoint.saveMembers($__);
  return [_doc, $__.primitiveAtomics, ...checkpoint.saveMembers($__.activePaths)];
}

interface Insides {
  readonly _doc: object;
  readonly $__: { activePaths: object; primitiveAtomics?: object };
}

interface TrackedArray {
  /** The items, without the proxy that notes changes. */
  readonly __array: unknown[];
  /** The `$push`, `$pull` and so on that it has noted for the next save. */
  $atomics(): Record<string, unknown>;
}

function openArray(array: TrackedArray, checkpoint: Checkpoint): unknown[] {
  const atomics = { ...array.$atomics() };
  // A save replaces the object.
  checkpoint.onRestore(() => {
    const noted = array.$atomics();
    for (const operator of Object.keys(noted)) delete noted[operator];
    Object.assign(noted, atomics);
  });
  return [...checkpoint.saveMembers(array.__array), ...Object.values(atomics)];
}
