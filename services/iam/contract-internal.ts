/** Declares the internal actions with which other services look up accounts and tokens. */
import Type from "typebox";
import { HoldingKindSchema, heldItemFields } from "#shared/access/holdings-contract";
import { action } from "#shared/contract";
import { described, Id, NameSchema, nullable, oneOf, Time } from "#shared/fields";
import { ActorSchema, JwksSchema, RoleSchema } from "./schemas.ts";

export const internalActions = {
  administrators: action({
    summary: "List the platform's administrators",
    access: "internal",
    params: {},
    result: Type.Object({ userIds: Type.Array(Id) }),
  }),
  displayNames: action({
    summary:
      "Return people's names for services that store copies (services/shared/directory)",
    access: "internal",
    params: { userIds: Type.Array(Id, { minItems: 1, maxItems: 500 }) },
    result: Type.Object({ names: Type.Array(NameSchema) }),
  }),
  findRetired: action({
    summary: "Return the retired buildings among these ids, while residency is down",
    access: "internal",
    params: { placeIds: Type.Array(Id) },
    result: Type.Object({ buildingIds: Type.Array(Id) }),
  }),
  jwks: action({
    summary:
      "Return the public keys for access tokens (RFC 7517), for /.well-known/jwks.json",
    access: "internal",
    params: {},
    result: JwksSchema,
  }),
  authenticate: action({
    summary: "Return the owner of an access token with current roles and memberships",
    access: "internal",
    params: {
      token: Type.String(),
      isFresh: Type.Optional(
        Type.Boolean({
          description:
            "If true, the cache is bypassed. Use it when the user's roles or sessions have just changed.",
        }),
      ),
    },
    result: ActorSchema,
  }),
  getActor: action({
    summary: "Return a user with current roles and memberships",
    access: "internal",
    params: { userId: Id },
    result: ActorSchema,
  }),
  verificationToken: action({
    summary:
      "Return the token that verifies a user's e-mail address. notifications asks for it, so that no event contains it",
    access: "internal",
    params: { userId: Id },
    result: Type.Object({
      alreadyVerified: Type.Boolean(),
      token: Type.String(),
      email: Type.String(),
      expiresAt: Time,
    }),
  }),
  resetToken: action({
    summary:
      "Return the token that resets a user's password. notifications asks for it, so that no event contains it",
    access: "internal",
    params: { userId: Id },
    result: Type.Object({
      token: Type.String(),
      email: Type.Optional(
        Type.String({ description: "The only address that may get the token." }),
      ),
      expiresAt: Time,
    }),
  }),
  people: action({
    summary:
      "Return names, verified addresses and phone numbers of existing accounts, for people who decide about them",
    access: "internal",
    params: { userIds: Type.Array(Id, { minItems: 1, maxItems: 100 }) },
    result: Type.Object({
      people: Type.Array(
        Type.Object({
          userId: Id,
          displayName: Type.String(),
          email: nullable(Type.String()),
          phone: nullable(Type.String()),
        }),
      ),
    }),
  }),
  findAmong: action({
    summary:
      "Return those of some accounts whose name, address or phone number fits a text",
    access: "internal",
    params: {
      q: Type.String({ maxLength: 80 }),
      userIds: Type.Optional(
        Type.Array(Type.String({ maxLength: 36 }), {
          maxItems: 100_000,
          description: "The accounts to search. By default, all accounts are searched.",
        }),
      ),
      limit: Type.Integer({ minimum: 1, maximum: 100 }),
    },
    result: Type.Object({ userIds: Type.Array(Id) }),
  }),
  verifiedAccounts: action({
    summary: "Return the accounts that own these verified addresses",
    access: "internal",
    params: { emails: Type.Array(Type.String({ maxLength: 254 }), { maxItems: 500 }) },
    result: Type.Object({
      accounts: Type.Array(Type.Object({ userId: Id, email: Type.String() })),
    }),
  }),
  userExists: action({
    summary: "Check whether an account exists, and return its name",
    access: "internal",
    params: { userId: Id },
    result: Type.Object({
      exists: Type.Boolean(),
      displayName: Type.String(),
      /** The e-mail address, or null if the account does not exist or its address is not verified. */
      email: nullable(Type.String()),
    }),
  }),
  rolesOf: action({
    summary:
      "Return a user's roles, also those that need a second factor first, or null for a deleted account",
    access: "internal",
    params: { userId: Id },
    result: Type.Object({ roles: nullable(ActorSchema.properties.roles) }),
  }),
  previewLeaving: action({
    summary:
      "Return the reasons that people would keep after a leaving, and their roles and terms as deputy",
    access: "internal",
    params: {
      userIds: Type.Array(Id),
      buildingId: Type.Optional(Id),
      unitIds: Type.Array(Id, { description: "The units that the people leave." }),
      roles: Type.Array(RoleSchema, { description: "The roles that they lose." }),
      terms: described(
        oneOf("stay", "lose_trust", "end"),
        "`lose_trust` applies the rule for a removal, as a lost role always does. `end` ends all terms in the building, or everywhere.",
      ),
      deputyId: Type.Optional(
        described(Id, "Ends only this term, and names the person."),
      ),
      isEverybody: Type.Optional(
        Type.Boolean({
          description: "Adds the building's staff, providers and deputies.",
        }),
      ),
    },
    result: Type.Object({
      people: Type.Array(Type.Pick(ActorSchema, ["userId", "roles", "memberships"])),
      items: Type.Array(
        Type.Object({
          ...heldItemFields,
          kind: HoldingKindSchema,
          ends: Type.Boolean(),
        }),
      ),
    }),
  }),
  hasRole: action({
    summary: "Check whether a user has one of these roles in a building",
    access: "internal",
    params: { userId: Id, buildingId: Id, roles: Type.Array(RoleSchema) },
    result: Type.Object({ allowed: Type.Boolean() }),
  }),
};
