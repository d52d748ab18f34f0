/**
 * Represents one run of a transaction's callback. It records which changes to the call's input this run and the earlier
 * runs may have made.
 */
import type { Context } from "moleculer";
import { InsertedIds } from "../../mongo/inserted-ids.ts";
import type { TransactionAttempt } from "../../mongo/transaction-attempt.ts";
import { getField } from "../../util/values/get-field.ts";
import {
  type Change,
  hasNewValue,
  isSameField,
  listPath,
  type WatchedObject,
} from "./change-finder.ts";
import type { Task } from "./run-as-task.ts";

/**
 * Changes to the call's input whose author is unknown, because several transactions were active before the input was
 * compared. They are grouped by the changed object.
 */
type UnattributedChanges = Map<WatchedObject, Change[]>;

interface Input {
  switchTo(run: WatchedRun | undefined): void;
}

/** The id of an inserted document that is still stored in a field of the call's input. */
interface RetainedId {
  readonly change: Change;
  readonly id: unknown;
  /** Whether it is certain that the transaction's callback has made the change. */
  readonly isCertain: boolean;
  exists(): Promise<boolean>;
}

export class WatchedRun implements Task {
  readonly attempt: TransactionAttempt;
  readonly previous: WatchedRun | undefined;
  /**
   * The contexts of the actions that the transaction's callback has called in this execution. When such a call returns,
   * Moleculer copies its `meta` into the caller's `meta`.
   */
  readonly callees: Context[] = [];
  /** Input changes of unknown origin that this execution of the callback may have made. */
  readonly unattributedChanges: UnattributedChanges[] = [];
  /** Input changes of unknown origin that the callback may have made in earlier attempts of the transaction. */
  readonly suspectedChanges: readonly UnattributedChanges[];
  /**
   * Input changes whose origin was unknown at first. They are now attributed to the transaction's callback, because its
   * retry has changed the same fields. Oldest first.
   */
  readonly attributedChanges: Change[];
  /**
   * All input changes that this execution of the callback has made or may have made. There is one entry for each
   * comparison of the input that has found changes.
   */
  readonly possibleChanges: { changes: readonly Change[]; isCertain: boolean }[] = [];
  /** Whether the code that is executing belongs to an action that the transaction's callback has called. */
  isInCallee = false;
  hasEnded = false;
  /** If this is set, the transaction must fail with this error. */
  error: Error | undefined;
  readonly #input: Input;

  constructor(input: Input, attempt: TransactionAttempt, previous?: WatchedRun) {
    this.#input = input;
    this.attempt = attempt;
    this.previous = previous;
    this.suspectedChanges = previous
      ? [...previous.suspectedChanges, ...previous.unattributedChanges]
      : [];
    this.attributedChanges = previous?.attributedChanges ?? [];
    attempt.inserted ??= new InsertedIds();
  }

  /**
   * Whether the transaction's callback can still be retried. It is false once the callback has committed or aborted
   * through `tx.session`.
   */
  get mayRepeat(): boolean {
    return this.attempt.state !== "committing" && this.attempt.session.inTransaction();
  }

  resume(): void {
    this.#input.switchTo(this);
    this.isInCallee = false;
  }

  suspend(): void {
    this.#input.switchTo(undefined);
  }

  isFromCallee(change: Change): boolean {
    const [inputField, key = "", nestedKey] = listPath(change);
    const isCopied = ({ meta }: Context): boolean => getField(meta, key) === change.after;
    return (
      inputField === "meta" &&
      (this.isInCallee || (!nestedKey && this.callees.some(isCopied)))
    );
  }

  /**
   * Checks whether an earlier attempt of the transaction may have changed the same input field as `change`. If so, the
   * current attempt has started with a wrong value, and is marked to be retried. For example, `amount *= 100` would
   * otherwise be applied twice.
   * @returns the earlier changes of that field
   */
  attributeEarlierChanges(change: Change): Change[] {
    if (!this.mayRepeat) return [];
    const earlierChanges = this.#takeSuspectedChanges(change);
    this.attributedChanges.push(...earlierChanges);
    if (earlierChanges.length > 0) this.attempt.mustRepeat = true;
    return earlierChanges;
  }

  /**
   * Finds the input fields that hold the id of a rolled-back document, which an earlier attempt of the transaction had
   * inserted. Each field is returned only once. A field is in `doubtfulChanges` if the caller may have chosen the id
   * before the transaction.
   */
  async takeRolledBackIds(): Promise<{
    certainChanges: Change[];
    doubtfulChanges: Change[];
  }> {
    const [certainChanges, doubtfulChanges] = [new Set<Change>(), new Set<Change>()];
    for (let run = this.previous; run; run = run.previous)
      for (const { change, id, isCertain, exists } of run.#takeRetainedIds()) {
        if (this.attempt.inserted?.find(id) || (await exists())) continue;
        (isCertain ? certainChanges : doubtfulChanges).add(change);
      }
    for (const change of certainChanges) this.#takeSuspectedChanges(change);
    return { certainChanges: [...certainChanges], doubtfulChanges: [...doubtfulChanges] };
  }

  /**
   * Yields the input fields that still hold the id of a document that was inserted in this attempt of the transaction.
   */
  *#takeRetainedIds(): Generator<RetainedId> {
    for (const { changes, isCertain } of this.possibleChanges.splice(0))
      for (const change of changes) {
        const id = getField(change.after, "_id") ?? change.after;
        const document = this.attempt.inserted?.find(id);
        if (document && hasNewValue(change))
          yield {
            change,
            id,
            isCertain: isCertain || document.isGenerated,
            exists: document.exists,
          };
      }
  }

  #takeSuspectedChanges(change: Change): Change[] {
    const earlierChanges: Change[] = [];
    for (const changesByObject of this.suspectedChanges)
      for (const field of [change.owner.addedBy ?? change, change]) {
        const candidates = changesByObject.get(field.owner) ?? [];
        const index = candidates.findIndex((candidate) => isSameField(candidate, field));
        if (index >= 0) earlierChanges.push(...candidates.splice(index, 1));
      }
    return earlierChanges;
  }
}
