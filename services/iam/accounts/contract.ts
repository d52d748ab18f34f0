/** Declares the actions for the security of an account: sessions, the second factor, and changing the e-mail address. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, command, Email, Id, line, nullable, oneOf, Time } from "#shared/fields";
import { MailedToken, OldPassword } from "../schemas.ts";

const SecondFactorCode = Type.String({
  minLength: 6,
  maxLength: 40,
  description: "Six digits from the authenticator app, or a recovery code.",
});
export const loginParams = {
  email: Type.String({ maxLength: 254 }),
  password: OldPassword,
  code: Type.Optional(SecondFactorCode),
  device: Type.Optional({
    ...line(80),
    description: "Name of this device in the list of sessions, such as Olga's phone.",
  }),
};
const RecoveryCodes = Type.Object({
  recoveryCodes: Type.Array(Type.String(), {
    description:
      "Each code can be used once, in place of a code from the authenticator app. The codes can't be shown again.",
  }),
});
const reauthenticationParams = {
  currentPassword: OldPassword,
  code: Type.Optional(SecondFactorCode),
};

export const SessionSchema = Type.Object({
  id: Id,
  device: nullable(Type.String()),
  ip: nullable(
    Type.String({ description: "The IP address from which the user logged in." }),
  ),
  createdAt: Time,
  lastUsedAt: Time,
  endedAt: nullable(Time),
});

export const accountActions = {
  listSessions: action({
    summary: "List the caller's sessions",
    access: "user",
    params: pagingParams,
    result: pageOf(
      Type.Object({
        ...SessionSchema.properties,
        current: Type.Boolean({
          description: "True for the session that made this request.",
        }),
      }),
    ),
    rest: { method: "GET", path: "/users/me/sessions" },
  }),
  endSession: action({
    summary:
      "End one of the caller's sessions, and the push subscriptions that it has registered",
    access: "user",
    params: byId,
    rest: { method: "DELETE", path: "/users/me/sessions/{id}", status: 204 },
  }),
  getSecondFactor: action({
    summary:
      "Show whether logins require a second factor, and whether the caller's role needs one",
    access: "user",
    params: {},
    result: Type.Object({
      enabled: Type.Boolean(),
      required: Type.Boolean({
        description:
          "True if the installation requires a second factor for one of the caller's roles. Without a second factor, the roles manager, observer and administrator then have no effect.",
      }),
      needsLogin: Type.Optional(
        Type.Boolean({
          description:
            "True if those roles have no effect in this session, because it began with only a password before the second factor was set up.",
        }),
      ),
      recoveryCodesLeft: Type.Integer(),
    }),
    rest: { method: "GET", path: "/users/me/second-factor" },
  }),
  beginSecondFactor: action({
    summary:
      "Start the setup of an authenticator app. Returns its secret, also as the content of a QR code; nothing is enabled yet",
    access: "user",
    params: reauthenticationParams,
    result: Type.Object({ secret: Type.String(), uri: Type.String() }),
    rest: { ...command("/users/me/second-factor"), perMinute: 10, shownOnce: true },
  }),
  confirmSecondFactor: action({
    summary:
      "Enable the second factor with a first code from the app. Returns the recovery codes",
    access: "user",
    params: { code: SecondFactorCode },
    result: RecoveryCodes,
    rest: {
      ...command("/users/me/second-factor/confirm"),
      perMinute: 10,
      shownOnce: true,
    },
  }),
  renewRecoveryCodes: action({
    summary: "Create new recovery codes; the old ones become invalid",
    access: "user",
    params: reauthenticationParams,
    result: RecoveryCodes,
    rest: {
      ...command("/users/me/second-factor/recovery-codes"),
      perMinute: 10,
      shownOnce: true,
    },
  }),
  disableSecondFactor: action({
    summary: "Disable the second factor with one of its codes",
    access: "user",
    params: reauthenticationParams,
    rest: { ...command("/users/me/second-factor/disable"), status: 204, perMinute: 10 },
  }),
  resetSecondFactor: action({
    summary:
      "Disable the second factor of somebody who has lost the app and the codes. They are notified, and their sessions, push subscriptions and passkeys end",
    access: "admin",
    params: byId,
    rest: { ...command("/users/{id}/second-factor/reset"), status: 204 },
  }),
  changeEmail: action({
    summary:
      "Request a change of the e-mail address. The old and the new address both get a link, and the change takes effect when both are confirmed. The response does not reveal whether the new address is in use",
    access: "user",
    params: {
      email: Email,
      currentPassword: OldPassword,
      code: Type.Optional(SecondFactorCode),
    },
    rest: { method: "POST", path: "/users/me/email", status: 202, perMinute: 5 },
  }),
  replaceEmail: action({
    summary:
      "Change the e-mail address of somebody who has lost access to the old one. It takes effect when the link sent to the new address is confirmed; the old address is notified",
    access: "admin",
    params: { id: Id, email: Email },
    rest: { ...command("/users/{id}/email"), status: 202 },
  }),
  confirmEmail: action({
    summary:
      "Confirm a change of the e-mail address with one of the two mailed tokens. It needs the access token of that account, unless an administrator has started the change",
    access: "public",
    params: { token: MailedToken },
    result: Type.Object({
      changed: Type.Boolean(),
      waitingFor: nullable(oneOf("old", "new")),
    }),
    rest: { method: "POST", path: "/auth/confirm-email", problems: [403] },
  }),
  emailChange: action({
    summary:
      "Return a pending change of address with its tokens. notifications asks for it, so that no event contains them",
    access: "internal",
    params: { userId: Id, changeId: Id },
    result: Type.Object({
      change: nullable(
        Type.Object({
          email: Type.String(),
          tokens: Type.Object({
            old: nullable(
              Type.String({
                description:
                  "The token for the old address, or null if that address needs no further confirmation.",
              }),
            ),
            new: Type.String(),
          }),
          expiresAt: Time,
        }),
      ),
    }),
  }),
};
