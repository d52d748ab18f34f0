/** Starts a bulk operation: counts the selection and stores it with its first step. */

import { newId } from "#backbone/basics";
import { consumerOf, DeadLetterNotFoundError } from "#backbone/operations";
import type { ActionContext } from "#shared/domain/implement";
import { NothingSelectedError, OwnersAwayError } from "../errors.ts";
import { type Asking, ask, gather, ownersIn } from "../owners.ts";
import type { Selection, StartedView, Verb } from "../schemas.ts";
import { checkSelection, statusFor } from "./model.ts";
import { stepOf } from "./progress.ts";
import { type BulkDoc, OPERATIONS, type Share } from "./repository.ts";
import { bulkView } from "./views.ts";

type Context = Pick<
  ActionContext<"ops.startReplay">,
  "actor" | "now" | "store" | keyof Asking
>;
type Options = Pick<BulkDoc, "reason" | "newEventId" | "force" | "stage">;

/** @throws SelectionError, NothingSelectedError, OwnersAwayError */
export async function startBulk(
  verb: Verb,
  { actor, now, store, ...asking }: Context,
  selection: Selection,
  options: Partial<Options>,
): Promise<StartedView> {
  checkSelection(selection, now);
  const { ids, limit = null } = selection;
  const until = selection.until === undefined ? now : new Date(selection.until);
  const filter = selection.filter
    ? { ...selection.filter, status: selection.filter.status ?? statusFor(verb) }
    : null;
  const { shares, unavailable } = ids
    ? { shares: sharesOfIds(ids, ownersIn(asking)), unavailable: [] }
    : await sharesOfFilter(asking, filter ?? {}, until);
  if (shares.length === 0) throw nothing(filter ?? {}, unavailable);
  return store.inTransaction(async (tx) => {
    const operation: BulkDoc = {
      _id: newId(),
      version: 1,
      createdAt: tx.now,
      updatedAt: tx.now,
      verb,
      status: "selecting",
      filter,
      limit,
      until,
      reason: null,
      dryRun: selection.dryRun ?? false,
      newEventId: false,
      force: false,
      ...options,
      shares: limit === null ? shares : withinLimit(shares, limit),
      unavailable,
      refusals: [],
      chunks: 0,
      startedBy: actor.userId,
      stoppedBy: null,
      note: null,
      endedAt: null,
    };
    await tx.collection<BulkDoc>(OPERATIONS).insertOne(operation);
    await tx.schedule(stepOf(operation._id, 1));
    const view = bulkView(operation);
    const matching = shares.reduce((sum, { expected }) => sum + expected, 0);
    return {
      ...view,
      replayed: view.dryRun ? 0 : view.expected,
      remaining: matching - view.expected,
    };
  });
}

const nothing = (
  { status, ...filter }: NonNullable<Selection["filter"]>,
  unavailable: string[],
): Error =>
  unavailable.length === 0
    ? new NothingSelectedError(String(status), filter)
    : new OwnersAwayError(unavailable);

const shareOf = (service: string, expected: number, ids: string[] | null): Share => ({
  service,
  ids,
  expected,
  selected: 0,
  done: 0,
  refused: 0,
  selecting: true,
  after: null,
  away: null,
});

async function sharesOfFilter(
  asking: Asking,
  filter: NonNullable<Selection["filter"]>,
  until: Date,
): Promise<{ shares: Share[]; unavailable: string[] }> {
  const { answers, unavailable } = await gather(
    asking,
    filter.consumer,
    async (service) => {
      const { count } = await ask(asking, service, "count", {
        filter,
        until: until.toISOString(),
      });
      return shareOf(service, count, null);
    },
  );
  return { shares: answers.filter(({ expected }) => expected > 0), unavailable };
}

/** @throws DeadLetterNotFoundError for an id without an owner */
export function sharesOfIds(ids: string[], owners: string[]): Share[] {
  const stray = ids.find((id) => !owners.includes(consumerOf(id) ?? ""));
  if (stray) throw new DeadLetterNotFoundError(stray);
  const byOwner = Map.groupBy(ids, (id) => consumerOf(id) as string);
  return [...byOwner].map(([service, own]) => shareOf(service, own.length, own));
}

function withinLimit(shares: Share[], limit: number): Share[] {
  let left = limit;
  return shares.map((share) => {
    const expected = Math.min(share.expected, left);
    left -= expected;
    return { ...share, expected };
  });
}
