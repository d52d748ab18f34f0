/**
 * Passkeys (WebAuthn) replace the password. The device asks for a fingerprint or a PIN, so they count as two factors.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, Id, line, nullable, Time } from "#shared/fields";
import { loginParams } from "../accounts/contract.ts";
import { TokensSchema } from "../schemas.ts";

const Options = (method: string) =>
  Type.Object({
    options: Type.Record(Type.String(), Type.Unknown(), {
      description: `The publicKey argument of navigator.credentials.${method}, in JSON form.`,
    }),
  });

const bytes = (maxLength: number) => Type.String({ minLength: 1, maxLength });
const head = {
  id: bytes(1_400),
  rawId: bytes(1_400),
  type: Type.Literal("public-key"),
  clientExtensionResults: Type.Object({}),
};
const Created = Type.Object({
  ...head,
  response: Type.Object({
    clientDataJSON: bytes(4_000),
    attestationObject: bytes(20_000),
    transports: Type.Optional(
      Type.Array(Type.String({ maxLength: 40 }), { maxItems: 10 }),
    ),
  }),
});
const Signed = Type.Object({
  ...head,
  response: Type.Object({
    clientDataJSON: bytes(4_000),
    authenticatorData: bytes(4_000),
    signature: bytes(4_000),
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
    result: Options("create"),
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
    params: { name: line(80), credential: Created },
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
      "Start a login with a passkey. The response is the same for everybody; the device knows the account",
    access: "public",
    params: {},
    result: Options("get"),
    rest: { method: "POST", path: "/auth/passkey/options" },
  }),
  passkeyLogin: action({
    summary: "Log in with the device's signature",
    access: "public",
    params: { credential: Signed, device: loginParams.device },
    result: TokensSchema,
    rest: {
      method: "POST",
      path: "/auth/passkey/login",
      session: "opens",
      problems: [401],
    },
  }),
};
