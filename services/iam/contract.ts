import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { type ActionsOf, action, defineContract, type EventsOf } from "#shared/contract";
import { allowStoredValue } from "#shared/domain/or-stored";
import {
  byId,
  creation,
  described,
  Email,
  Id,
  line,
  nullable,
  Time,
  TimeZone,
} from "#shared/fields";
import { accountActions, loginParams, SessionSchema } from "./accounts/contract.ts";
import { avatarActions } from "./avatars/contract.ts";
import { events } from "./contract-events.ts";
import { internalActions } from "./contract-internal.ts";
import { settings } from "./contract-settings.ts";
import { DeputySchema, deputyActions } from "./deputies/contract.ts";
import { invitationActions } from "./invitations/contract.ts";
import { LoginCredential, PasskeySchema, passkeyActions } from "./passkeys/contract.ts";
import { staffActions } from "./roles/contract.ts";
import {
  ActorSchema,
  DisplayName,
  JwksSchema,
  Locale,
  MailedToken,
  OldPassword,
  Password,
  Phone,
  RoleSchema,
  TokensSchema,
  UserSchema,
} from "./schemas.ts";

export { ActorSchema };

/**
 * The type of the job that deletes an account again after a backup was restored. The restore schedules this job for
 * every account that was deleted after the backup was made.
 */
export const DELETE_AGAIN_JOB = "delete-again";

/**
 * The Moleculer broadcast that tells all nodes to drop a user's cached permissions, because the user's roles or
 * sessions have changed. Its payload is `{ userId }`. Delivery is not guaranteed.
 */
export const SESSION_CHANGED = "iam.session.changed";

/**
 * The export of all data that is stored about a user. Other services contribute their part through their action
 * `exportPerson`.
 */
const ExportSchema = Type.Object({
  exportedAt: Time,
  account: UserSchema,
  pendingEmail: nullable(
    Type.String({
      description: "The new address of a change that has not been confirmed.",
    }),
  ),
  sessions: Type.Array(SessionSchema),
  passkeys: Type.Array(PasskeySchema),
  deputies: Type.Array(DeputySchema, {
    description: "The user's current and planned terms as a deputy manager.",
  }),
  avatar: nullable(Type.String({ description: "The profile picture as a data URL." })),
  services: Type.Record(Type.String(), Type.Unknown(), {
    description:
      "The data that the other services store about the user, keyed by the service's name.",
  }),
});

