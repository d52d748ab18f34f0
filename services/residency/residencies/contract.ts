/**
 * Declares the actions with which managers list and search households. A household is a unit together with its people.
 */
import Type from "typebox";
import { DEFAULT_LIMIT, pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { described, Id, line, nullable, oneOf, Time } from "#shared/fields";
import { UnitFiguresSchema } from "#shared/unit-figures";
import { FirstDay, LastDay, RelationSchema, UnitLastDay } from "../schemas.ts";

const PersonSchema = Type.Object({
  status: described(
    oneOf("listed", "invited", "upcoming", "joined", "left"),
    "`upcoming`: has joined, but not moved in yet. `left`: is still on the contact list after the last day.",
  ),
  contactId: nullable(Id),
  residencyId: nullable(Id),
  userId: nullable(Id),
  name: nullable(Type.String()),
  email: nullable(Type.String()),
  phone: nullable(Type.String()),
  relation: RelationSchema,
  from: nullable(FirstDay),
  to: nullable(LastDay),
  invitedAt: nullable(Time),
  loginDeletedAt: nullable(
    described(
      Time,
      "They have deleted their login, and stay on the list as owner or tenant.",
    ),
  ),
});

export const HouseholdSchema = Type.Object({
  unitId: Id,
  unitName: Type.String(),
  floor: nullable(Type.Integer()),
  staircase: nullable(Type.String()),
  firstDay: nullable(Type.String({ format: "date" })),
  lastDay: UnitLastDay,
  share: nullable(Type.Integer()),
  people: Type.Array(PersonSchema),
  billing: Type.Optional(UnitFiguresSchema),
});

const count = (description: string) => Type.Integer({ description });

export const FoundHouseholdsSchema = Type.Object({
  items: Type.Array(
    Type.Object({
      buildingId: Id,
      unitId: Id,
      unitName: Type.String(),
      people: Type.Array(PersonSchema),
    }),
  ),
  isMore: Type.Boolean(),
});

export const peopleActions = {
  findHouseholds: action({
    summary:
      "Find units of the caller's buildings by a phone number, or by words that name a person, the building and the unit",
    access: "manager",
    params: { q: line(80) },
    result: FoundHouseholdsSchema,
  }),
  listHouseholds: action({
    summary:
      "List the units of a building by name, each with the people who are listed, invited or have joined",
    access: "manager",
    params: {
      id: Id,
      q: Type.Optional(
        described(line(80), "Part of a unit's name, or of a person's name or address."),
      ),
      unitId: Type.Optional(Id),
      billing: Type.Optional(
        Type.Boolean({
          description:
            "true: with each unit's balance and area, unless billing is unavailable. Not for API keys.",
        }),
      ),
      ...pagingParams,
      limit: Type.Optional(
        Type.Integer({ minimum: 1, maximum: 500, default: DEFAULT_LIMIT }),
      ),
    },
    result: Type.Object({
      ...pageOf(HouseholdSchema).properties,
      totals: Type.Object(
        {
          units: Type.Integer(),
          claims: count("Claims that wait for a decision."),
          joined: count("Residencies, also upcoming ones."),
          invited: count("People who were invited and have not joined."),
          toInvite: count("People with an address who were never invited."),
          withoutEmail: count("People who need a code."),
        },
        { description: "Of the whole building." },
      ),
      lostPayers: Type.Array(
        Type.Object({
          unitId: Id,
          unitName: Type.String(),
          residencyId: Id,
          relation: RelationSchema,
          deletedAt: Time,
        }),
        {
          description:
            "Units of the whole building whose owner or tenant was removed with their login under release 1.1.0 or earlier, and is not charged. Add the person again with `continues`, or set the residency's last day.",
        },
      ),
    }),
    rest: { method: "GET", path: "/buildings/{id}/people" },
  }),
};
