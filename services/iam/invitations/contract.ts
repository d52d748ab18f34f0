/**
 * Declares the actions for invitations by e-mail. Accepting an invitation creates an account if necessary, and a
 * residency or a staff role. The iam service creates and checks the token in the link, while the residency service
 * stores the invitations to units.
 */
import Type from "typebox";
import { action } from "#shared/contract";
import { byId, Id, nullable, Time, TimeZone } from "#shared/fields";
import { DisplayName, Locale, MailedToken, Password } from "../schemas.ts";

export const invitationActions = {
  showInvitation: action({
    summary:
      "Show an invitation by its token, and whether its address already has an account",
    access: "public",
    params: { token: MailedToken },
    result: Type.Object({
      email: Type.String(),
      name: nullable(
        Type.String({
          description: "The invited person's name, as the manager entered it.",
        }),
      ),
      unitName: nullable(
        Type.String({
          description: "The name of the unit, or null if the invitation is for staff.",
        }),
      ),
      buildingName: Type.String(),
      role: nullable(
        Type.String({
          description:
            "The role that is offered, or null if the invitation is for a resident.",
        }),
      ),
      hasAccount: Type.Boolean({
        description:
          "True if the address already has a verified account. The invitation can then be accepted with the token alone.",
      }),
      isAccepted: Type.Boolean({
        description: "True if that account has already accepted the invitation.",
      }),
      expiresAt: Time,
    }),
    rest: { method: "POST", path: "/auth/show-invitation" },
  }),
  acceptInvitation: action({
    summary:
      "Accept an invitation. With a password and a name, it creates an account with a verified address; an existing account gets the residency or role",
    access: "public",
    params: {
      token: MailedToken,
      password: Type.Optional(Password),
      displayName: Type.Optional(DisplayName),
      locale: Type.Optional(Locale),
      timeZone: Type.Optional(TimeZone),
    },
    result: Type.Object({
      created: Type.Boolean({ description: "True if a new account was created." }),
      buildingId: Id,
      residencyId: nullable(Id),
      unitId: nullable(Id),
      status: nullable(Type.String({ description: "Status of the residency." })),
      role: nullable(Type.String()),
    }),
    rest: { method: "POST", path: "/auth/accept-invitation" },
  }),
  invitationToken: action({
    summary:
      "Return the token of an invitation. notifications asks for it, so that no event contains it",
    access: "internal",
    params: byId,
    result: Type.Object({ token: Type.String() }),
  }),
};
