/** Tests that requests with secrets leave a line in the security log, and nothing that reveals a secret. */
import { randomBytes } from "node:crypto";
import { describe, expect, it, jest } from "@jest/globals";
import { HOUR_MS } from "#backbone/basics";
import { commandKey } from "#backbone/support";
import { SecretCipher } from "../../../services/iam/second-factor/sealer.ts";
import { Keyring } from "../../../services/iam/sessions/keys.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { world, rest, admin, broker, clock, ann } = await setUp(async (defer) => {
  const product = await openProduct(
    defer,
    {
      SECRETS_KEY: randomBytes(32).toString("base64"),
    },
    { services: ["ops"] },
  );
  return { ...product, ann: await product.rest.newPerson(product.admin, "Ann") };
});
const iamDb = world.client.db(`${world.env.DB_PREFIX}_iam`);
const post = async (path, body, headers = {}) => {
  const response = await fetch(`${rest.url}/api/v1${path}`, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify(body),
  });
  return { response, body: await response.json().catch(() => undefined) };
};

describe("a password under an Idempotency-Key", () => {
  const responses = iamDb.collection("idempotency");
  const params = { email: "ann.new@example.com", currentPassword: ann.password };
  const changeEmail = async (body) => {
    const headers = { authorization: `Bearer ${ann.token}`, "idempotency-key": "1" };
    const { response, body: problem } = await post("/users/me/email", body, headers);
    return problem?.code ?? response.headers.get("idempotency-replayed");
  };
  const { _id, hash: fastHash } = commandKey({
    actorId: ann.id,
    action: "iam.changeEmail",
    key: "1",
    params,
  });

  it("is not stored as a fast hash, although a repeat is replayed and another password is rejected", async () => {
    expect([await changeEmail(params), await changeEmail(params)]).toEqual([
      null,
      "true",
    ]);
    expect(await changeEmail({ ...params, currentPassword: "another" })).toBe(
      "IDEMPOTENCY_KEY_REUSED",
    );
    expect((await responses.findOne({ _id })).hash).not.toBe(fastHash);
  });
});

describe("signing keys with SECRETS_KEY", () => {
  const logger = { warn: jest.fn() };
  const load = (db, secret) =>
    Keyring.load(db, "", {
      cipher: secret && new SecretCipher(Buffer.from(secret)),
      logger,
    });
  const createDb = (name) => ({ collection: () => iamDb.collection(name) });
  const listPlainKeys = (name) =>
    iamDb.collection(name).distinct("_id", { privateKey: /PRIVATE KEY/ });

  it("are stored encrypted from the first key on, and other nodes can read them", async () => {
    await rest.ok(200, rest.as(admin).post("/ops/keys/rotate", {}));
    expect(await listPlainKeys("signing_keys")).toEqual([]);
    expect((await load(iamDb, world.env.SECRETS_KEY)).jwks(clock())).toHaveLength(2);
  });

  it("are replaced if SECRETS_KEY is lost, and an earlier unencrypted key does not become valid again", async () => {
    const db = createDb("lost_keys");
    const plainKey = (await load(db, undefined)).signingKey;
    const keyring = await load(db, "lost secret");
    expect(keyring.signingKey.kid).toBe(plainKey.kid);
    await keyring.rotate(new Date(), false);
    const newKeyring = await load(db, "new secret");
    expect(newKeyring.jwks(new Date()).map(({ kid }) => kid)).toEqual([
      newKeyring.signingKey.kid,
    ]);
    expect(newKeyring.signingKey.kid).not.toBe(plainKey.kid);
    expect(logger.warn).toHaveBeenLastCalledWith(
      expect.stringContaining("another SECRETS_KEY"),
    );
  });
});

it("logs logins, a denied request, a reused refresh token and a lockout with the user's id, and nothing that was typed", async () => {
  const { securityLog } = broker.getLocalService("api");
  securityLog.flush();
  const info = jest.spyOn(broker.getLogger("security"), "info");
  const login = (email, password) => post("/auth/login", { email, password });
  const { refreshToken, accessToken } = (await login(ann.email, ann.password)).body;
  await post("/ops/keys/rotate", {}, { authorization: `Bearer ${accessToken}` });
  const { body: next } = await post("/auth/refresh", { refreshToken });
  await post("/auth/refresh", { refreshToken: next.refreshToken });
  clock.jump(HOUR_MS);
  await post("/auth/refresh", { refreshToken });
  await login("nobody@example.com", "a guess");
  for (let count = 0; count < 11; count++) await login(ann.email, "a guess");
  securityLog.flush();
  const sender = `user=${ann.id} ip=127.0.0.1`;
  expect(info.mock.calls.flat()).toEqual([
    `POST /api/v1/auth/login 200 OK ${sender}`,
    `POST /api/v1/ops/keys/rotate 403 FORBIDDEN ${sender}`,
    `POST /api/v1/auth/refresh 401 REFRESH_TOKEN_REUSED ${sender}`,
    "POST /api/v1/auth/login 401 WRONG_CREDENTIALS user=- ip=127.0.0.1",
    `POST /api/v1/auth/login 401 WRONG_CREDENTIALS ${sender}`,
    `POST /api/v1/auth/login 429 TOO_MANY_TRIES ${sender}`,
    `POST /api/v1/auth/login 401 WRONG_CREDENTIALS ${sender} (9 more in the last minute)`,
  ]);
});

it("logs whose account a token from an e-mail has verified, reset or moved", async () => {
  await rest.renew(admin);
  const info = jest.spyOn(broker.getLogger("security"), "info").mockClear();
  const { id: userId } = await rest.newPerson(admin, "Bea");
  const { token } = await broker.call("iam.resetToken", { userId });
  await post("/auth/reset-password", { token, password: "seven quiet owls in a barn" });
  await rest.as(admin).post(`/users/${userId}/email`, { email: "bea@example.org" });
  const { emailChange } = await iamDb.collection("users").findOne({ _id: userId });
  const { change } = await broker.call("iam.emailChange", {
    userId,
    changeId: emailChange.id,
  });
  await post("/auth/confirm-email", { token: change.tokens.new });
  for (const route of ["verify-email", "reset-password", "confirm-email"])
    expect(info).toHaveBeenCalledWith(
      expect.stringMatching(`/auth/${route} 20. OK user=${userId} `),
    );
});
