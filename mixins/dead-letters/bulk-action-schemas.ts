/**
 * The schemas of the internal actions that a bulk operation calls on each service: to count the matching dead letters,
 * to select them page by page, to change them, and to get the results.
 */
import Type from "typebox";
import { closed, Id, nullable, oneOf, Time } from "../base/contracts/schema/fields.ts";
import { DeadLetterId, filterFields, replayFields, Status } from "./fields.ts";

/** The maximum number of dead letters that a bulk operation replays, discards or restores in one call to a service. */
export const MAX_STEP_SIZE = 100;
/** The maximum number of dead letters in one page of a bulk operation's selection. */
export const MAX_SELECTION_PAGE = 1_000;

export const BulkVerb = oneOf("replay", "discard", "restore");
export const Filter = Type.Object(filterFields, closed);

/**
 * A dead letter's id and its `episode` at the time when a bulk operation selected it. `episode` increases with every
 * replay. If it is higher later, somebody else has replayed the dead letter, so the bulk operation doesn't replay it
 * again.
 */
const DeadLetterSnapshot = Type.Object({
  id: DeadLetterId,
  episode: nullable(
    Type.Integer({
      description:
        "The dead letter's retry cycle when it was selected, or null if it did not exist.",
    }),
  ),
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
const SelectionPage = Type.Object({
  letters: Type.Array(DeadLetterSnapshot),
  after: nullable(Type.String()),
});
const ids = Type.Array(DeadLetterId, { maxItems: MAX_SELECTION_PAGE });
export const bulkActionSchemas = {
  count: { params: selection, result: Type.Object({ count: Type.Integer() }) },
  select: {
    params: {
      ...selection,
      /** The cursor that the previous page has returned in its field `after`. */
      after: Type.Optional(nullable(Type.String({ maxLength: 500 }))),
      limit: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: MAX_SELECTION_PAGE,
          default: MAX_SELECTION_PAGE,
        }),
      ),
    },
    result: SelectionPage,
  },
  /**
   * Returns each id with its dead letter's current `episode`, a number that increases with every replay. The `episode`
   * is null if there is no such dead letter.
   */
  freeze: {
    params: { ids },
    result: Type.Object({ letters: Type.Array(DeadLetterSnapshot) }),
  },
  bulk: {
    params: {
      operationId: Id,
      verb: BulkVerb,
      letters: Type.Array(DeadLetterSnapshot, { maxItems: MAX_STEP_SIZE }),
      reason: Type.Optional(nullable(Type.String())),
      dryRun: Type.Optional(Type.Boolean()),
      ...replayFields,
    },
    result: Type.Object({ outcomes: Type.Array(BulkOutcome) }),
  },
  /**
   * Counts the dead letters that this bulk operation has changed, by their current status. Dead letters that a later
   * bulk operation has changed are left out.
   */
  tally: {
    params: {
      operationId: Id,
      /** The count of resolved dead letters stops at this number, which keeps the query cheap. */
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
