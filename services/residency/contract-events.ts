/**
 * Declares the events that the residency service publishes. They contain no join codes, e-mail addresses or names of
 * people, except in free text that a manager or a resident has written.
 */
import Type from "typebox";
import { event } from "#shared/contract";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";
import { documentEvents } from "./documents/contract.ts";
import { MethodSchema, RelationSchema, ResidencyStatusSchema } from "./schemas.ts";

const version = Type.Integer();
const building = {
  buildingId: Id,
  name: Type.String(),
  address: Type.String(),
  timeZone: Type.String(),
};
const unit = {
  unitId: Id,
  buildingId: Id,
  name: Type.String(),
  floor: nullable(Type.Integer()),
  share: nullable(Type.Integer()),
  actorId: Type.String(),
  version,
};
const residency = { residencyId: Id, userId: Id, unitId: Id, buildingId: Id };
/** The unit's name is optional, because stored events of earlier releases don't have it. */
const unitName = Type.Optional(Type.String());
const actorAndVersion = { actorId: Type.String(), version };
const ChangedFields = Type.Array(Type.String(), {
  description: "Names of the changed fields.",
});

export const events = {
  ...documentEvents,
  "building.created": event({ ...building, managerId: Id }),
  "building.updated": event({
    ...building,
    managerId: Id,
    actorId: Id,
    version,
    changed: Type.Optional(ChangedFields),
    previousTimeZone: Type.Optional(
      Type.String({
        description:
          "The building's previous time zone. It is set only if the time zone was corrected.",
      }),
    ),
  }),
  "building.retired": event({ buildingId: Id, ...actorAndVersion }),
  "building.restored": event({ buildingId: Id, ...actorAndVersion }),
  "unit.created": event(unit),
  "unit.updated": event({ ...unit, changed: ChangedFields }),
  "unit.retired": event(unit),
  "unit.restored": event(unit),
  /**
   * Published when a spreadsheet import contains the floor areas of units. The billing service stores the areas from
   * this event, because the residency service does not keep them.
   */
  "unit_areas.imported": event({
    buildingId: Id,
    units: Type.Array(
      Type.Object({
        unitId: Id,
        area: Type.Integer({
          description: "The unit's area in hundredths of a square metre.",
        }),
      }),
    ),
    from: nullable(Type.String({ format: "date" })),
  }),
  "unit_code.created": event({
    codeId: Id,
    unitId: Id,
    buildingId: Id,
    maxUses: Type.Integer(),
    expiresAt: Time,
    actorId: Type.String(),
  }),
  "unit_code.revoked": event({
    codeId: Id,
    unitId: Id,
    buildingId: Id,
    actorId: Type.String(),
  }),
  // The event has only counts, so that the contacts' personal data stays out of the events.
  "contact_list.updated": event({
    buildingId: Id,
    added: Type.Integer(),
    changed: Type.Integer(),
    removed: Type.Integer(),
    actorId: Type.String(),
  }),
  // The event contains neither the e-mail address nor the token. The notifications service fetches both when it sends
  // the e-mail.
  "invitation.created": event({
    invitationId: Id,
    buildingId: Id,
    unitId: Id,
    locale: nullable(Type.String()),
    actorId: Type.String(),
  }),
  // Codes or invitations for these units have stopped working, because their creator has stopped managing the building.
  "invitation.lapsed": event({
    buildingId: Id,
    formerManagerId: Id,
    unitNames: Type.Array(Type.String(), { description: "The first 20 units." }),
    unitCount: Type.Integer(),
  }),
  // A resident asks the managers to add a partner. The event has neither the partner's name nor their address.
  "partner_request.created": event({ ...residency, unitName: Type.String(), version }),
  "partner_request.closed": event(
    {
      ...residency,
      outcome: oneOf("confirmed", "rejected", "withdrawn"),
      partnerName: Type.Optional(nullable(Type.String())),
      ...actorAndVersion,
    },
    { personal: { of: "userId", blank: { partnerName: null } } },
  ),
  "residency.created": event({
    ...residency,
    unitName,
    relation: RelationSchema,
    status: oneOf("pending", "verified", "rejected", "ended", "revoked"),
    version,
  }),
  // A request to join a unit has waited three days for a manager's decision. The event causes a single reminder to the
  // managers.
  "residency.waiting": event({ ...residency, unitName: Type.String(), version }),
  // A user can join this unit, because their verified e-mail address is on its contact list.
  "residency.offered": event({
    userId: Id,
    unitId: Id,
    unitName: Type.String(),
    buildingId: Id,
  }),
  // A residency was approved, but its first day is in the future. `resident.verified` is published on that day.
  "residency.planned": event({
    ...residency,
    relation: RelationSchema,
    from: Type.String(),
    ...actorAndVersion,
  }),
  "residency.updated": event({
    ...residency,
    relation: RelationSchema,
    status: ResidencyStatusSchema,
    from: nullable(Type.String()),
    to: nullable(Type.String()),
    ...actorAndVersion,
  }),
  "unit.assigned_to_user": event({
    unitId: Id,
    unitName: Type.String(),
    buildingId: Id,
    userId: Id,
    relation: RelationSchema,
    from: Time,
  }),
  "resident.verified": event({
    ...residency,
    unitName,
    timeZone: Type.Optional(Type.String({ description: "The building's time zone." })),
    relation: RelationSchema,
    method: MethodSchema,
    interruptedAt: Type.Optional(
      described(
        Time,
        "Set if this undoes a move-out: when the person had lost their access.",
      ),
    ),
    ...actorAndVersion,
  }),
  "resident.unverified": event(
    {
      ...residency,
      unitName,
      reason: oneOf("rejected", "ended", "revoked"),
      explanation: Type.Optional(
        nullable(
          Type.String({ description: "The reason that the manager has written." }),
        ),
      ),
      stays: Type.Optional(
        Type.Boolean({
          description: "True if the user still lives in another unit of the building.",
        }),
      ),
      isContinued: Type.Optional(
        Type.Boolean({
          description:
            "True if the residency ended only because the user account was deleted. The person stays on the contact list as an owner or tenant.",
        }),
      ),
      ...actorAndVersion,
    },
    { personal: { of: "userId", blank: { explanation: null } } },
  ),
  /** A resident leaves, and nobody has said whether the members of their household leave too. */
  "household.left_behind": event({ buildingId: Id, unitId: Id, unitName: Type.String() }),
  /** An owner or tenant has deleted their user account. They stay on the contact list, but without an e-mail address. */
  "contact.login_deleted": event({
    contactId: Id,
    buildingId: Id,
    unitId: Id,
    unitName: Type.String(),
    residencyId: nullable(Id),
  }),
};
