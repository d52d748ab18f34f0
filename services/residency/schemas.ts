/** Schemas that the residency service uses in parameters, results and events. */
import Type from "typebox";
import { BusinessHoursSchema } from "#shared/business-time";
import {
  closed,
  described,
  Id,
  line,
  nullable,
  oneOf,
  resource,
  Time,
} from "#shared/fields";

export const Name = line(120);
export const Address = line(300);
export const PersonName = line(80);
export const NameQuery = Type.Optional(
  Type.String({
    minLength: 1,
    maxLength: 80,
    format: "line",
    description:
      "A part of the name to search for. Differences such as case and spacing are ignored.",
  }),
);

export const RelationSchema = oneOf("owner", "tenant", "family");
/** The statuses of a residency. `upcoming` means that it is approved, but its first day is in the future. */
export const ResidencyStatusSchema = oneOf(
  "pending",
  "upcoming",
  "verified",
  "rejected",
  "ended",
  "revoked",
);
export const MethodSchema = oneOf("code", "contact", "review");

/** Builds the schema for a date that is meant in the building's time zone. */
export const Day = (description: string) =>
  Type.String({
    format: "date",
    description: `${description} In the building's time zone.`,
    examples: ["2026-03-01"],
  });
export const FirstDay = Day("First day in the unit.");
export const LastDay = Day("Last day in the unit.");
/** The optional parameters for a person's first and last day in a unit. */
export const stayParams = {
  from: Type.Optional(nullable(FirstDay)),
  to: Type.Optional(nullable(LastDay)),
};
const stay = { from: nullable(FirstDay), to: nullable(LastDay) };

export const Floor = Type.Integer({ minimum: -20, maximum: 300 });
export const Share = Type.Integer({
  minimum: 1,
  maximum: 100_000_000,
  description:
    "The unit's share of the building's common costs, on any scale that the building uses, such as thousandths or square metres.",
});

export const MAX_STAIRCASE_LENGTH = 60;
export const Staircase = line(MAX_STAIRCASE_LENGTH);
/** Builds the schema for a date that affects a unit's fees, such as the first day on which the unit is charged. */
export const feeDay = (description: string) =>
  Type.String({
    format: "date",
    pattern: "^(19|20|21)",
    errorMessage: "must be a day between 1900 and 2199, as 2026-01-31",
    description,
    examples: ["2026-01-01"],
  });

/**
 * The building's settings for newcomers: whether they can find it in the search, and how they can reach the management.
 */
export const newcomerParams = {
  contact: Type.Optional(
    nullable(
      Type.String({
        minLength: 1,
        maxLength: 200,
        format: "line",
        description:
          "How to reach the management, shown to everybody who finds the building.",
        examples: ["Rose Property Management, +49 30 901820"],
      }),
    ),
  ),
  findable: Type.Optional(
    Type.Boolean({
      description:
        "Whether newcomers can find the building by its name and address. Default: true.",
    }),
  ),
};

export const BuildingSchema = Type.Object({
  ...resource,
  name: Type.String(),
  address: Type.String(),
  timeZone: Type.String(),
  businessHours: BusinessHoursSchema,
  managerId: Id,
  contact: nullable(Type.String()),
  findable: Type.Boolean(),
  retiredAt: nullable(Time),
});
export const UnitLastDay = Type.Optional(
  nullable(
    Type.String({
      format: "date",
      description: "The unit is retired when this day has ended.",
    }),
  ),
);
export const UnitSchema = Type.Object({
  ...resource,
  buildingId: Id,
  name: Type.String(),
  floor: nullable(Type.Integer()),
  share: nullable(Type.Integer()),
  staircase: nullable(Type.String()),
  firstDay: nullable(Type.String({ format: "date" })),
  lastDay: UnitLastDay,
  retiredAt: nullable(Time),
});
export const CodeSchema = Type.Object({
  id: Id,
  unitId: Id,
  contactId: nullable(
    described(Id, "The listed person who may join with this personal code."),
  ),
  status: described(
    oneOf("open", "claim_only", "ended"),
    "`claim_only` means that a manager must confirm whoever uses the code, because of a move-out or a sale.",
  ),
  relation: nullable(RelationSchema),
  maxUses: Type.Integer(),
  uses: Type.Integer(),
  expiresAt: Time,
  revoked: Type.Boolean(),
  createdAt: Time,
});
export const ResidencySchema = Type.Object({
  ...resource,
  userId: Id,
  unitId: Id,
  unitName: Type.String(),
  buildingId: Id,
  buildingName: Type.String(),
  relation: RelationSchema,
  status: ResidencyStatusSchema,
  method: nullable(MethodSchema),
  reason: nullable(Type.String()),
  ...stay,
  isContinued: Type.Optional(
    Type.Boolean({
      description:
        "True if the residency has ended, but the person still owns or rents the unit. Either their user account was deleted and they stay on the contact list, or a new residency has replaced this one, because the unit was restored or the last day was corrected.",
    }),
  ),
  isFirstDayUnconfirmed: Type.Optional(
    Type.Boolean({
      description:
        "True if the first day may be that of the previous person. The resident then reads the unit's posts only since the verification, until a manager sends `from` again.",
    }),
  ),
  movedOut: Type.Optional(
    Type.Object(
      { lastDay: LastDay, isCertain: Type.Boolean() },
      {
        description:
          "Tells managers that a pending request comes from somebody who has moved out of this unit. `isCertain` is false if only the name matches, or if the former resident's details were erased.",
      },
    ),
  ),
  partners: Type.Optional(
    Type.Array(Type.Object({ name: Type.String() }), {
      description:
        "The people who were added at the resident's request. Lists of residencies leave them out.",
    }),
  ),
  partnerRequest: Type.Optional(
    nullable(
      Type.Object(
        { name: Type.String(), email: Type.String() },
        { description: "The person whom the resident has asked the managers to add." },
      ),
    ),
  ),
  claimant: Type.Optional(
    Type.Object(
      {
        displayName: Type.String(),
        email: nullable(Type.String()),
        phone: nullable(Type.String()),
      },
      {
        description:
          "The user's name and contact details. Only the building's managers get them, and only while the user's account exists.",
      },
    ),
  ),
});

export const ContactSchema = Type.Object({
  id: Id,
  unitId: Id,
  unitName: Type.String(),
  name: nullable(Type.String()),
  email: nullable(Type.String()),
  phone: nullable(Type.String()),
  relation: RelationSchema,
  ...stay,
  claimed: Type.Boolean({
    description: "True if a user has joined the unit as this contact.",
  }),
  lapsed: Type.Boolean({
    description:
      "True if the manager who entered the e-mail address no longer manages the building. The person then needs an invitation or a manager's approval to join.",
  }),
  invitedAt: nullable(Time),
  createdAt: Time,
});
const optionalText = (maxLength: number) => Type.Optional(Type.String({ maxLength }));
/**
 * One row of an imported contact list. The schema is deliberately loose: the import validates the values itself, so
 * that it can report all errors at once.
 */
export const ContactRowSchema = Type.Object(
  {
    email: Type.String({ maxLength: 254 }),
    unit: Type.String({ maxLength: 120 }),
    staircase: Type.Optional(Staircase),
    name: optionalText(200),
    phone: optionalText(40),
    relation: optionalText(40),
    from: optionalText(20),
    to: optionalText(20),
  },
  closed,
);

/** The maximum size of an imported spreadsheet, which is enough for about 20,000 rows of CSV. */
export const MAX_SPREADSHEET_BYTES = 2_000_000;
