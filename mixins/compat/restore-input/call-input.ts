/**
 * Tracks the changes to a call's input (`ctx.params`, `ctx.meta` and `ctx.locals`), so that the changes of a
 * transaction's function can be undone before a retry.
 *
 * To find out who has made a change, the input is compared with its previous state whenever the function's code starts
 * or stops running. For an import, that cost would grow with the square of the number of rows. So once a budget is used
 * up, a large input is compared only before a retry, and when a transaction begins while no other is open.
 */
import type { Context } from "moleculer";
import { isCopyable } from "../../mongo/deep-copy.ts";
import type { TransactionAttempt } from "../../mongo/transaction-attempt.ts";
import { InputChangedError } from "../../outbox/errors.ts";
import { SetupError } from "../../util/errors/setup-error.ts";
import { warnOnce } from "../../util/process/warnings.ts";
import {
  type Change,
  ChangeFinder,
  invert,
  isAddition,
  isSameField,
  listPath,
  type WatchedObject,
  wasRepeated,
} from "./change-finder.ts";
import type { WatchedRun } from "./watched-run.ts";

/**
 * How many values of its input one call may compare in total, which is enough for about 100,000 objects. Once this
 * budget is used up, the input is compared less often, so that large imports stay fast.
 */
const COMPARISON_BUDGET = 400_000;
/** Comparing an input with at most this many values is so cheap that it does not count against `COMPARISON_BUDGET`. */
const SMALL_INPUT_SIZE = 200;

interface ChangeEntry {
  readonly change: Change;
  /**
   * The execution of a transaction's callback that has made the change. It is undefined if code outside the callback
   * has made the change.
   */
  readonly author?: WatchedRun;
  /**
   * Whether the change was made by an action that the transaction's callback has called, and not by the callback
   * itself.
   */
  readonly isFromCallee?: boolean;
}

export class CallInput {
  readonly #ctx: Context;
  readonly #rejectsChanges: boolean;
  /**
   * Holds the context's three input fields, so that replacing a whole field, as in `ctx.params = {}`, is detected too.
   */
  readonly #root: Pick<Context, "params" | "meta" | "locals">;
  readonly #finder: ChangeFinder;
  /**
   * The recorded changes to the call's input, oldest first. When a transaction ends, the entries before the first
   * change of a still unfinished transaction are dropped, because no retry can need them.
   */
  #entries: ChangeEntry[] = [];
  #undoneAttempts: WeakSet<TransactionAttempt> | undefined;
  #isCopyable: boolean | undefined;
  /** The number of values that may still be compared. When it is used up, the input is compared less often. */
  #budget = COMPARISON_BUDGET;
  #openTransactions = 0;
  /**
   * The execution of a transaction's callback that is running right now. While this is set, no other code has run since
   * the input was last compared, so all new changes are that callback's.
   */
  #currentRun: WatchedRun | undefined;
  /**
   * The executions of transaction callbacks that have run since the input was last compared, interleaved with other
   * code. It is unknown which of them has made which change.
   */
  readonly #unwatchedRuns = new Set<WatchedRun>();
  /** Whether several transactions were open at the same time since the last comparison. */
  #hadParallelTransactions = false;

  constructor(ctx: Context, rejectsChanges: boolean) {
    const { params, meta, locals } = ctx;
    this.#ctx = ctx;
    this.#rejectsChanges = rejectsChanges;
    this.#root = { params, meta, locals };
    // The contents of the objects in `locals` are not watched, because other calls may share these objects, such as a
    // cache.
    this.#finder = new ChangeFinder(this.#root, (target) => target !== ctx.locals);
  }

  /**
   * Whether this call's inserts may be buffered and sent later. If a buffered insert fails, the transaction is retried,
   * and the input must be restored first. That is impossible if `params` contains a class instance, so the result is
   * then false, unless input changes are forbidden anyway.
   */
  get mayDefer(): boolean {
    this.#isCopyable ??= isCopyable(this.#ctx.params);
    return this.#isCopyable || this.#rejectsChanges;
  }

