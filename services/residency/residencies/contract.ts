/**
 * Declares the actions with which managers list and search households. A household is a unit together with its people.
 */
import Type from "typebox";
import { DEFAULT_LIMIT, pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { described, Id, line, nullable, oneOf, Time } from "#shared/fields";
import { UnitFiguresSchema } from "#shared/unit-figures";
import { FirstDay, LastDay, RelationSchema, UnitLastDay } from "../schemas.ts";

export const PersonSchema = Type.Object({
  status: described(
    oneOf("listed", "invited", "upcoming", "joined", "left"),
    "The person's progress in joining the unit. `listed` and `invited` people are on the contact list, but have not joined with an account. `upcoming` means that the person has joined, but their first day is in the future. `left` means that a contact's last day has passed.",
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
      "When the person deleted their user account. They stay on the contact list as an owner or tenant.",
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
        described(
          line(80),
          "A part of a unit's name, or of a person's name or e-mail address.",
        ),
      ),
      unitId: Type.Optional(Id),
      billing: Type.Optional(
        Type.Boolean({
          description:
            "If true, each unit also has its balance and area, unless the billing service is unavailable. API keys can't use this option.",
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
          claims: count(
            "The number of requests to join that wait for a manager's decision.",
          ),
          joined: count("The number of verified and upcoming residencies."),
          invited: count("The number of contacts who were invited, but have not joined."),
          toInvite: count(
            "The number of contacts who have an e-mail address, but have neither joined nor been invited.",
          ),
          withoutEmail: count(
            "The number of contacts who have not joined and have no e-mail address, so they need a code.",
          ),
        },
        { description: "Counts for the whole building, not only for this page." },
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
            "The building's owners and tenants who are not charged fees, because their entry was deleted together with their user account. To resolve an entry, add the person as a contact with `continues`, or set the residency's last day.",
        },
      ),
    }),
    rest: { method: "GET", path: "/buildings/{id}/people" },
  }),
};
