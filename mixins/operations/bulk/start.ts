/** Starts a bulk operation: counts the selection and stores it with its first step. */

import { consumerOf } from "../../dead-letters/dead-letter.ts";
import { DeadLetterNotFoundError } from "../../dead-letters/errors.ts";
import { ownCollection } from "../../mongo/own-collection.ts";
import { newId } from "../../util/values/ids.ts";
import { groupBy } from "../../util/values/tables.ts";
import type { ClusterLetters } from "../letters.ts";
import { type BulkContext, defineCommand } from "./command.ts";
import { NothingSelectedError, OwnersUnavailableError } from "./errors.ts";
import { checkSelection, stageOf, statusFor } from "./model.ts";
import { stepOf } from "./progress.ts";
import { type BulkDoc, OPERATIONS, type Share } from "./repository.ts";
import {
  type Selection,
  StartDiscardParams,
  type StartedView,
  StartReplayParams,
  StartRestoreParams,
  type Verb,
} from "./schemas.ts";
import { countMatching } from "./tally.ts";
import { bulkView } from "./views.ts";

type Options = Pick<BulkDoc, "reason" | "newEventId" | "force" | "stage">;

export const startReplay = defineCommand(StartReplayParams, (context) => {
  const { newEventId = false, force = false, dryRun = false } = context.params;
  const stage = stageOf(context.params, dryRun);
  const options = { newEventId, force, ...(stage && { stage }) };
  return startBulk("replay", context, options);
});

export const startDiscard = defineCommand(StartDiscardParams, (context) =>
  startBulk("discard", context, { reason: context.params.reason }),
);

export const startRestore = defineCommand(StartRestoreParams, (context) =>
  startBulk("restore", context, {}),
);

/** @throws SelectionError, NothingSelectedError, OwnersUnavailableError */
async function startBulk(
  verb: Verb,
  { params: selection, actorId, now, store, owners }: BulkContext<Selection>,
  options: Partial<Options>,
): Promise<StartedView> {
  checkSelection(selection, now);
  const { ids, limit = null } = selection;
  const until = selection.until === undefined ? now : new Date(selection.until);
  const filter = selection.filter
    ? { ...selection.filter, status: selection.filter.status ?? statusFor(verb) }
    : null;
  const { shares, unavailable } = ids
    ? { shares: sharesOfIds(ids, owners.names), unavailable: [] }
    : await sharesOfFilter(owners, filter ?? {}, until);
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
      startedBy: actorId,
      stoppedBy: null,
      note: null,
      endedAt: null,
    };
    await ownCollection<BulkDoc>(tx, OPERATIONS).insertOne(operation);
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
    : new OwnersUnavailableError(unavailable);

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
  owners: ClusterLetters,
  filter: NonNullable<Selection["filter"]>,
  until: Date,
): Promise<{ shares: Share[]; unavailable: string[] }> {
  const question = { filter, until: until.toISOString() };
  const { services, unavailable } = await countMatching(owners, question);
  const shares = services.map(({ service, count }) => shareOf(service, count, null));
  return { shares, unavailable };
}

/** @throws DeadLetterNotFoundError for an id without an owner */
export function sharesOfIds(ids: string[], owners: readonly string[]): Share[] {
  const stray = ids.find((id) => !owners.includes(consumerOf(id) ?? ""));
  if (stray) throw new DeadLetterNotFoundError(stray);
  const byOwner = groupBy(ids, (id) => consumerOf(id) as string);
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
