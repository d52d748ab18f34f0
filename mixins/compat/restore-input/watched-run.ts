/** One run of a transaction's function, and what is known about the changes of the runs before it. */
import type { Context } from "moleculer";
import { InsertedIds } from "../../mongo/inserted-ids.ts";
import type { TransactionAttempt } from "../../mongo/transaction-attempt.ts";
import { getField } from "../../util/values/part-of.ts";
import {
  type Change,
  isInPlace,
  isSameField,
  listPath,
  type Watched,
} from "./change-finder.ts";
import type { Task } from "./run-as-task.ts";

/** Changes that one comparison has found after several functions had run, so that any of them may have made them. */
type UnclaimedChanges = Map<Watched, Change[]>;

interface Input {
  switchTo(run: WatchedRun | undefined): void;
}

interface KeptId {
  readonly change: Change;
  readonly id: unknown;
  /** The function has certainly made the change. */
  readonly isOwn: boolean;
  exists(): Promise<boolean>;
}

export class WatchedRun implements Task {
  readonly attempt: TransactionAttempt;
  readonly previous: WatchedRun | undefined;
  /** The calls that it has made. Moleculer copies their `meta` into the caller's when they return. */
  readonly callees: Context[] = [];
  /** The changes that this run may have made. */
  readonly unclaimed: UnclaimedChanges[] = [];
  /** The changes that the earlier runs may have made. */
  readonly suspected: readonly UnclaimedChanges[];
  /** The suspected changes that are taken for this function's, oldest first. */
  readonly claimed: Change[];
  /** All changes that this run has or may have made, by comparison. */
  readonly possibleChanges: { changes: readonly Change[]; isOwn: boolean }[] = [];
  /** The code that runs is that of an action which the function has called. */
  isInCallee = false;
  hasEnded = false;
  /** Why the transaction must fail. */
  error: Error | undefined;
  readonly #input: Input;

  constructor(input: Input, attempt: TransactionAttempt, previous?: WatchedRun) {
    this.#input = input;
    this.attempt = attempt;
    this.previous = previous;
    this.suspected = previous ? [...previous.suspected, ...previous.unclaimed] : [];
    this.claimed = previous?.claimed ?? [];
    attempt.inserted ??= new InsertedIds();
  }

  /** False once the function has committed or aborted through the session. */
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
    const [part, key = "", deeper] = listPath(change);
    const isCopied = ({ meta }: Context): boolean => getField(meta, key) === change.after;
    return (
      part === "meta" && (this.isInCallee || (!deeper && this.callees.some(isCopied)))
    );
  }

  /**
   * The function changes a field again that an earlier run is suspected of having changed, as `amount *= 100` would. This
   * run has then begun with a wrong value, and must be repeated.
   * @returns the earlier changes of that field
   */
  claimEarlierChanges(change: Change): Change[] {
    if (!this.mayRepeat) return [];
    const found = this.#takeSuspected(change);
    this.claimed.push(...found);
    if (found.length > 0) this.attempt.mustRepeat = true;
    return found;
  }

  /**
   * Finds the fields that still hold the id of a document which an earlier run has inserted, and which does not exist. Each is
   * found once. It is `doubtful` if the caller may have chosen that id before the transaction.
   */
  async takeRolledBackIds(): Promise<{ own: Change[]; doubtful: Change[] }> {
    const [own, doubtful] = [new Set<Change>(), new Set<Change>()];
    for (let run = this.previous; run; run = run.previous)
      for (const { change, id, isOwn, exists } of run.#takeKeptIds()) {
        if (this.attempt.inserted?.find(id) || (await exists())) continue;
        (isOwn ? own : doubtful).add(change);
      }
    for (const change of own) this.#takeSuspected(change);
    return { own: [...own], doubtful: [...doubtful] };
  }

  /** The fields that still hold an id which this run has inserted. */
  *#takeKeptIds(): Generator<KeptId> {
    for (const { changes, isOwn } of this.possibleChanges.splice(0))
      for (const change of changes) {
        const id = getField(change.after, "_id") ?? change.after;
        const document = this.attempt.inserted?.find(id);
        if (document && isInPlace(change))
          yield {
            change,
            id,
            isOwn: isOwn || document.isGenerated,
            exists: document.exists,
          };
      }
  }

  #takeSuspected(change: Change): Change[] {
    const found: Change[] = [];
    for (const byObject of this.suspected)
      for (const field of [change.of.addedBy ?? change, change]) {
        const others = byObject.get(field.of) ?? [];
        const at = others.findIndex((one) => isSameField(one, field));
        if (at >= 0) found.push(...others.splice(at, 1));
      }
    return found;
  }
}
