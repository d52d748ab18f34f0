/** Declares the internal actions with which other services look up buildings, units and residents. */

import Type from "typebox";
import { BusinessHoursSchema } from "#shared/business-time";
import { action } from "#shared/contract";
import { byId, described, Id, NameSchema, nullable, Time } from "#shared/fields";
import { historySchema } from "#shared/value-history";
import { RelationSchema, ResidencySchema } from "./schemas.ts";

const UnitHistorySchema = Type.Object({
  id: Id,
  name: Type.String(),
  staircase: Type.Optional(Type.String()),
  share: nullable(Type.Integer()),
  shares: Type.Optional(historySchema(nullable(Type.Integer()))),
  inUse: Type.Optional(historySchema(Type.Boolean())),
  undoneRemovals: Type.Optional(Type.Array(Type.Object({ at: Time, undoneAt: Time }))),
});

const RecordId = Type.Optional(
  described(
    Id,
    "Identifies the person on the contact list. It stays the same when their name or e-mail address is corrected.",
  ),
);

const personFields = {
  recordId: RecordId,
  name: nullable(
    Type.String({
      description:
        "The name on the contact list. It is set only for people without a user account.",
    }),
  ),
  knownAs: Type.Optional(
    Type.Array(Type.String(), {
      description:
        "The person's other names: their names before a correction, and the names in their account and on the contact list.",
    }),
  ),
  formerUserId: Type.Optional(
    described(Id, "The id of the person's deleted user account."),
  ),
  relation: RelationSchema,
  from: nullable(
    Type.String({ description: "The person's first day in the unit, if known." }),
  ),
  to: nullable(
    Type.String({ description: "The person's last day in the unit, if known." }),
  ),
};
const OccupantSchema = Type.Object({
  unitId: Id,
  userId: nullable(Id),
  ...personFields,
  isListed: Type.Optional(
    Type.Boolean({
      description: "True if the user account belongs to a person on the contact list.",
    }),
  ),
  predecessors: Type.Optional(
    Type.Array(
      Type.Object({
        ...personFields,
        replacedAt: Time,
        replacedFrom: Type.String(),
        isConfirmed: Type.Optional(Type.Boolean()),
      }),
      {
        description:
          "The people whom this contact described before, oldest first. Each was overwritten with another name, whose first day is `replacedFrom`.",
      },
    ),
  ),
  since: described(Time, "When the person was added."),
  until: nullable(described(Time, "When the residency ended.")),
});
const InvitationSchema = Type.Object({
  email: Type.String(),
  name: nullable(Type.String()),
  unitId: Id,
  unitName: Type.String(),
  buildingId: Id,
  buildingName: Type.String(),
  timeZone: Type.String(),
  expiresAt: Time,
  acceptedBy: nullable(Id),
});

