/**
 * Keeps a transaction's callback from running again on input that has changed. The input is a call's `ctx.params`,
 * `ctx.stream`, `ctx.meta` and `ctx.locals`. No value is changed back, because other code of the call may rely on it.
 */
import type { Context } from "moleculer";
import { warnOnce } from "../base/util/process/warnings.ts";
import { isPlainObject } from "../base/util/values/checkpoint.ts";
import { getField } from "../base/util/values/get-field.ts";
import { createHiddenField } from "../base/util/values/hidden-field.ts";
import { InputChangedError } from "./errors.ts";
import { InputSnapshot, WHOLE } from "./input-snapshot.ts";

const PARTS = ["params", "stream", "meta", "locals"] as const;
type Part = (typeof PARTS)[number];

/**
 * How many keys and values of one part a call may record, and how many each of its transactions adds to that budget.
 * Without a budget, an import with one transaction for each row would cost the square of its rows.
 */
const INITIAL_BUDGET = 200_000;
const BUDGET_PER_TRANSACTION = 250;

interface PartState {
  snapshot: InputSnapshot;
  budget: number;
  /** Whether a transaction has used `snapshot` although an earlier transaction had taken it. */
  isReused: boolean;
}

interface PartRecord {
  readonly part: Part;
  readonly snapshot: InputSnapshot;
  /** False if the snapshot is older than the transaction, because the call's budget was used up. */
  readonly isOwn: boolean;
}

interface Comparison {
  readonly part: Part;
  readonly change: string | undefined;
  readonly additions: readonly string[];
}

/** What the transactions of one call share. */
interface CallInput {
  readonly parts: Partial<Record<Part, PartState>>;
  readonly openGuards: Set<InputGuard>;
  /** The fields of `ctx.meta` that called actions have changed while a transaction was open. */
  readonly mergedFields: Set<string>;
}

const callInputs = createHiddenField<Context, CallInput>();
const warnedActions = new Set<string>();

/** Most calls have no stream and no locals, so they share these snapshots. */
const ABSENT_PART = new InputSnapshot(undefined, true, []);
const EMPTY_PART = new InputSnapshot({}, true, []);

/**
 * Instances in `ctx.locals` are not entered, because they are often shared with other calls, such as a cache or a
 * client.
 */
function takeSnapshot(
  ctx: Context,
  part: Part,
  earlierObjects: Iterable<object> = [],
): InputSnapshot {
  const root = getField(ctx, part);
  if (part !== "params") {
    if (root === undefined) return ABSENT_PART;
    if (root === null || (isPlainObject(root) && Object.keys(root).length === 0))
      return EMPTY_PART;
  }
  return new InputSnapshot(root, part !== "locals", earlierObjects);
}

/**
 * Call it before `ctx` calls an action. Pass the `meta` of the finished action to the returned function, so that what
 * Moleculer merges back into `ctx.meta` does not count as a change of the input.
 */
export function watchMerge(ctx: Context): (calleeMeta: object | undefined) => void {
  const before = callInputs.get(ctx)?.openGuards.size && takeSnapshot(ctx, "meta");
  return (calleeMeta) => {
    const input = callInputs.get(ctx);
    if (!calleeMeta || !input?.openGuards.size) return;
    const after = new InputSnapshot(calleeMeta, true, []);
    for (const field of after.listChanges(before || takeSnapshot(ctx, "meta")))
      input.mergedFields.add(field);
  };
}

/** Guards the input of one transaction. */
export class InputGuard {
  readonly #ctx: Context;
  readonly #input: CallInput;
  #records: PartRecord[] | undefined;
  /** Whether another transaction of the call has been open at the same time. */
  #hasOverlapped: boolean;

  constructor(ctx: Context) {
    const input = callInputs.get(ctx) ?? {
      parts: {},
      openGuards: new Set(),
      mergedFields: new Set(),
    };
    callInputs.set(ctx, input);
    this.#ctx = ctx;
    this.#input = input;
    this.#hasOverlapped = input.openGuards.size > 0;
    // If several transactions are open, they are marked already.
    if (input.openGuards.size === 1)
      for (const guard of input.openGuards) guard.#hasOverlapped = true;
    input.openGuards.add(this);
  }

  /**
   * Records the input before the first run. Before another run, it removes the top-level fields that have been added,
   * because they may hold something that was rolled back.
   * @throws InputChangedError if the input differs in any other way
   */
  beforeRun(): void {
    if (!this.#records) {
      this.#records = PARTS.map((part) => this.#record(part));
      return;
    }
    const comparisons = this.#records.map((record) => this.#compare(record));
    const change = comparisons.find(({ change }) => change)?.change;
    if (change) throw new InputChangedError(change);
    for (const { part, additions } of comparisons)
      for (const field of additions)
        Reflect.deleteProperty(getField(this.#ctx, part) as object, field);
  }

  /** Warns if the transaction could not have run again, so that a developer learns of it without a write conflict. */
  afterFirstRun(): void {
    for (const record of this.#records ?? [])
      if (record.isOwn) this.#warn(this.#compare(record).change);
  }

  end(): void {
    this.#input.openGuards.delete(this);
  }

  /** Takes a snapshot of a part, or reuses that of an earlier transaction if the call's budget is used up. */
  #record(part: Part): PartRecord {
    const state = this.#input.parts[part];
    const budget = (state?.budget ?? INITIAL_BUDGET) + BUDGET_PER_TRANSACTION;
    if (state && budget < state.snapshot.size) {
      Object.assign(state, { budget, isReused: true });
      return { part, snapshot: state.snapshot, isOwn: false };
    }
    if (state?.isReused)
      this.#warn(this.#compare({ part, snapshot: state.snapshot, isOwn: false }).change);
    // Rows that have left `ctx.params` since the last transaction are still watched, because a loop may pass each of
    // them to a transaction.
    const earlierObjects = part === "params" ? state?.snapshot.objects : undefined;
    const snapshot = takeSnapshot(this.#ctx, part, earlierObjects);
    const budgetLeft = Math.max(0, budget - snapshot.size);
    this.#input.parts[part] = { snapshot, budget: budgetLeft, isReused: false };
    return { part, snapshot, isOwn: true };
  }

  /** Returns the first change that forbids another run, such as `ctx.params.amount`, and the fields that are new. */
  #compare({ part, snapshot, isOwn }: PartRecord): Comparison {
    const current = takeSnapshot(this.#ctx, part, snapshot.detached);
    if (current === snapshot) return { part, change: undefined, additions: [] };
    const counts = (field: string): boolean =>
      part !== "meta" || !this.#input.mergedFields.has(field);
    const additions = [...current.fields.keys()].filter(
      (field) => !snapshot.fields.has(field) && counts(field),
    );
    // A new field can be removed only if it is certain that no other transaction has added it.
    const field =
      snapshot.listChanges(current).find(counts) ??
      (isOwn && !this.#hasOverlapped ? undefined : additions[0]);
    const change = field === WHOLE ? `ctx.${part}` : field && `ctx.${part}.${field}`;
    return { part, change, additions };
  }

  #warn(change: string | undefined): void {
    const name = this.#ctx.action?.name ?? this.#ctx.eventName ?? "a call";
    // Each action warns only once, because callers can choose the names of fields.
    if (!change || warnedActions.has(name)) return;
    warnedActions.add(name);
    warnOnce(
      "BACKBONE_INPUT_CHANGED",
      `${change} has changed during a transaction of ${name}, which will therefore fail if it must run again; remedy: change only the function's own variables, or pass { retry: false }.`,
    );
  }
}
