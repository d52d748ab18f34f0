/**
 * Declares the actions for passkeys (WebAuthn), with which users log in without a password. The device asks for a
 * fingerprint or a PIN, so such a login needs no separate second factor.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, Id, line, nullable, Time } from "#shared/fields";
import { loginParams } from "../accounts/contract.ts";
import { TokensSchema } from "../schemas.ts";

const buildOptionsSchema = (method: string) =>
  Type.Object({
    options: Type.Record(Type.String(), Type.Unknown(), {
      description: `The publicKey argument of navigator.credentials.${method}, in JSON form.`,
    }),
  });

const encodedBytes = (maxLength: number) => Type.String({ minLength: 1, maxLength });
const credentialFields = {
  id: encodedBytes(1_400),
  rawId: encodedBytes(1_400),
  type: Type.Literal("public-key"),
  clientExtensionResults: Type.Object({}),
};
const RegistrationCredential = Type.Object({
  ...credentialFields,
  response: Type.Object({
    clientDataJSON: encodedBytes(4_000),
    attestationObject: encodedBytes(20_000),
    transports: Type.Optional(
      Type.Array(Type.String({ maxLength: 40 }), { maxItems: 10 }),
    ),
  }),
});
export const LoginCredential = Type.Object({
  ...credentialFields,
  response: Type.Object({
    clientDataJSON: encodedBytes(4_000),
    authenticatorData: encodedBytes(4_000),
    signature: encodedBytes(4_000),
    userHandle: Type.Optional(nullable(Type.String({ maxLength: 200 }))),
  }),
});
export const PasskeySchema = Type.Object({
  id: Id,
  name: Type.String(),
  createdAt: Time,
  lastUsedAt: nullable(Time),
});

export const passkeyActions = {
  passkeyOptions: action({
    summary: "Start adding a passkey to the caller's account",
    access: "user",
    params: { currentPassword: loginParams.password, code: loginParams.code },
    result: buildOptionsSchema("create"),
    rest: {
      method: "POST",
      path: "/users/me/passkeys/options",
      perMinute: 10,
      shownOnce: true,
    },
  }),
  createPasskey: action({
    summary: "Add the passkey created by the device",
    access: "user",
    params: { name: line(80), credential: RegistrationCredential },
    result: PasskeySchema,
    rest: { method: "POST", path: "/users/me/passkeys", status: 201, perMinute: 10 },
  }),
  listPasskeys: action({
    summary: "List the passkeys of the caller's account",
    access: "user",
    params: pagingParams,
    result: pageOf(PasskeySchema),
    rest: { method: "GET", path: "/users/me/passkeys" },
  }),
  deletePasskey: action({
    summary: "Delete a passkey; its device can no longer log in with it",
    access: "user",
    params: byId,
    rest: { method: "DELETE", path: "/users/me/passkeys/{id}", status: 204 },
  }),
  passkeyLoginOptions: action({
    summary:
      "Start a login or a confirmation with a passkey. The response is the same for everybody; the device knows the account",
    access: "public",
    params: {},
    result: buildOptionsSchema("get"),
    rest: { method: "POST", path: "/auth/passkey/options", urgent: true },
  }),
  passkeyLogin: action({
    summary: "Log in with the device's signature",
    access: "public",
    params: { credential: LoginCredential, device: loginParams.device },
    result: TokensSchema,
    rest: {
      method: "POST",
      path: "/auth/passkey/login",
      session: "opens",
      problems: [401],
    },
  }),
};