export const internalActions = {
  ownersOf: action({
    summary: "List the owners of a building's units",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({ userIds: Type.Array(Id) }),
  }),
  occupancy: action({
    summary:
      "List the units of a building with their owners and tenants over time, for billing",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({
      units: Type.Array(UnitHistorySchema),
      retiredUnits: Type.Optional(Type.Array(UnitHistorySchema)),
      people: Type.Array(OccupantSchema),
    }),
  }),
  listedAddresses: action({
    summary: "List the e-mail addresses on the contact list of some units, for billing",
    access: "internal",
    params: { buildingId: Id, unitIds: Type.Array(Id, { maxItems: 10_000 }) },
    result: Type.Object({
      people: Type.Array(
        Type.Object({
          unitId: Id,
          recordId: RecordId,
          name: Type.String(),
          email: Type.String(),
        }),
      ),
    }),
  }),
  forgetAddress: action({
    summary:
      "Delete the e-mail address of a deleted account from all contact lists. Owners and tenants stay on them by name",
    access: "internal",
    params: {
      email: Type.String({ maxLength: 254 }),
      account: Type.Optional(Type.Object({ userId: Id, displayName: Type.String() })),
    },
  }),
  showInvitation: action({
    summary:
      "Return the person and unit of an invitation, or null if it is no longer valid",
    access: "internal",
    params: byId,
    result: Type.Object({ invitation: nullable(InvitationSchema) }),
  }),
  acceptInvitation: action({
    summary:
      "Move in the owner of the invited address. null: the invitation is no longer valid",
    access: "internal",
    params: { id: Id, userId: Id },
    result: Type.Object({ residency: nullable(ResidencySchema) }),
  }),
  buildingName: action({
    summary: "Return the name of a building, or null if it does not exist",
    access: "internal",
    params: byId,
    result: Type.Object({ name: nullable(Type.String()) }),
  }),
  unitsOf: action({
    summary: "Return those ids that are units of the building",
    access: "internal",
    params: { buildingId: Id, unitIds: Type.Array(Id, { maxItems: 100 }) },
    result: Type.Object({ known: Type.Array(Id) }),
  }),
  placeNames: action({
    summary:
      "Return the names of units and buildings, for services that store copies (services/shared/directory)",
    access: "internal",
    params: {
      unitIds: Type.Optional(Type.Array(Id, { maxItems: 500 })),
      buildingIds: Type.Optional(Type.Array(Id, { maxItems: 500 })),
    },
    result: Type.Object({ names: Type.Array(NameSchema) }),
  }),
  unclaimedContacts: action({
    summary:
      "Return the e-mail addresses on the contact list that have not been used for a claim",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({ emails: Type.Array(Type.String()) }),
  }),
  homes: action({
    summary:
      "Return the units of a building in which the user is currently a verified resident",
    access: "internal",
    params: { userId: Id, buildingId: Id },
    result: Type.Object({ unitIds: Type.Array(Id) }),
  }),
  revokedAt: action({
    summary:
      "Return when a manager last revoked one of the user's residencies in a building",
    access: "internal",
    params: { userId: Id, buildingId: Id },
    result: Type.Object({ at: nullable(Time) }),
  }),
  residentSince: action({
    summary:
      "Return the units in which these people are verified residents, and since when",
    access: "internal",
    params: { userIds: Type.Array(Id, { maxItems: 100 }) },
    result: Type.Object({
      homes: Type.Array(
        Type.Object({ userId: Id, buildingId: Id, unitId: Id, since: Time }),
      ),
    }),
  }),
  pendingBuildings: action({
    summary: "Return the buildings in which a user's newest requests to join are pending",
    access: "internal",
    params: { userId: Id },
    result: Type.Object({ buildingIds: Type.Array(Id) }),
  }),
  countClaims: action({
    summary:
      "Count the requests to join and the requests for a partner that wait in each of these buildings",
    access: "internal",
    params: { buildingIds: Type.Array(Id) },
    result: Type.Object({ counts: Type.Array(Type.Integer()) }),
  }),
  everResident: action({
    summary:
      "Return those of the users who have, had or will have a verified residency in a building",
    access: "internal",
    params: { buildingId: Id, userIds: Type.Array(Id) },
    result: Type.Object({ userIds: Type.Array(Id) }),
  }),
  contactOf: action({
    summary:
      "Return how to reach a resident: by their account, or by the contact list of the building",
    access: "internal",
    params: { userId: Id, buildingId: Id, unitId: Type.Optional(Id) },
    result: Type.Object({
      unitName: Type.Optional(
        Type.String({
          description:
            "The unit's name. It is returned only if the request has a `unitId`.",
        }),
      ),
      contact: nullable(
        Type.Object({
          name: Type.String(),
          email: nullable(Type.String()),
          phone: nullable(Type.String()),
        }),
      ),
    }),
  }),
  buildingIds: action({
    summary: "Return the ids of all buildings, and of those that are retired",
    access: "internal",
    params: {},
    result: Type.Object({
      ids: Type.Array(Id),
      retiredIds: Type.Array(Id),
    }),
  }),
  findRetired: action({
    summary:
      "Return the retired buildings among these buildings and the buildings of these units",
    access: "internal",
    params: { placeIds: Type.Array(Id) },
    result: Type.Object({ buildingIds: Type.Array(Id) }),
  }),
  addressOf: action({
    summary: "Return the name, address and time zone of a building",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({
      name: Type.String(),
      address: Type.String(),
      timeZone: Type.String(),
    }),
  }),
  listedNames: action({
    summary:
      "Return the address of a building and the names on its contact list, to be masked in texts. Empty if it does not exist",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({ address: Type.String(), names: Type.Array(Type.String()) }),
  }),
  listedAs: action({
    summary:
      "Return the entries of a building's contact list that are a new resident's, for billing",
    access: "internal",
    params: {
      buildingId: Id,
      unitId: Id,
      userId: Id,
      email: nullable(
        Type.String({
          description: "The account's e-mail address, or null if it is not verified.",
        }),
      ),
      displayName: Type.String({ description: "Ignored." }),
    },
    result: Type.Object({
      entries: Type.Array(Type.Object({ unitId: Id, name: Type.String() })),
      recordIds: Type.Optional(Type.Array(Id)),
      formerUserIds: Type.Optional(
        Type.Array(Id, {
          description:
            "The ids of the deleted user accounts that these contacts belonged to.",
        }),
      ),
    }),
  }),
  listLogins: action({
    summary:
      "Return the login of each residency that was ever verified, with its entries of the contact list, for billing",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({
      logins: Type.Array(
        Type.Object({
          userId: Id,
          displayName: Type.String(),
          email: nullable(
            Type.String({
              description: "The account's e-mail address, or null if it is not verified.",
            }),
          ),
          unitId: Id,
          unitName: Type.String(),
          relation: Type.String(),
          isCurrent: Type.Boolean(),
          entries: Type.Array(Type.Object({ unitId: Id, name: Type.String() })),
        }),
      ),
    }),
  }),
  hoursOf: action({
    summary: "Return the business hours of a building",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({
      timeZone: Type.String(),
      businessHours: BusinessHoursSchema,
    }),
  }),
  membership: action({
    summary:
      "Return the building of a unit, and whether the user is currently a verified resident of the unit",
    access: "internal",
    params: { userId: Id, unitId: Id },
    result: Type.Object({
      verified: Type.Boolean(),
      /**
       * The unit's building, which is returned even if the user is not a resident. It is null if the unit does not
       * exist.
       */
      buildingId: nullable(Id),
      timeZone: nullable(Type.String()),
      businessHours: nullable(BusinessHoursSchema),
      relation: nullable(RelationSchema),
    }),
  }),
};
