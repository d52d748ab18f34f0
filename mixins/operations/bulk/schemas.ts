/** The schemas of the parameters and results of bulk operations on dead letters. */
import Type, { type Static, type TObject } from "typebox";
import {
  described,
  Id,
  nullable,
  oneOf,
  Time,
  text,
} from "../../contracts/schema/fields.ts";
import { pagingParams } from "../../contracts/schema/paging.ts";
import { BulkVerb, Filter } from "../../dead-letters/bulk-action-schemas.ts";
import {
  DeadLetterId,
  filterFields,
  replayFields,
  Status,
} from "../../dead-letters/fields.ts";

const MAX_LIMIT = 1_000_000;
const count = Type.Integer({ minimum: 0 });

export const unavailable = Type.Array(Type.String(), {
  description: "Services that did not answer; their part is missing.",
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
      description: "Only this many, the oldest first.",
    }),
  ),
  until: Type.Optional(
    described(
      Time,
      "Only letters that were dead at this time, as returned by the count. Default: now.",
    ),
  ),
  dryRun: Type.Optional(
    Type.Boolean({
      description: "Change nothing, and return what would happen to each letter.",
    }),
  ),
};
const cautiousReplayFields = {
  rate: Type.Optional(
    Type.Number({
      minimum: 0.1,
      maximum: 1_000,
      description: "Maximum number of letters per second.",
    }),
  ),
  canary: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 100,
      description:
        "Number of letters to replay first. The others wait until these are handled.",
    }),
  ),
  stopAfterFailures: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 10_000,
      description: "Pause after this many replayed letters have failed again.",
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
  "Letters that match the filter, and that the limit left out.",
);
export const ReplaySelectionParams = {
  filter: selection.filter,
  ids: selection.ids,
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 500,
      default: 100,
      description: "Of a filter's letters only this many per consumer, the oldest first.",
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
      description: "A few letters with different messages.",
    }),
  }),
);
export const Became = Type.Object(
  { open: count, replaying: count, resolved: count, discarded: count },
  {
    description:
      "Current status of the letters changed by this operation and by no later one.",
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
  left: Type.Integer({ description: "Selected, but not processed yet." }),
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
    "Letters taken on for sending; 0 in a dry run. The operation may still refuse some of them.",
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
