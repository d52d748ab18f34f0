/**
 * The `params`, `meta` and `locals` of one call, which its transactions and its other code share. To tell who has changed
 * what, they are compared whenever a function's code begins or ends to run. An import would so cost the square of its rows.
 * After a while, a large input is therefore compared only when a transaction begins with no other open, and before a second run.
 */
import type { Context } from "moleculer";
import { isCopyable } from "../../mongo/snapshot.ts";
import type { TransactionAttempt } from "../../mongo/transaction-attempt.ts";
import { InputChangedError } from "../../outbox/errors.ts";
import { SetupError } from "../../util/errors/setup-error.ts";
import { warnOnce } from "../../util/process/warnings.ts";
import {
  type Change,
  ChangeFinder,
  invert,
  isAddition,
  isMadeAgain,
  isSameField,
  listPath,
  type Watched,
} from "./change-finder.ts";
import type { WatchedRun } from "./watched-run.ts";

/** How many values a call compares before it looks less often. That is about 100,000 objects. */
const MAX_COMPARED = 400_000;
/** An input with fewer values is cheap enough to be compared at every switch, however long the call takes. */
const SMALL_INPUT = 200;

interface Entry {
  readonly change: Change;
  /** The run that has made the change, or undefined if other code has. */
  readonly by?: WatchedRun;
  /** An action that the run has called has made it, not the function itself. */
  readonly isFromCallee?: boolean;
}

export class CallInput {
  readonly #ctx: Context;
  readonly #refusesChanges: boolean;
  /** Mirrors the three fields, because a function may also replace one. */
  readonly #root: Pick<Context, "params" | "meta" | "locals">;
  readonly #finder: ChangeFinder;
  /** Oldest first, from the first change of a run that may still be repeated. */
  #entries: Entry[] = [];
  #takenBack: WeakSet<TransactionAttempt> | undefined;
  #isCopyable: boolean | undefined;
  /** How many more values may be compared at every switch. */
  #budget = MAX_COMPARED;
  #openTransactions = 0;
  /** The run that has been the only code to run since the last comparison. */
  #running: WatchedRun | undefined;
  /** The runs whose code has run since the last comparison, in turns with other code. */
  readonly #unwatched = new Set<WatchedRun>();
  /** Several transactions have been open at once since the last comparison. */
  #hasOverlap = false;

  constructor(ctx: Context, refusesChanges: boolean) {
    const { params, meta, locals } = ctx;
    this.#ctx = ctx;
    this.#refusesChanges = refusesChanges;
    this.#root = { params, meta, locals };
    // The objects in `locals` are not watched, because other calls may share them, such as a cache.
    this.#finder = new ChangeFinder(this.#root, (live) => live !== ctx.locals);
  }

  /** The content of a class instance can't be put back, so no deferred insert may cause a second run then. */
  get mayDefer(): boolean {
    this.#isCopyable ??= isCopyable(this.#ctx.params);
    return this.#isCopyable || this.#refusesChanges;
  }

