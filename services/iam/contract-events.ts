/** Events of accounts. */
import Type from "typebox";
import { event, olderVersion, versionedEvent } from "#shared/contract";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";
import { deputyEvents } from "./deputies/contract.ts";
import { StaffRole } from "./roles/contract.ts";
import { RoleSchema } from "./schemas.ts";

const invited = {
  invitationId: Id,
  buildingId: Id,
  locale: nullable(Type.String()),
  actorId: Type.String(),
};
const roleChange = {
  userId: Id,
  role: RoleSchema,
  buildingId: nullable(Id),
  change: oneOf("granted", "revoked"),
  actorId: Type.String(),
  version: Type.Integer(),
  until: Type.Optional(described(Time, "For deputies: their last moment.")),
};
const EarlierRole = oneOf("admin", "manager", "staff", "resident", "provider");

export const events = {
  "user.created": event(
    {
      userId: Id,
      email: Type.String(),
      displayName: Type.String(),
      locale: Type.String(),
      timeZone: Type.String(),
    },
    {
      personal: {
        of: "userId",
        blank: { email: "", displayName: "", locale: "en", timeZone: "UTC" },
      },
    },
  ),
  "user.updated": event(
    {
      userId: Id,
      changed: Type.Object({
        displayName: Type.Optional(Type.String()),
        email: Type.Optional(Type.String()),
        phone: Type.Optional(nullable(Type.String())),
        locale: Type.Optional(Type.String()),
        timeZone: Type.Optional(Type.String()),
      }),
      version: Type.Integer(),
    },
    { personal: { of: "userId", blank: { changed: {} } } },
  ),
  "user.role_changed": versionedEvent(
    [olderVersion({ ...roleChange, role: EarlierRole }, (payload) => payload)],
    {
      ...roleChange,
      followsAdmission: Type.Optional(
        Type.Boolean({ description: "A decision in the marketplace has caused it." }),
      ),
    },
  ),
  ...deputyEvents,
  "user.deleted": event(
    { userId: Id, version: Type.Integer() },
    {
      erases: "userId",
    },
  ),
  "user.email_verified": event({ userId: Id, version: Type.Integer() }),
  // Address and token are requested when the e-mail is sent.
  "staff_invitation.created": event({ ...invited, role: StaffRole }),
  "manager_invitation.created": event(invited),
  // Somebody has registered with an address that already has an account. Only its owner is informed, by e-mail.
  "registration.repeated": event({
    registrationId: Id,
    userId: Id,
    verified: Type.Boolean(),
  }),
  // Requested by somebody who knows the address. notifications asks for the token, so that no event contains it.
  "password_reset.created": event({ resetId: Id, userId: Id }),
  // Both addresses get an e-mail if the new one is free. No event contains the addresses or the tokens.
  "email_change.created": event({ changeId: Id, userId: Id, isFree: Type.Boolean() }),
  "user.second_factor_changed": event({
    userId: Id,
    change: oneOf("enabled", "disabled", "reset"),
    version: Type.Integer(),
  }),
};