  beginTransaction(): void {
    if (this.#openTransactions++ > 0) this.#hadParallelTransactions = true;
    else if (this.#budget <= 0) this.#compare();
  }

  endTransaction(): void {
    this.#openTransactions--;
    const firstNeededIndex = this.#entries.findIndex(
      ({ author }) => author && !author.hasEnded,
    );
    this.#entries.splice(
      0,
      firstNeededIndex < 0 ? this.#entries.length : firstNeededIndex,
    );
    // Each remote call replaces `meta` with a copy. The old copies are forgotten, because watching them all would make
    // a long loop slower with every step.
    if (this.#budget > 0 || this.#openTransactions === 0)
      this.#finder.forgetReplaced("meta");
  }

  /**
   * Records which code is about to execute, so that input changes are attributed to it. Pass the callback execution
   * (`run`) that starts or resumes, or undefined for any other code.
   */
  switchTo(run: WatchedRun | undefined): void {
    const isWatched = run && (this.#budget > 0 || run.suspectedChanges.length > 0);
    if (this.#currentRun || isWatched) this.#compare();
    this.#currentRun = isWatched ? run : undefined;
    if (run && !isWatched) this.#unwatchedRuns.add(run);
  }

  /**
   * Undoes the input changes that transaction callbacks have made during this attempt of a transaction. Several
   * callbacks can share one attempt, and are then rolled back together.
   */
  undoAttempt(attempt: TransactionAttempt): void {
    this.#compare();
    if (this.#rejectsChanges) return;
    this.#undoneAttempts = (this.#undoneAttempts ?? new WeakSet()).add(attempt);
    const attemptEntries = this.#entries.filter(
      ({ author }) => author?.attempt === attempt,
    );
    this.#entries = this.#entries.filter(({ author }) => author?.attempt !== attempt);
    for (const { change, author, isFromCallee } of this.#undo(attemptEntries))
      if (author && !isFromCallee)
        author.error ??= new InputChangedError(formatFieldPath(change));
  }

  /**
   * Checks whether the transaction may commit. Call it when the transaction's callback has returned.
   * @throws if the callback has made a forbidden change, or a change of other code was undone by mistake
   */
  checkRun({ error, attributedChanges, attempt }: WatchedRun): void {
    if (error) throw error;
    if (attempt.mustRepeat) return;
    const wronglyUndoneChange = attributedChanges.find(
      (change) =>
        !wasRepeated(change) &&
        attributedChanges.findLast((otherChange) => isSameField(change, otherChange)) ===
          change,
    );
    if (!wronglyUndoneChange) return;
    // A change was undone before the retry, on the assumption that the transaction's callback had made it. The retry
    // has not repeated that change, so other code must have made it. The undone changes are therefore applied again,
    // and the transaction fails.
    this.undoAttempt(attempt);
    this.#undoChanges(attributedChanges.map(invert));
    throw new InputChangedError(formatFieldPath(wronglyUndoneChange));
  }

  /**
   * Removes the ids of rolled-back documents from the call's input. Call it when a retry of the transaction's callback
   * has ended.
   * For example, after `row.customerId ??= await insertCustomer(tx)` and a rollback, `row.customerId` refers to no
   * customer. That assignment is undone, and the callback runs again. If the caller may have chosen the id, the id
   * stays, and a warning is printed.
   */
  async undoRolledBackIds(run: WatchedRun): Promise<void> {
    const { attempt } = run;
    if (
      this.#rejectsChanges ||
      attempt.queue.failure ||
      attempt.mustRepeat ||
      !run.mayRepeat
    )
      return;
    const { certainChanges, doubtfulChanges } = await run.takeRolledBackIds();
    if (doubtfulChanges[0]) warnOfRolledBackId(this.#ctx, doubtfulChanges[0]);
    if (certainChanges.length === 0) return;
    attempt.mustRepeat = true;
    this.undoAttempt(attempt);
    this.#undoChanges(certainChanges);
  }

  /** Finds the changes since the last comparison, and records who has made them. */
  #compare(): void {
    const changes = this.#findChanges();
    const candidateRuns = [...this.#unwatchedRuns].filter((run) => !run.hasEnded);
    const hasSingleCandidate =
      !this.#hadParallelTransactions && candidateRuns.length === 1;
    const author =
      this.#currentRun ?? (hasSingleCandidate ? candidateRuns[0] : undefined);
    this.#unwatchedRuns.clear();
    this.#hadParallelTransactions = this.#openTransactions > 1;
    if (changes.length === 0) return;
    for (const run of author ? [author] : candidateRuns)
      run.possibleChanges.push({ changes, isCertain: run === this.#currentRun });
    if (author) this.#recordRunChanges(author, changes);
    else this.#recordUnattributedChanges(candidateRuns, changes);
  }

  /**
   * Records input changes whose author is unknown, because several pieces of code have run since the input was last
   * compared.
   * @param candidateRuns the executions of transaction callbacks that may have made some of the changes
   */
  #recordUnattributedChanges(
    candidateRuns: readonly WatchedRun[],
    changes: readonly Change[],
  ): void {
    const changesByObject = new Map<WatchedObject, Change[]>();
    for (const change of changes) {
      if (this.#entries.length > 0) this.#entries.push({ change });
      if (candidateRuns.length === 0 || isInsertedId(change) || isSharedAddition(change))
        continue;
      if (!changesByObject.has(change.owner)) changesByObject.set(change.owner, []);
      changesByObject.get(change.owner)?.push(change);
    }
    if (changesByObject.size > 0)
      for (const run of candidateRuns) run.unattributedChanges.push(changesByObject);
  }

  #recordRunChanges(author: WatchedRun, changes: readonly Change[]): void {
    const entries = changes.map((change) => ({
      change,
      author,
      // Without `#currentRun`, it is unknown when exactly the change happened. Any change of `meta` is then assumed to
      // come from an action that the callback has called.
      isFromCallee: this.#currentRun
        ? author.isFromCallee(change)
        : listPath(change)[0] === "meta",
    }));
    // Code of a rolled-back attempt may still be running. Its changes are undone immediately, so that the retry does
    // not see them.
    if (this.#undoneAttempts?.has(author.attempt)) return void this.#undo(entries);
    for (const entry of entries) {
      if (!entry.isFromCallee && !isInsertedId(entry.change))
        this.#reportChange(author, entry.change);
      this.#entries.push(entry);
    }
  }

  #reportChange(author: WatchedRun, change: Change): void {
    if (!this.#rejectsChanges) warnOfChange(this.#ctx, change);
    if (isSharedAddition(change)) return;
    if (this.#rejectsChanges)
      author.error ??= new SetupError(describeChange(this.#ctx, change), REMEDY);
    // The limit on comparisons is lifted for the rest of the call. Its transaction callbacks evidently change the
    // input, so each change must be attributed exactly.
    this.#budget = Number.POSITIVE_INFINITY;
    for (const earlierChange of author.attributeEarlierChanges(change))
      this.#entries.push({ change: earlierChange, author });
  }

  #findChanges(): Change[] {
    const [root, ctx] = [this.#root, this.#ctx];
    root.params = ctx.params;
    root.meta = ctx.meta;
    root.locals = ctx.locals;
    const changes = this.#finder.scan();
    if (this.#finder.size > SMALL_INPUT_SIZE && !this.#rejectsChanges)
      this.#budget -= this.#finder.size;
    // The `$idempotency` fields are never undone. They record the commit of a called action, which survives a rollback.
    return changes.filter(({ key }) => !key?.startsWith("$idempotency"));
  }

  #undoChanges(changes: readonly Change[]): void {
    for (const change of changes) this.#finder.undo(change);
    Object.assign(this.#ctx, this.#root);
    this.#findChanges();
  }

  /**
   * Undoes the entries' changes, newest first.
   * @returns the entries that could not be undone, because that would also undo a change of other code
   */
  #undo(entries: readonly ChangeEntry[]): ChangeEntry[] {
    if (entries.length === 0) return [];
    const laterModifiedAdditions = new Set(
      this.#entries.map(({ change }) => change.owner.addedBy),
    );
    const failedEntries = (
      this.#openTransactions > 1 ? omitSharedEntries(entries) : entries
    )
      .toReversed()
      .filter(
        ({ change }) => laterModifiedAdditions.has(change) || !this.#finder.undo(change),
      );
    Object.assign(this.#ctx, this.#root);
    this.#findChanges();
    return failedEntries.reverse();
  }
}

/** Whether the change adds an `_id`, as the MongoDB driver does to every document that it inserts. */
const isInsertedId = (change: Change): boolean =>
  change.key === "_id" && isAddition(change);

/**
 * Whether the change adds a value to `meta` or `locals` for the whole call, as in `ctx.locals.user ??= await
 * loadUser()`.
 */
const isSharedAddition = (change: Change): boolean =>
  isAddition(change) && listPath(change)[0] !== "params";

/**
 * Returns the entries without the changes that another open transaction of the same call may rely on. Left out are
 * values that were added to `meta` or `locals`, and changes that were made by called actions.
 */
function omitSharedEntries(entries: readonly ChangeEntry[]): ChangeEntry[] {
  const sharedAdditions = entries.map(({ change }) => change).filter(isSharedAddition);
  const otherEntries = entries.filter(
    ({ change }) => !sharedAdditions.some((addition) => isSameField(addition, change)),
  );
  const functionEntries = otherEntries.filter(({ isFromCallee }) => !isFromCallee);
  // A change by a called action stays in the list, and so is undone, if the transaction's callback has changed the same
  // field. The two changes can only be undone together.
  return otherEntries.filter(
    ({ change, isFromCallee }) =>
      !isFromCallee || functionEntries.some((entry) => isSameField(entry.change, change)),
  );
}

const REMEDY =
  "put the new value into a variable of the function, or make the change outside of it";

const formatFieldPath = (change: Change): string =>
  ["ctx", ...listPath(change)].join(".");

/** Returns the path of the changed field without array indexes, such as `ctx.params.rows[].id`. */
const formatFieldPattern = (change: Change): string =>
  formatFieldPath(change).replace(/\.\d+\b/g, "[]");

const describeTransaction = ({ action }: Context): string =>
  `a transaction${action ? ` in ${action.name}` : ""}`;

const describeChange = (ctx: Context, change: Change): string =>
  `The function of ${describeTransaction(ctx)} changes ${formatFieldPattern(change)}, and may run again`;

/**
 * The warnings that have been printed, by code and action. Each action warns only once, and not once for each field,
 * because callers can choose field names, and so could use up the limit of `warnOnce`.
 */
const issuedWarnings = new Set<string>();

function warnForAction(
  { action }: Context,
  code: `BACKBONE_${string}`,
  describe: () => string,
): void {
  const key = `${code} ${action?.name}`;
  if (issuedWarnings.has(key)) return;
  issuedWarnings.add(key);
  warnOnce(code, describe());
}

const warnOfChange = (ctx: Context, change: Change): void =>
  warnForAction(
    ctx,
    "BACKBONE_INPUT_CHANGED",
    () => `${describeChange(ctx, change)}; remedy: ${REMEDY}.`,
  );

const warnOfRolledBackId = (ctx: Context, change: Change): void =>
  warnForAction(
    ctx,
    "BACKBONE_ID_ROLLED_BACK",
    () =>
      `After a retry of ${describeTransaction(ctx)}, ${formatFieldPattern(change)} holds the id of a document that was rolled back; remedy: if the transaction's function sets this field, ${REMEDY}.`,
  );