export const iam = defineContract({
  service: "iam",
  summary: "Accounts, sessions and roles.",
  settings,
  processing: {
    purpose: "People have an account, log in, and get access to what concerns them.",
    data: [
      "account",
      "sessions",
      "passkeys",
      "picture",
      "staff invitations",
      "times as deputy",
    ],
    afterDeletion: "Nothing.",
    expires: {
      sessions: { what: "log-ins", period: "30 days from the log-in" },
      staff_invitations: { what: "staff invitations", period: "14 days" },
      tries: { what: "failed log-ins", period: "15 minutes" },
      challenges: { what: "started passkey logins", period: "5 minutes" },
    },
  },
  schemas: {
    User: UserSchema,
    Tokens: TokensSchema,
    KeySet: JwksSchema,
    Deputy: DeputySchema,
    AccountExport: ExportSchema,
  },
  events,
  whilePaused:
    "Residents who were revoked or have moved out keep reading their building's data, and newly verified ones get no access.",
  consumes: [
    "resident.verified",
    "resident.unverified",
    "residency.updated",
    "building.created",
    "building.updated",
    "building.retired",
    "building.restored",
    "provider.updated",
  ],
  actions: {
    register: action({
      summary:
        "Register an account. An e-mail with a verification token follows. The response is the same for an address that already has an account; its owner gets an e-mail",
      access: "public",
      params: {
        email: Email,
        displayName: Type.Optional(
          described(DisplayName, "The default is the part of the address before the @."),
        ),
        locale: Type.Optional(Locale),
        timeZone: Type.Optional(TimeZone),
      },
      result: UserSchema,
      rest: creation("/auth/register", "/users/me"),
    }),
    checkVerification: action({
      summary:
        "Check whether a mailed token can still verify the e-mail address, without using it up",
      access: "public",
      params: { token: MailedToken },
      rest: { method: "POST", path: "/auth/check-verification", status: 204 },
    }),
    verifyEmail: action({
      summary:
        "Verify the e-mail address with the mailed token. It sets the password, and its profile replaces the registered one. Without a password, an e-mail for choosing one follows",
      access: "public",
      params: {
        token: MailedToken,
        password: Type.Optional(Password),
        displayName: Type.Optional(DisplayName),
        locale: Type.Optional(Locale),
        timeZone: Type.Optional(TimeZone),
      },
      result: UserSchema,
      rest: { method: "POST", path: "/auth/verify-email" },
    }),
    login: action({
      summary: "Log in, with a code if the account has a second factor",
      access: "public",
      params: loginParams,
      result: TokensSchema,
      rest: {
        method: "POST",
        path: "/auth/login",
        session: "opens",
        problems: [401, 403],
      },
    }),
    refresh: action({
      summary: "Exchange a refresh token for new tokens; each can be used once",
      access: "public",
      params: { refreshToken: Type.String({ minLength: 20, maxLength: 200 }) },
      result: TokensSchema,
      rest: { method: "POST", path: "/auth/refresh", session: "renews", problems: [401] },
    }),
    confirmSession: action({
      summary:
        "Confirm the session for five minutes, with the password and the second factor's code, or with a passkey",
      access: "user",
      params: {
        currentPassword: Type.Optional(OldPassword),
        code: loginParams.code,
        credential: Type.Optional(LoginCredential),
      },
      rest: { method: "POST", path: "/auth/confirm", status: 204, perMinute: 10 },
    }),
    logout: action({
      summary:
        "End the current session, and the push subscriptions that it has registered",
      access: "user",
      params: {},
      rest: { method: "POST", path: "/auth/logout", session: "ends", status: 204 },
    }),
    logoutAll: action({
      summary: "End all sessions and push subscriptions of the caller's account",
      access: "user",
      params: {},
      rest: { method: "POST", path: "/auth/logout-all", status: 204 },
    }),
    logoutUser: action({
      summary: "End all sessions and push subscriptions of a user",
      access: "admin",
      params: byId,
      rest: { method: "POST", path: "/users/{id}/logout-all", status: 204 },
    }),
    forgotPassword: action({
      summary:
        "Request an e-mail with a token for a new password. The response does not reveal whether the account exists",
      access: "public",
      params: { email: Email },
      rest: { method: "POST", path: "/auth/forgot-password", status: 202, perMinute: 10 },
    }),
    checkReset: action({
      summary:
        "Check whether a mailed token can still set a password, without using it up",
      access: "public",
      params: { token: MailedToken },
      rest: { method: "POST", path: "/auth/check-reset", status: 204 },
    }),
    resetPassword: action({
      summary: "Set a new password with the mailed token; all sessions end",
      access: "public",
      params: {
        token: MailedToken,
        password: Password,
        displayName: Type.Optional(
          described(
            DisplayName,
            "Replaces the account's name. Ask for it if the token, a JWT, has the claim `first: true`, because the owner may never have chosen a name.",
          ),
        ),
      },
      rest: { method: "POST", path: "/auth/reset-password", status: 204 },
    }),
    changePassword: action({
      summary: "Change the password; all sessions end, including this one",
      access: "user",
      params: { currentPassword: OldPassword, newPassword: Password },
      rest: { method: "POST", path: "/auth/change-password", status: 204 },
    }),
    ...accountActions,
    ...passkeyActions,
    ...avatarActions,
    ...invitationActions,
    ...staffActions,
    ...deputyActions,
    ...internalActions,
    deleteMe: action({
      summary:
        "Delete the caller's account permanently. Texts remain under `former resident`. Owners and tenants stay on the building's list by name, and still owe their fees. It needs a confirmed session",
      access: "user",
      params: {},
      rest: { method: "DELETE", path: "/users/me", status: 204 },
    }),
    exportMe: action({
      summary: "Export the caller's data from all services",
      access: "user",
      params: {},
      result: ExportSchema,
      rest: { method: "GET", path: "/users/me/export", perMinute: 6 },
    }),
    getMe: action({
      summary: "Show the caller's account",
      access: "user",
      params: {},
      result: UserSchema,
      rest: { method: "GET", path: "/users/me" },
    }),
    updateMe: action({
      summary: "Change the caller's account",
      access: "user",
      params: {
        displayName: Type.Optional(allowStoredValue(DisplayName)),
        phone: Type.Optional(nullable(Phone)),
        locale: Type.Optional(Locale),
        timeZone: Type.Optional(allowStoredValue(TimeZone)),
      },
      result: UserSchema,
      rest: { method: "PATCH", path: "/users/me" },
    }),
    listUsers: action({
      summary: "List accounts, newest first",
      access: "admin",
      params: {
        ...pagingParams,
        email: Type.Optional(Type.String({ maxLength: 254 })),
        q: Type.Optional(described(line(254), "Part of a name or an e-mail address.")),
      },
      result: pageOf(UserSchema),
      rest: { method: "GET", path: "/users" },
    }),
    getUser: action({
      summary: "Show a user account",
      access: "admin",
      params: byId,
      result: UserSchema,
      rest: { method: "GET", path: "/users/{id}" },
    }),
    deleteUser: action({
      summary:
        "Delete the account of somebody who can't log in or has died, permanently. It needs a confirmed session",
      access: "admin",
      params: byId,
      rest: { method: "DELETE", path: "/users/{id}", status: 204 },
    }),
    grantRole: action({
      summary:
        "Grant a role. manager, staff and provider apply to one building. The account's sessions end, unless it has this role in another building",
      access: "admin",
      worksWhenRetired: ({ role }) => role === "manager",
      params: { id: Id, role: RoleSchema, buildingId: Type.Optional(Id) },
      result: UserSchema,
      rest: { method: "POST", path: "/users/{id}/roles" },
    }),
    revokeRole: action({
      summary: "Revoke a role; the account's sessions end",
      access: "admin",
      worksWhenRetired: true,
      params: { id: Id, role: RoleSchema, buildingId: Type.Optional(Id) },
      rest: {
        method: "DELETE",
        path: "/users/{id}/roles/{role}",
        status: 204,
        query: ["buildingId"],
      },
    }),
    rotateKeys: action({
      summary:
        "Sign access tokens with a new key. The old keys remain valid for a day, or end at once with `revoke`. It is rejected if the setting JWT_PRIVATE_KEY holds the key",
      access: "admin",
      params: { revoke: Type.Optional(Type.Boolean()) },
      result: JwksSchema,
      rest: { method: "POST", path: "/ops/keys/rotate" },
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof iam> {}
  interface ActionTypes extends ActionsOf<typeof iam> {}
}
