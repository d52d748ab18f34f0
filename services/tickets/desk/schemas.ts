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
import { CategorySchema, PrioritySchema, StatusSchema } from "../schemas.ts";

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
  assigneeId: Type.Optional(idOrNone("The assignee. `none`: unassigned tickets.")),
  teamId: Type.Optional(
    idOrNone("The responsible team. `none`: tickets without a team."),
  ),
  overdue: Type.Optional(Type.Boolean({ description: "The solution is overdue." })),
  breached: Type.Optional(
    Type.Boolean({
      description: "The first response or the solution is or was overdue.",
    }),
  ),
  awaitsReply: Type.Optional(
    Type.Boolean({ description: "The last message is a resident's." }),
  ),
  createdFrom: Type.Optional(Time),
  createdTo: Type.Optional(Time),
  endedFrom: Type.Optional(
    described(
      Time,
      "A ticket ends when it is resolved or cancelled, unless it is reopened.",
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

export const ActivitySchema = Type.Object({
  opened: Type.Array(count, { description: "For each week." }),
  ended: Type.Array(count, { description: "Resolved or cancelled, for each week." }),
  byCategory: Type.Record(Type.String(), count, { description: "Of those opened." }),
  resolved: count,
  minutesToResolve: described(
    count,
    "From report to solution, summed over the resolved.",
  ),
});

/** The parameters of a saved view, which is a named set of filters with a sort order. */
export const viewParams = {
  name: line(80),
  buildingId: nullable(described(Id, "null: all buildings for which the caller works.")),
  filter: FilterSchema,
  sort: SortSchema,
  shared: Type.Boolean({ description: "Share it with all staff of the building." }),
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
  shared: Type.Boolean({ description: "All staff of the building can see it." }),
  ownerId: nullable(Id),
  total: Type.Integer({ description: "Current number of tickets in it." }),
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
    }),
    { description: `At most ${MAX_RELATED}, by number.` },
  ),
});
