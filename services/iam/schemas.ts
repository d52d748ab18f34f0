/** Schemas that iam uses in parameters and results. */
import Type from "typebox";
import { Id, line, nullable, oneOf, patterned, resource, Time } from "#shared/fields";

export const RoleSchema = oneOf(
  "admin",
  "observer",
  "manager",
  "staff",
  "resident",
  "provider",
);
const RoleGrantSchema = Type.Object({
  role: RoleSchema,
  buildingId: nullable(Id),
});
const MembershipSchema = Type.Object({
  buildingId: Id,
  unitId: Id,
  relation: Type.String(),
});

export const Password = Type.String({
  minLength: 12,
  maxLength: 128,
  format: "password",
  description:
    "The length is counted after Unicode normalisation (NFKC), with all types of space treated alike. A password that is easy to guess is rejected with 422, such as a leaked password, a keyboard pattern, or the user's own name.",
});
/**
 * An existing password, as the user types it. The limit is higher than for a new password, because it applies before
 * Unicode normalisation, when an accented letter can take several characters.
 */
export const OldPassword = Type.String({ maxLength: 1_024 });
export const MailedToken = Type.String({ minLength: 20, maxLength: 2000 });
export const DisplayName = line(80);
export const Locale = Type.String({
  minLength: 2,
  maxLength: 100,
  format: "locale",
  examples: ["en"],
  description:
    "Language tag (BCP 47), such as en, de-AT or zh-Hant-TW. Languages without a translation get English.",
});
export const Phone = patterned(
  "^\\+[1-9][0-9]{6,14}$",
  "must be an E.164 phone number: +, country code, and the number without its leading zero and spaces, such as +4930901820",
  {
    examples: ["+4930901820"],
    description:
      "A phone number in E.164 format. It must be valid in its country's numbering plan.",
  },
);

export const ActorSchema = Type.Object({
  userId: Id,
  sessionId: Id,
  roles: Type.Array(RoleGrantSchema),
  memberships: Type.Array(MembershipSchema),
  locale: Type.Optional(Type.String()),
  keyId: Type.Optional(Id),
  isConfirmed: Type.Optional(Type.Boolean()),
});

export const UserSchema = Type.Object({
  ...resource,
  email: Type.String(),
  displayName: Type.String(),
  phone: nullable(Type.String()),
  locale: Type.String(),
  timeZone: Type.String(),
  pendingEmailChange: Type.Optional(
    Type.Object(
      {
        email: Type.String(),
        confirmed: Type.Array(oneOf("old", "new")),
        expiresAt: Time,
      },
      {
        description:
          "A change of address that waits for its links. Only `GET /users/me` shows it.",
      },
    ),
  ),
  emailVerified: Type.Boolean(),
  roles: Type.Array(RoleGrantSchema),
  memberships: Type.Array(MembershipSchema),
});

export const TokensSchema = Type.Object({
  accessToken: Type.String(),
  tokenType: Type.Literal("Bearer"),
  expiresIn: Type.Integer({
    description: "The lifetime of the access token, in seconds.",
  }),
  refreshToken: Type.String(),
});

export const JwksSchema = Type.Object({
  keys: Type.Array(
    Type.Object({
      kty: Type.String(),
      crv: Type.String(),
      x: Type.String(),
      kid: Type.String(),
      alg: Type.String(),
      use: Type.String(),
    }),
  ),
});
