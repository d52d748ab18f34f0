/**
 * The commands that start a bulk operation. They count the selected dead letters, store the operation, and schedule its
 * first step.
 */

import { libraryCollection } from "../../../base/mongo/library-collection.ts";
import { newId } from "../../../base/util/values/ids.ts";
import { parseConsumer } from "../../../dead-letters/dead-letter.ts";
import { DeadLetterNotFoundError } from "../../../dead-letters/errors.ts";
import type { ClusterLetters } from "../dead-letters.ts";
import { type BulkContext, defineCommand } from "./command.ts";
import { NothingSelectedError, OwnersUnavailableError } from "./errors.ts";
import { checkSelection, createCautiousReplay, defaultStatus } from "./model.ts";
import { buildStepJob } from "./progress.ts";
import { type BulkDoc, OPERATIONS, type ServiceProgress } from "./repository.ts";
import {
  type Selection,
  StartDiscardParams,
  type StartedView,
  StartReplayParams,
  StartRestoreParams,
  type Verb,
} from "./schemas.ts";
import { countMatching } from "./tally.ts";
import { toBulkView } from "./views.ts";

type Options = Pick<BulkDoc, "reason" | "newEventId" | "force" | "stage">;

export const startReplay = defineCommand(StartReplayParams, (context) => {
  const { newEventId = false, force = false, dryRun = false } = context.params;
  const cautiousReplay = createCautiousReplay(context.params, dryRun);
  const options = { newEventId, force, ...(cautiousReplay && { stage: cautiousReplay }) };
  return startBulk("replay", context, options);
});

export const startDiscard = defineCommand(StartDiscardParams, (context) =>
  startBulk("discard", context, { reason: context.params.reason }),
);

export const startRestore = defineCommand(StartRestoreParams, (context) =>
  startBulk("restore", context, {}),
);

/**
 * Stores a new bulk operation, which then runs in the background, and returns its initial state.
 * @throws SelectionError if the parameters are invalid
 * @throws NothingSelectedError or OwnersUnavailableError if no matching dead letter is found
 */
async function startBulk(
  verb: Verb,
  { params: selection, actorId, now, store, deadLetterClient }: BulkContext<Selection>,
  options: Partial<Options>,
): Promise<StartedView> {
  checkSelection(selection, now);
  const { ids, limit = null } = selection;
  const until = selection.until === undefined ? now : new Date(selection.until);
  const filter = selection.filter
    ? { ...selection.filter, status: selection.filter.status ?? defaultStatus(verb) }
    : null;
  const { shares, unavailable } = ids
    ? { shares: groupIdsIntoShares(ids, deadLetterClient.names), unavailable: [] }
    : await loadSharesForFilter(deadLetterClient, filter ?? {}, until);
  if (shares.length === 0) throw createNoMatchError(filter ?? {}, unavailable);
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
      shares: limit === null ? shares : applyLimit(shares, limit),
      unavailable,
      refusals: [],
      chunks: 0,
      startedBy: actorId,
      stoppedBy: null,
      note: null,
      endedAt: null,
    };
    await libraryCollection<BulkDoc>(tx, OPERATIONS).insertOne(operation);
    await tx.schedule(buildStepJob(operation._id, 1));
    const view = toBulkView(operation);
    const matchCount = shares.reduce((sum, { expected }) => sum + expected, 0);
    return {
      ...view,
      replayed: view.dryRun ? 0 : view.expected,
      remaining: matchCount - view.expected,
    };
  });
}

const createNoMatchError = (
  { status, ...filter }: NonNullable<Selection["filter"]>,
  unavailable: string[],
): Error =>
  unavailable.length === 0
    ? new NothingSelectedError(String(status), filter)
    : new OwnersUnavailableError(unavailable);

const createServiceProgress = (
  service: string,
  expected: number,
  ids: string[] | null,
): ServiceProgress => ({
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

async function loadSharesForFilter(
  deadLetterClient: ClusterLetters,
  filter: NonNullable<Selection["filter"]>,
  until: Date,
): Promise<{ shares: ServiceProgress[]; unavailable: string[] }> {
  const countParams = { filter, until: until.toISOString() };
  const { services, unavailable } = await countMatching(deadLetterClient, countParams);
  const shares = services.map(({ service, count }) =>
    createServiceProgress(service, count, null),
  );
  return { shares, unavailable };
}

/**
 * Groups the ids of dead letters by the service that they name, and returns the initial progress record of a bulk
 * operation for each service.
 * @throws DeadLetterNotFoundError if an id names none of the services in `serviceNames`
 */
export function groupIdsIntoShares(
  ids: string[],
  serviceNames: readonly string[],
): ServiceProgress[] {
  const unknownId = ids.find((id) => !serviceNames.includes(parseConsumer(id) ?? ""));
  if (unknownId) throw new DeadLetterNotFoundError(unknownId);
  const idsByService = Map.groupBy(ids, (id) => parseConsumer(id) as string);
  return [...idsByService].map(([service, serviceIds]) =>
    createServiceProgress(service, serviceIds.length, serviceIds),
  );
}

function applyLimit(shares: ServiceProgress[], limit: number): ServiceProgress[] {
  let remaining = limit;
  return shares.map((share) => {
    const expected = Math.min(share.expected, remaining);
    remaining -= expected;
    return { ...share, expected };
  });
}
