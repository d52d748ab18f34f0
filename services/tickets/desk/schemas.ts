/** The schemas for the parameters and results of the ticket desk, which is the staff's list of tickets. */
import Type, { type Static } from "typebox";
import { RefusalSchema } from "#shared/domain/refusal";
import {
  described,
  Id,
  line,
  nullable,
  oneOf,
  patterned,
  resource,
  Time,
} from "#shared/fields";
import {
  AdviceSchema,
  CategorySchema,
  PrioritySchema,
  StatusSchema,
} from "../schemas.ts";

const UUID = "[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}";
const idOrNone = (description: string) =>
  patterned(`^(none|${UUID})$`, "must be an id, or none", {
    // With this format, an id in upper case is treated like the same id in lower case.
    format: "reference",
    description,
    examples: ["none"],
  });
const arrayOf = <
  S extends typeof StatusSchema | typeof PrioritySchema | typeof CategorySchema,
>(
  schema: S,
) => Type.Array(schema, { minItems: 1, maxItems: 10, uniqueItems: true });

/**
 * The filters that lists, totals, exports and saved views share. In a query string, several values are separated by
 * commas.
 */
export const filterParams = {
  status: Type.Optional(arrayOf(StatusSchema)),
  priority: Type.Optional(arrayOf(PrioritySchema)),
  category: Type.Optional(arrayOf(CategorySchema)),
  unitId: Type.Optional(described(Id, "Id of a unit or a common area.")),
  assigneeId: Type.Optional(
    idOrNone("Only tickets with this assignee. Use `none` for unassigned tickets."),
  ),
  teamId: Type.Optional(
    idOrNone("Only tickets of this team. Use `none` for tickets without a team."),
  ),
  overdue: Type.Optional(
    Type.Boolean({
      description: "Filters by whether the ticket is unsolved and past its deadline.",
    }),
  ),
  breached: Type.Optional(
    Type.Boolean({
      description:
        "Filters by whether a deadline for the first response or for the solution has ever been missed.",
    }),
  ),
  awaitsReply: Type.Optional(
    Type.Boolean({
      description: "Filters by whether the ticket's last message is from a resident.",
    }),
  ),
  createdFrom: Type.Optional(Time),
  createdTo: Type.Optional(Time),
  endedFrom: Type.Optional(
    described(
      Time,
      "Only tickets that were resolved or cancelled at or after this time, and have not been reopened.",
    ),
  ),
  endedTo: Type.Optional(Time),
  dueFrom: Type.Optional(Time),
  dueTo: Type.Optional(Time),
  text: Type.Optional(
    Type.String({
      format: "query",
      minLength: 1,
      maxLength: 200,
      description:
        "Each word must match the number, or the beginning of a word in the title or description.",
    }),
  ),
};
export const FilterSchema = Type.Object(filterParams, { additionalProperties: false });
export type DeskFilter = Static<typeof FilterSchema>;

export const SortSchema = oneOf(
  "-created",
  "created",
  "due",
  "-due",
  "-updated",
  "updated",
  "-priority",
  "priority",
);
export type Sort = Static<typeof SortSchema>;

const count = Type.Integer();
export const TotalsSchema = Type.Object({
  total: count,
  overdue: count,
  breached: count,
  unassigned: count,
  byStatus: Type.Record(Type.String(), count, {
    description: "Statuses without tickets are omitted.",
  }),
  byPriority: Type.Record(Type.String(), count),
  byCategory: Type.Record(Type.String(), count),
});

export const ActiveCountsSchema = Type.Object({
  open: Type.Integer(),
  overdue: Type.Integer(),
  unassigned: Type.Integer(),
  urgent: Type.Integer(),
});

export const ActivitySchema = Type.Object({
  opened: Type.Array(count, {
    description: "The number of tickets that were created in each week.",
  }),
  ended: Type.Array(count, {
    description: "The number of tickets that were resolved or cancelled in each week.",
  }),
  byCategory: Type.Record(Type.String(), count, {
    description: "The number of tickets that were created in these weeks, by category.",
  }),
  resolved: count,
  minutesToResolve: described(
    count,
    "The total minutes from creation to solution of all tickets that were resolved in these weeks.",
  ),
});

/** The parameters of a saved view, which is a named set of filters with a sort order. */
export const viewParams = {
  name: line(80),
  buildingId: nullable(
    described(
      Id,
      "The building whose tickets the view shows, or null for all buildings in which the caller works.",
    ),
  ),
  filter: FilterSchema,
  sort: SortSchema,
  shared: Type.Boolean({
    description: "If true, the view is shared with all staff of the building.",
  }),
};

export const OutcomeSchema = Type.Object({
  changed: Type.Array(Id),
  refused: Type.Array(RefusalSchema),
});

export const ViewSchema = Type.Object({
  ...resource,
  name: Type.String(),
  buildingId: nullable(Id),
  filter: FilterSchema,
  sort: SortSchema,
  shared: Type.Boolean({
    description: "True if all staff of the building can see the view.",
  }),
  ownerId: nullable(Id),
  total: Type.Integer({
    description: "The number of tickets that currently match the view's filters.",
  }),
});

export const MAX_RELATED = 1_000;
export const RelatedSchema = Type.Object({
  items: Type.Array(
    Type.Object({
      id: Id,
      number: Type.Integer(),
      title: Type.String(),
      status: StatusSchema,
      updatedAt: Time,
      danger: Type.Optional(Type.Pick(AdviceSchema, ["kind", "name"])),
    }),
    { description: `At most ${MAX_RELATED} tickets, sorted by number.` },
  ),
});
