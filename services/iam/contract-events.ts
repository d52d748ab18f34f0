/** Declares the events that the iam service publishes about user accounts. */
import Type from "typebox";
import { event, olderVersion, versionedEvent } from "#shared/contract";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";
import { deputyEvents } from "./deputies/contract.ts";
import { StaffRole } from "./roles/contract.ts";
import { RoleSchema } from "./schemas.ts";

const invitationFields = {
  invitationId: Id,
  buildingId: Id,
  locale: nullable(Type.String()),
  actorId: Type.String(),
};
const roleChangeFields = {
  userId: Id,
  role: RoleSchema,
  buildingId: nullable(Id),
  change: oneOf("granted", "revoked"),
  actorId: Type.String(),
  version: Type.Integer(),
  until: Type.Optional(
    described(
      Time,
      "The time at which the role ends. It is set only when a deputy gets the role.",
    ),
  ),
};
const RoleV1 = oneOf("admin", "manager", "staff", "resident", "provider");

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
    [olderVersion({ ...roleChangeFields, role: RoleV1 }, (payload) => payload)],
    {
      ...roleChangeFields,
      followsAdmission: Type.Optional(
        Type.Boolean({
          description:
            "True if the role changed because the marketplace admitted the provider to the building or ended that admission.",
        }),
      ),
    },
  ),
  ...deputyEvents,
  "user.deleted": event(
    {
      userId: Id,
      version: Type.Integer(),
      requestedBy: Type.Optional(
        described(
          oneOf("owner", "administrator"),
          "Absent if the address was never verified, or the deletion is repeated after a restore. No last e-mail is sent then.",
        ),
      ),
    },
    {
      erases: "userId",
    },
  ),
  "user.email_verified": event({ userId: Id, version: Type.Integer() }),
  // The invitation events contain neither the e-mail address nor the token. The notifications service fetches both when
  // it sends the e-mail.
  "staff_invitation.created": event({ ...invitationFields, role: StaffRole }),
  "manager_invitation.created": event(invitationFields),
  // An invitation to the staff has stopped working, because its sender has stopped managing the building.
  "staff_invitation.lapsed": event({ buildingId: Id, formerManagerId: Id }),
  // Somebody has tried to register, or change to, an address that already has an account. Only the account's owner is
  // informed, by e-mail.
  "registration.repeated": event({
    registrationId: Id,
    userId: Id,
    verified: Type.Boolean(),
  }),
  // Somebody has used "forgot password" with this account's address, or has verified an account that has no password.
  // The token is secret, so the notifications service fetches it instead of reading it from the event.
  "password_reset.created": event(
    {
      resetId: Id,
      userId: Id,
      firstPassword: Type.Optional(
        Type.Object(
          { email: Type.String(), version: Type.Integer() },
          {
            description:
              "Set if the account has no password yet. It has the address that was just verified, and the account's version.",
          },
        ),
      ),
    },
    { personal: { of: "userId", blank: { firstPassword: { email: "", version: 0 } } } },
  ),
  // A user or an administrator has asked to change an account's e-mail address. `isFree` is true if no verified account
  // uses the new address. In that case, the old and the new address each get an e-mail. The event contains no addresses
  // or tokens.
  "email_change.created": event({
    changeId: Id,
    userId: Id,
    isFree: Type.Boolean(),
    isOldUnverified: Type.Optional(
      Type.Boolean({
        description:
          "True if the old address was never verified. It gets no e-mail, because it may be a stranger's.",
      }),
    ),
  }),
  "user.second_factor_changed": event({
    userId: Id,
    change: oneOf("enabled", "disabled", "reset"),
    version: Type.Integer(),
    hasSecurityEvent: Type.Optional(
      Type.Boolean({
        description: "True if `user.security_changed` reports the same step.",
      }),
    ),
  }),
  "user.security_changed": event(
    {
      userId: Id,
      change: Type.String({
        description:
          "What has happened, such as `password_reset`, `passkey_added` or `logged_out`.",
      }),
      endsPush: Type.Optional(
        Type.Boolean({ description: "True if the user's push subscriptions end." }),
      ),
      sessionId: Type.Optional(
        described(Id, "Set if only this session and its push subscriptions end."),
      ),
      formerEmail: Type.Optional(
        Type.String({ description: "The address that an administrator has replaced." }),
      ),
    },
    { personal: { of: "userId", blank: { formerEmail: "" } } },
  ),
};
