/** The schemas of the parameters and results of bulk operations on dead letters. */
import Type, { type Static, type TObject } from "typebox";
import {
  described,
  Id,
  nullable,
  oneOf,
  Time,
  text,
} from "../../../base/contracts/schema/fields.ts";
import { pagingParams } from "../../../base/contracts/schema/paging.ts";
import { BulkVerb, Filter } from "../../../dead-letters/bulk-action-schemas.ts";
import {
  DeadLetterId,
  filterFields,
  replayFields,
  Status,
} from "../../../dead-letters/fields.ts";

const MAX_LIMIT = 1_000_000;
const count = Type.Integer({ minimum: 0 });

export const unavailable = Type.Array(Type.String(), {
  description:
    "The services that did not respond. Their data are missing from the result.",
});

export const BulkStatus = oneOf(
  "selecting",
  "running",
  "paused",
  "stopping",
  "stopped",
  "done",
);
const ItemOutcome = oneOf("waiting", "done", "refused");

const selection = {
  filter: Type.Optional(Filter),
  ids: Type.Optional(
    Type.Array(DeadLetterId, { minItems: 1, maxItems: 500, uniqueItems: true }),
  ),
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: MAX_LIMIT,
      description: "Selects at most this many dead letters, oldest first.",
    }),
  ),
  until: Type.Optional(
    described(
      Time,
      "Selects only dead letters that were archived up to this time. Pass the `until` that the count has returned. Default: now.",
    ),
  ),
  dryRun: Type.Optional(
    Type.Boolean({
      description:
        "Changes nothing, and only reports what would happen to each dead letter.",
    }),
  ),
};
const cautiousReplayFields = {
  rate: Type.Optional(
    Type.Number({
      minimum: 0.1,
      maximum: 1_000,
      description: "The maximum number of dead letters to replay per second.",
    }),
  ),
  canary: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 100,
      description:
        "The number of dead letters to replay first, as a trial. The others wait until these have been handled.",
    }),
  ),
  stopAfterFailures: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 10_000,
      description:
        "Pauses the operation when this many replayed dead letters have failed again.",
    }),
  ),
};
export const StartReplayParams = {
  ...selection,
  ...replayFields,
  ...cautiousReplayFields,
};
export const StartDiscardParams = { ...selection, reason: text(500) };
export const StartRestoreParams = selection;

const remaining = described(
  count,
  "The number of dead letters that match the filter, but were left out because of `limit`.",
);
export const ReplaySelectionParams = {
  filter: selection.filter,
  ids: selection.ids,
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 500,
      default: 100,
      description:
        "With a filter, replays at most this many dead letters of each consumer, oldest first.",
    }),
  ),
  ...replayFields,
};
export const ReplaySelectionResult = Type.Object({
  selected: count,
  replayed: count,
  refused: Type.Array(
    Type.Object({ id: DeadLetterId, code: Type.String(), message: Type.String() }),
  ),
  remaining,
  unavailable,
});

export const CountParams = { ...filterFields, until: selection.until };
export const CountResult = Type.Object({
  count,
  until: Time,
  services: Type.Array(Type.Object({ service: Type.String(), count })),
  unavailable,
});

export const Refusals = Type.Array(
  Type.Object({
    code: Type.String(),
    count,
    examples: Type.Array(Type.Object({ id: DeadLetterId, message: Type.String() }), {
      description:
        "Up to three of the dead letters that were rejected for this reason, each with a different message.",
    }),
  }),
);
export const Became = Type.Object(
  { open: count, replaying: count, resolved: count, discarded: count },
  {
    description:
      "The number of dead letters that this operation has changed, by their current status. Those that a later bulk operation has changed are not counted.",
  },
);
const counts = {
  /** The number of dead letters that were counted when the operation started. */
  expected: count,
  selected: count,
  done: count,
  refused: count,
};
export const BulkOperation = Type.Object({
  id: Id,
  version: Type.Integer(),
  createdAt: Time,
  updatedAt: Time,
  verb: BulkVerb,
  status: BulkStatus,
  filter: nullable(Filter),
  /** The number of ids if the operator has listed dead letters by id, or null if they have given a filter. */
  named: nullable(Type.Integer()),
  limit: nullable(Type.Integer()),
  until: Time,
  reason: nullable(Type.String()),
  dryRun: Type.Boolean(),
  newEventId: Type.Boolean(),
  force: Type.Boolean(),
  rate: nullable(Type.Number()),
  canary: nullable(Type.Integer()),
  stopAfterFailures: nullable(Type.Integer()),
  ...counts,
  left: Type.Integer({
    description: "The number of dead letters that are selected, but not processed yet.",
  }),
  refusals: Refusals,
  services: Type.Array(
    Type.Object({
      service: Type.String(),
      ...counts,
      away: nullable(Type.Object({ since: Time, message: Type.String() })),
    }),
  ),
  unavailable,
  startedBy: Type.String(),
  /** Who has paused the operation, while it is paused. `system:{service}` means that it has paused automatically. */
  pausedBy: nullable(Type.String()),
  stoppedBy: nullable(Type.String()),
  /** The reason why the operation has paused or stopped automatically. */
  note: nullable(Type.String()),
  endedAt: nullable(Time),
});
export const StartedReplay = Type.Object({
  ...BulkOperation.properties,
  replayed: described(
    count,
    "The number of dead letters that the operation will try to replay, or 0 in a dry run. Some of them may still be rejected.",
  ),
  remaining,
});
export const BulkDetail = Type.Object({
  ...BulkOperation.properties,
  became: nullable(Became),
});

export const ById = { id: Id };
export const ListBulkParams = {
  verb: Type.Optional(BulkVerb),
  status: Type.Optional(BulkStatus),
  ...pagingParams,
};
export const BulkLettersParams = {
  id: Id,
  outcome: Type.Optional(ItemOutcome),
  ...pagingParams,
};
export const BulkLetter = Type.Object({
  id: DeadLetterId,
  consumer: Type.String(),
  outcome: ItemOutcome,
  code: nullable(Type.String()),
  message: nullable(Type.String()),
  status: nullable(Status),
});

export type Verb = Static<typeof BulkVerb>;
export type BulkView = Static<typeof BulkOperation>;
export type StartedView = Static<typeof StartedReplay>;
type StartParams = Static<TObject<typeof StartReplayParams>>;
export type CautiousOptions = Pick<StartParams, "rate" | "canary" | "stopAfterFailures">;
export type Selection = Pick<
  StartParams,
  "filter" | "ids" | "limit" | "until" | "dryRun"
>;