  beginTransaction(): void {
    if (this.#openTransactions++ > 0) this.#hasOverlap = true;
    else if (this.#budget <= 0) this.#compare();
  }

  endTransaction(): void {
    this.#openTransactions--;
    const first = this.#entries.findIndex(({ by }) => by && !by.hasEnded);
    this.#entries.splice(0, first < 0 ? this.#entries.length : first);
    // Each remote call returns a copy of `meta`. Watching all old copies would make a long loop slower with every step.
    if (this.#budget > 0 || this.#openTransactions === 0)
      this.#finder.forgetReplaced("meta");
  }

  /** The code of that run follows, or other code. */
  switchTo(run: WatchedRun | undefined): void {
    const isWatched = run && (this.#budget > 0 || run.suspected.length > 0);
    if (this.#running || isWatched) this.#compare();
    this.#running = isWatched ? run : undefined;
    if (run && !isWatched) this.#unwatched.add(run);
  }

  /** Takes back the changes of all runs in that attempt, because the members of a group fail together. */
  takeBack(attempt: TransactionAttempt): void {
    this.#compare();
    if (this.#refusesChanges) return;
    this.#takenBack = (this.#takenBack ?? new WeakSet()).add(attempt);
    const own = this.#entries.filter(({ by }) => by?.attempt === attempt);
    this.#entries = this.#entries.filter(({ by }) => by?.attempt !== attempt);
    for (const { change, by, isFromCallee } of this.#undo(own))
      if (by && !isFromCallee) by.error ??= new InputChangedError(nameField(change));
  }

  /** The function has returned. @throws if its transaction must not commit */
  checkRun({ error, claimed, attempt }: WatchedRun): void {
    if (error) throw error;
    if (attempt.mustRepeat) return;
    const foreign = claimed.find(
      (one) =>
        !isMadeAgain(one) && claimed.findLast((other) => isSameField(one, other)) === one,
    );
    if (!foreign) return;
    // Other code had a part in what was put back, so the fields get the values again that they had then.
    this.takeBack(attempt);
    this.#undoChanges(claimed.map(invert));
    throw new InputChangedError(nameField(foreign));
  }

  /**
   * A repeated run has ended. If it has worked with the id of a document that was rolled back, as after
   * `row.customerId ??= await insertCustomer(tx)`, that change is undone, and the function runs again. An id that may be
   * the caller's stays, with a warning.
   */
  async checkIds(run: WatchedRun): Promise<void> {
    const { attempt } = run;
    if (
      this.#refusesChanges ||
      attempt.queue.failure ||
      attempt.mustRepeat ||
      !run.mayRepeat
    )
      return;
    const { own, doubtful } = await run.takeRolledBackIds();
    if (doubtful[0]) warnOfRolledBackId(this.#ctx, doubtful[0]);
    if (own.length === 0) return;
    attempt.mustRepeat = true;
    this.takeBack(attempt);
    this.#undoChanges(own);
  }

  /** Finds the changes since the last comparison, and notes who has made them. */
  #compare(): void {
    const changes = this.#findChanges();
    const unwatched = [...this.#unwatched].filter((run) => !run.hasEnded);
    const isAlone = !this.#hasOverlap && unwatched.length === 1;
    const by = this.#running ?? (isAlone ? unwatched[0] : undefined);
    this.#unwatched.clear();
    this.#hasOverlap = this.#openTransactions > 1;
    if (changes.length === 0) return;
    for (const run of by ? [by] : unwatched)
      run.possibleChanges.push({ changes, isOwn: run === this.#running });
    if (by) this.#noteOwnChanges(by, changes);
    else this.#noteOtherChanges(unwatched, changes);
  }

  /** @param unwatched the runs that may have made some of them */
  #noteOtherChanges(unwatched: readonly WatchedRun[], changes: readonly Change[]): void {
    const unclaimed = new Map<Watched, Change[]>();
    for (const change of changes) {
      if (this.#entries.length > 0) this.#entries.push({ change });
      if (unwatched.length === 0 || isInsertedId(change) || isSharedAddition(change))
        continue;
      if (!unclaimed.has(change.of)) unclaimed.set(change.of, []);
      unclaimed.get(change.of)?.push(change);
    }
    if (unclaimed.size > 0) for (const run of unwatched) run.unclaimed.push(unclaimed);
  }

  #noteOwnChanges(by: WatchedRun, changes: readonly Change[]): void {
    const entries = changes.map((change) => ({
      change,
      by,
      // If the run was not watched, any change of `meta` may be that of a called action.
      isFromCallee: this.#running
        ? by.isFromCallee(change)
        : listPath(change)[0] === "meta",
    }));
    // If code of an abandoned run still changes the input, that is undone at once, so that the next run does not see it.
    if (this.#takenBack?.has(by.attempt)) return void this.#undo(entries);
    for (const entry of entries) {
      if (!entry.isFromCallee && !isInsertedId(entry.change))
        this.#blame(by, entry.change);
      this.#entries.push(entry);
    }
  }

  #blame(by: WatchedRun, change: Change): void {
    if (!this.#refusesChanges) warnOfChange(this.#ctx, change);
    if (isSharedAddition(change)) return;
    if (this.#refusesChanges)
      by.error ??= new SetupError(describeChange(this.#ctx, change), REMEDY);
    // A call whose functions change the input is watched closely from now on.
    this.#budget = Number.POSITIVE_INFINITY;
    for (const earlier of by.claimEarlierChanges(change))
      this.#entries.push({ change: earlier, by });
  }

  #findChanges(): Change[] {
    const [root, ctx] = [this.#root, this.#ctx];
    root.params = ctx.params;
    root.meta = ctx.meta;
    root.locals = ctx.locals;
    const changes = this.#finder.look();
    if (this.#finder.size > SMALL_INPUT && !this.#refusesChanges)
      this.#budget -= this.#finder.size;
    // These keys tell of a called action's commit, which outlives the run.
    return changes.filter(({ key }) => !key?.startsWith("$idempotency"));
  }

  #undoChanges(changes: readonly Change[]): void {
    for (const change of changes) this.#finder.undo(change);
    Object.assign(this.#ctx, this.#root);
    this.#findChanges();
  }

  /** @returns the entries that can't be taken back without undoing a change of somebody else */
  #undo(entries: readonly Entry[]): Entry[] {
    if (entries.length === 0) return [];
    const builtOn = new Set(this.#entries.map(({ change }) => change.of.addedBy));
    const failed = (this.#openTransactions > 1 ? omitShared(entries) : entries)
      .toReversed()
      .filter(({ change }) => builtOn.has(change) || !this.#finder.undo(change));
    Object.assign(this.#ctx, this.#root);
    this.#findChanges();
    return failed.reverse();
  }
}

/** The driver gives every inserted document an id. */
const isInsertedId = (change: Change): boolean =>
  change.key === "_id" && isAddition(change);

/** A value that was looked up for the whole call, as in `ctx.locals.user ??= await loadUser()`. */
const isSharedAddition = (change: Change): boolean =>
  isAddition(change) && listPath(change)[0] !== "params";

/** Leaves out what another open transaction may be using: additions to `meta` and `locals`, and the work of called actions. */
function omitShared(entries: readonly Entry[]): Entry[] {
  const added = entries.map(({ change }) => change).filter(isSharedAddition);
  const rest = entries.filter(
    ({ change }) => !added.some((one) => isSameField(one, change)),
  );
  const own = rest.filter(({ isFromCallee }) => !isFromCallee);
  // Where both have changed a field, the function's change can only be taken back together with the action's.
  return rest.filter(
    ({ change, isFromCallee }) =>
      !isFromCallee || own.some((one) => isSameField(one.change, change)),
  );
}

const REMEDY =
  "put the new value into a variable of the function, or make the change outside of it";

const nameField = (change: Change): string => ["ctx", ...listPath(change)].join(".");

/** Such as `ctx.params.rows[].id`. */
const nameFieldOfAnyRow = (change: Change): string =>
  nameField(change).replace(/\.\d+\b/g, "[]");

const nameTransaction = ({ action }: Context): string =>
  `a transaction${action ? ` in ${action.name}` : ""}`;

const describeChange = (ctx: Context, change: Change): string =>
  `The function of ${nameTransaction(ctx)} changes ${nameFieldOfAnyRow(change)}, and may run again`;

/** Each action warns once. Callers may choose field names, so a warning for each field could use up the limit of `warnOnce`. */
const warned = new Set<string>();

function warnForAction(
  { action }: Context,
  code: `BACKBONE_${string}`,
  describe: () => string,
): void {
  const key = `${code} ${action?.name}`;
  if (warned.has(key)) return;
  warned.add(key);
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
      `After a retry of ${nameTransaction(ctx)}, ${nameFieldOfAnyRow(change)} holds the id of a document that was rolled back; remedy: if the transaction's function sets this field, ${REMEDY}.`,
  );
