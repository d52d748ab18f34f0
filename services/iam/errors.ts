import {
  at,
  conflict,
  forbidden,
  invalid,
  rateLimited,
  unauthenticated,
} from "#backbone/basics";

export const EmailTakenError = conflict(
  "EMAIL_TAKEN",
  "An account with this e-mail address already exists.",
);
export const AlreadyVerifiedError = conflict(
  "EMAIL_ALREADY_VERIFIED",
  "This e-mail address is already verified. Log in.",
);
export const VerificationTokenError = invalid(
  "VERIFICATION_TOKEN_INVALID",
  "The verification token is invalid. Use the one from the latest e-mail.",
);
export const VerificationExpiredError = invalid(
  "VERIFICATION_TOKEN_EXPIRED",
  'The verification token has expired. Setting a new password with "forgot password" also verifies the address.',
);
export const ResetTokenError = invalid(
  "RESET_TOKEN_INVALID",
  "The reset token is invalid or was already used. Request a new e-mail.",
);
export const ResetExpiredError = invalid(
  "RESET_TOKEN_EXPIRED",
  "The reset token has expired. Request a new e-mail.",
);
/** The manager role can't be revoked, because this user is the building's main manager (its `managerId`). */
export const BuildingManagerError = conflict(
  "IS_BUILDING_MANAGER",
  "This person is the building's manager. Name another one first: PATCH /buildings/{id} with managerId.",
  (buildingId: string) => ({ buildingId }),
);
/**
 * The password is too easy to guess. The arguments are the name of the request's password field, and a sentence with
 * the reason.
 */
export const WeakPasswordError = invalid(
  "WEAK_PASSWORD",
  (_field: string, reason: string) => `This password is easy to guess: ${reason}`,
  (field) => at(`/${field}`, "is easy to guess"),
);
export const WrongPasswordError = invalid(
  "WRONG_PASSWORD",
  "The current password is wrong.",
  at("/currentPassword", "is wrong"),
);
export const ProofMissingError = invalid(
  "PROOF_MISSING",
  "Send the current password, or the signature of a passkey.",
  at("/currentPassword", "is required without `credential`"),
);
export const TooManyTriesError = rateLimited(
  "TOO_MANY_TRIES",
  (retryAfter: number) =>
    `Too many failed attempts. Try again in ${retryAfter} s, or reset the password.`,
  (retryAfter) => ({ retryAfter }),
);
export const WrongCredentialsError = unauthenticated(
  "WRONG_CREDENTIALS",
  "The e-mail address or password is wrong. If you have just registered, first open the link in the e-mail.",
);
export const SecondFactorNeededError = unauthenticated(
  "SECOND_FACTOR_NEEDED",
  "Also send a code from your authenticator app, or a recovery code, as `code`.",
);
export const SecondFactorUnreadableError = unauthenticated(
  "SECOND_FACTOR_UNREADABLE",
  "The server can't check the codes of your authenticator app. Use a recovery code, and then set up the app again.",
);
export const SecondFactorWrongError = unauthenticated(
  "SECOND_FACTOR_WRONG",
  "This code is wrong, expired or already used. Wait for the next one.",
);
export const SameEmailError = invalid(
  "SAME_EMAIL",
  "This is already your address.",
  at("/email", "is the current address"),
);
export const EmailTokenError = invalid(
  "EMAIL_TOKEN_INVALID",
  "This link is no longer valid: the change was completed or has expired. Request it again.",
);
export const OwnerLoginNeededError = forbidden(
  "OWNER_LOGIN_NEEDED",
  "Log in to the account that has asked for this change. If you did not ask for it, ignore the e-mail.",
);
export const KeyConfiguredError = conflict(
  "SIGNING_KEY_CONFIGURED",
  "The signing key comes from JWT_PRIVATE_KEY. Replace that setting on all nodes, and restart them.",
);
/**
 * One error for unknown or deleted passkeys and for wrong or outdated signatures, so that the response doesn't reveal
 * the cause.
 */
export const PasskeyInvalidError = unauthenticated(
  "PASSKEY_INVALID",
  "This passkey was not accepted. Try again, or log in with your password.",
);
export const TooManyPasskeysError = conflict(
  "TOO_MANY_PASSKEYS",
  (max: number) =>
    `The account already has ${max} passkeys, which is the maximum. Delete one first.`,
);
export const TokenInvalidError = unauthenticated(
  "TOKEN_INVALID",
  "The access token is invalid.",
);
export const TokenExpiredError = unauthenticated(
  "TOKEN_EXPIRED",
  "The access token has expired. Use the refresh token to get a new one.",
);
export const SessionEndedError = unauthenticated(
  "SESSION_ENDED",
  "The session has ended. Log in again.",
  (reason?: string) => (reason ? { reason } : {}),
);
export const RefreshReusedError = unauthenticated(
  "REFRESH_TOKEN_REUSED",
  "This refresh token was already used, so the session was ended for security. Log in again.",
);
export const RoleScopeError = invalid("ROLE_SCOPE", (message: string) => message);
export const OwnRoleError = forbidden(
  "OWN_ROLE",
  "You can't change your own roles. Ask another administrator.",
);
export const OwnSecondFactorError = forbidden(
  "OWN_SECOND_FACTOR",
  "You can't reset your own second factor. Turn it off with a code, or ask another administrator.",
);
export const DeputyPeriodError = invalid(
  "DEPUTY_PERIOD",
  (days: number) =>
    `A deputy's time must end in the future, after its beginning, and last at most ${days} days.`,
  at("/to", "is too early or too late"),
);
export const DeputyExistsError = conflict(
  "DEPUTY_EXISTS",
  "This person is already deputy in one of these buildings at that time. Change that entry instead.",
);
export const DeputyOfDeputyError = forbidden(
  "DEPUTY_OF_DEPUTY",
  "You manage one of these buildings only as a deputy. Its manager or an administrator can name somebody else.",
);
export const SecondFactorMissingError = conflict(
  "SECOND_FACTOR_MISSING",
  "Managers need a second factor. This person must set one up first.",
);
export const LastAdminError = conflict(
  "LAST_ADMIN",
  "The last administrator's role can't be revoked.",
);
/**
 * One error for invitations that are unknown, expired, withdrawn or used by somebody else, so that the response doesn't
 * reveal the cause.
 */
export const InvitationInvalidError = invalid(
  "INVITATION_INVALID",
  "This invitation is no longer valid. If you have already accepted it, log in; otherwise ask your building's manager for a new one.",
);
export const StaffInvitedError = rateLimited(
  "STAFF_INVITED_ALREADY",
  "An invitation was sent to this address less than a day ago. You can repeat it later.",
  (retryAfter: number) => ({ retryAfter }),
);
export const AccountNeededError = invalid(
  "ACCOUNT_NEEDED",
  "This address has no account yet. Choose a password and a name.",
  {
    errors: [
      { path: "/password", message: "is required" },
      { path: "/displayName", message: "is required" },
    ],
  },
);
