/** Events of residency. They contain no codes, addresses or names of people, except in what a manager has written. */
import Type from "typebox";
import { event } from "#shared/contract";
import { Id, nullable, oneOf, Time } from "#shared/fields";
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
/** Earlier versions do not send it. */
const unitName = Type.Optional(Type.String());
const byActor = { actorId: Type.String(), version };
const Changed = Type.Array(Type.String(), {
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
    changed: Type.Optional(Changed),
    previousTimeZone: Type.Optional(
      Type.String({ description: "Set if the time zone was corrected." }),
    ),
  }),
  "building.retired": event({ buildingId: Id, ...byActor }),
  "building.restored": event({ buildingId: Id, ...byActor }),
  "unit.created": event(unit),
  "unit.updated": event({ ...unit, changed: Changed }),
  "unit.retired": event(unit),
  "unit.restored": event(unit),
  /** A list of units has brought their areas, which billing keeps. */
  "unit_areas.imported": event({
    buildingId: Id,
    units: Type.Array(
      Type.Object({
        unitId: Id,
        area: Type.Integer({ description: "In hundredths of a square metre." }),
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
  // Only the number of people on the contact list; their identity is in no event.
  "contact_list.updated": event({
    buildingId: Id,
    added: Type.Integer(),
    changed: Type.Integer(),
    removed: Type.Integer(),
    actorId: Type.String(),
  }),
  // Address and token are requested when the e-mail is sent.
  "invitation.created": event({
    invitationId: Id,
    buildingId: Id,
    unitId: Id,
    locale: nullable(Type.String()),
    actorId: Type.String(),
  }),
  "residency.created": event({
    ...residency,
    unitName,
    relation: RelationSchema,
    status: oneOf("pending", "verified", "rejected", "ended", "revoked"),
    version,
  }),
  // A claim has been waiting for three days. Managers are reminded once.
  "residency.waiting": event({ ...residency, unitName: Type.String(), version }),
  // Somebody's verified address is on the contact list of a unit that they have not claimed.
  "residency.offered": event({
    userId: Id,
    unitId: Id,
    unitName: Type.String(),
    buildingId: Id,
  }),
  // The residency begins on a later day; resident.verified follows then.
  "residency.planned": event({
    ...residency,
    relation: RelationSchema,
    from: Type.String(),
    ...byActor,
  }),
  "residency.updated": event({
    ...residency,
    relation: RelationSchema,
    status: ResidencyStatusSchema,
    from: nullable(Type.String()),
    to: nullable(Type.String()),
    ...byActor,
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
    ...byActor,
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
          description: "Whether they still live in another unit of the building.",
        }),
      ),
      isContinued: Type.Optional(
        Type.Boolean({
          description:
            "Only the login has ended. The person stays on the contact list as owner or tenant.",
        }),
      ),
      ...byActor,
    },
    { personal: { of: "userId", blank: { explanation: null } } },
  ),
  /** An owner or tenant has deleted their login. Their entry stays, and has no e-mail address any more. */
  "contact.login_deleted": event({
    contactId: Id,
    buildingId: Id,
    unitId: Id,
    unitName: Type.String(),
    residencyId: nullable(Id),
  }),
};
