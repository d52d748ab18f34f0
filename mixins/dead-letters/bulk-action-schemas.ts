/**
 * The internal actions of a bulk operation: count, fix a page of the selection, process some letters, report the
 * results.
 */
import Type from "typebox";
import { closed, Id, nullable, oneOf, Time } from "../contracts/schema/fields.ts";
import { DeadLetterId, filterFields, replayFields, Status } from "./fields.ts";

/** Maximum number of letters per step. */
export const MOST_IN_STEP = 100;
/** Maximum number of letters in a page of the selection. */
export const MOST_SELECTED = 1_000;

export const BulkVerb = oneOf("replay", "discard", "restore");
export const Filter = Type.Object(filterFields, closed);

/** A letter's state when it was selected. If it has been replayed since, the operation does not replay it. */
const FrozenLetter = Type.Object({
  id: DeadLetterId,
  episode: nullable(Type.Integer({ description: "null: the letter did not exist." })),
});
const BulkOutcome = Type.Object({
  id: DeadLetterId,
  outcome: oneOf("done", "refused"),
  code: nullable(Type.String()),
  message: nullable(Type.String()),
});

const selection = {
  filter: Filter,
  until: Type.Optional(Time),
};
const Selected = Type.Object({
  letters: Type.Array(FrozenLetter),
  after: nullable(Type.String()),
});
const ids = Type.Array(DeadLetterId, { maxItems: MOST_SELECTED });
export const bulkActionSchemas = {
  count: { params: selection, result: Type.Object({ count: Type.Integer() }) },
  select: {
    params: {
      ...selection,
      /** End of the previous page. */
      after: Type.Optional(nullable(Type.String({ maxLength: 500 }))),
      limit: Type.Optional(
        Type.Integer({ minimum: 1, maximum: MOST_SELECTED, default: MOST_SELECTED }),
      ),
    },
    result: Selected,
  },
  /** Returns the existing letters among these ids with their current state. */
  freeze: {
    params: { ids },
    result: Type.Object({ letters: Type.Array(FrozenLetter) }),
  },
  bulk: {
    params: {
      operationId: Id,
      verb: BulkVerb,
      letters: Type.Array(FrozenLetter, { maxItems: MOST_IN_STEP }),
      reason: Type.Optional(nullable(Type.String())),
      dryRun: Type.Optional(Type.Boolean()),
      ...replayFields,
    },
    result: Type.Object({ outcomes: Type.Array(BulkOutcome) }),
  },
  /** Counts, by current status, the letters that this operation was the last to change. */
  tally: {
    params: {
      operationId: Id,
      /** Resolved letters are counted only up to this number. */
      resolvedUpTo: Type.Optional(Type.Integer({ minimum: 1 })),
    },
    result: Type.Object({
      open: Type.Integer(),
      replaying: Type.Integer(),
      resolved: Type.Integer(),
      discarded: Type.Integer(),
    }),
  },
  statuses: {
    params: { ids },
    result: Type.Object({
      items: Type.Array(Type.Object({ id: DeadLetterId, status: Status })),
    }),
  },
} as const;
