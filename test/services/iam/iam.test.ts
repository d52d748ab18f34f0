/**
 * Tests the iam service: registration, tokens, memberships, the first administrator, and an operator's account
 * commands.
 */
import { describe, expect, it } from "@jest/globals";
import { HOUR_MS, newId } from "#backbone/basics";
import { attemptCounters } from "#shared/access/attempt-limits";
import { makeAdmin, resetLogin } from "../../../services/iam/accounts/admin-commands.ts";
import {
  ensureFirstAdmin,
  needsFirstAdmin,
} from "../../../services/iam/accounts/first-admin.ts";
import schema from "../../../services/iam/iam.service.ts";
import { hashPassword } from "../../../services/iam/passwords/hash.ts";
import { findUserByEmail, users } from "../../../services/iam/repository.ts";
import { loginLimits } from "../../../services/iam/sessions/limits.ts";
import { residentVerified } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const iam = await setUpService(schema, {
  env: { ADMIN_PASSWORD: "correct horse battery" },
});
const password = "seven quiet owls in a barn";
const register = (email: string) =>
  iam.call("iam.register", { email, displayName: "Ann Oak" });

it("a user can register, verify their e-mail address and log in", async () => {
  const email = "ann@example.com";
  const { id: userId } = await register(email);
  expect(await iam.published("user.created", { email })).toMatchObject([{ userId }]);
  const { token } = await iam.call("iam.verificationToken", { userId });
  await iam.call("iam.verifyEmail", { token, password });
  const { accessToken } = await iam.call("iam.login", { email, password });
  expect(await iam.call("iam.authenticate", { token: accessToken })).toMatchObject({
    userId,
  });
});

it("rejects an expired access token, even if it was accepted before it expired", async () => {
  const login = { email: "cem@example.com", password };
  const { id: userId } = await register(login.email);
  const { token } = await iam.call("iam.verificationToken", { userId });
  await iam.call("iam.verifyEmail", { token, password });
  const { accessToken } = await iam.call("iam.login", login);
  const authenticate = () => iam.call("iam.authenticate", { token: accessToken });
  await authenticate();
  iam.clock.jump(HOUR_MS);
  await expect(authenticate()).rejects.toMatchObject({ code: "TOKEN_EXPIRED" });
});

it("a user's memberships follow residency events, and an older event that arrives late is ignored", async () => {
  const { id: userId } = await register("ben@example.com");
  const home = { buildingId: newId(), unitId: newId() };
  const verified = residentVerified({ userId, ...home });
  await iam.deliver("resident.verified", verified);
  expect(await iam.call("iam.getActor", { userId })).toMatchObject({
    memberships: [home],
  });

  const { residencyId } = verified;
  await iam.deliver("resident.unverified", {
    residencyId,
    userId,
    ...home,
    reason: "ended",
    actorId: userId,
    version: 2,
  });
  await iam.deliver("resident.verified", verified);
  expect(await iam.call("iam.getActor", { userId })).toMatchObject({ memberships: [] });
});

describe("the first administrator", () => {
  const { backbone } = iam.broker;
  const production = (ADMIN_PASSWORD: string) => ({
    ...backbone.env,
    NODE_ENV: "production" as const,
    ADMIN_PASSWORD,
  });

  it("the first administrator is not created again after their e-mail address has changed", async () => {
    const email = backbone.env.ADMIN_EMAIL;
    const renamed = await users(iam.db).updateOne(
      { email },
      { $set: { email: "ida@example.com" } },
    );
    expect(renamed.modifiedCount).toBe(1);
    await ensureFirstAdmin(backbone);
    expect(await findUserByEmail(iam.db, email)).toBeNull();
  });

  it.each([
    ["", "must be set"],
    ["password1234", "must be hard to guess"],
  ])(
    "production rejects ADMIN_PASSWORD %j, but only until the first administrator exists",
    async (weak, fault) => {
      const empty = backbone.client.db(`${iam.db.databaseName}_empty`);
      await expect(needsFirstAdmin(empty, production(weak))).rejects.toThrow(fault);
      expect(await needsFirstAdmin(iam.db, production(weak))).toBe(false);
    },
  );
});

describe("an operator's account commands", () => {
  const store = iam.broker.backbone.store("iam", { actorId: "repl:test" });
  const operatorPassword = "a password from the operator";
  const buildLogin = async (email: string) => ({
    email,
    passwordHash: await hashPassword(operatorPassword),
  });
  const promote = async (email: string) => {
    const login = await buildLogin(email);
    return store.inTransaction((tx) => makeAdmin(tx, login, "repl:test"));
  };
  const logIn = async (email: string, password: string) => {
    const { accessToken: token } = await iam.call("iam.login", { email, password });
    return { token, ...(await iam.call("iam.authenticate", { token })) };
  };
  const registerVerified = async (email: string) => {
    const { id: userId } = await register(email);
    const { token } = await iam.call("iam.verificationToken", { userId });
    await iam.call("iam.verifyEmail", { token, password });
  };

  it("makeAdmin replaces an unverified account's password with the one that the operator provides", async () => {
    const email = "cleo@example.com";
    await register(email);
    expect([await promote(email), await promote(email)]).toEqual([
      "created",
      "unchanged",
    ]);
    expect((await logIn(email, operatorPassword)).roles).toMatchObject([
      { role: "admin" },
    ]);
  });

  it("makeAdmin promotes a verified account and keeps its password", async () => {
    const email = "dan@example.com";
    await registerVerified(email);
    expect(await promote(email)).toBe("promoted");
    expect((await logIn(email, password)).roles).toMatchObject([{ role: "admin" }]);
  });

  it("resetLogin resets the password, second factor, sessions and lockout, without granting a role", async () => {
    const email = "eve@example.com";
    await registerVerified(email);
    const { token } = await logIn(email, password);
    const secondFactor = {
      secret: "",
      confirmedAt: new Date(),
      lastStep: 0,
      recovery: [],
    };
    await users(iam.db).updateOne({ email }, { $set: { secondFactor } });
    await attemptCounters(iam.db).insertMany(
      loginLimits(email, "").map(({ key, max }) => ({
        _id: key,
        count: max,
        until: new Date("2100-01-01"),
      })),
      { writeConcern: { w: "majority" } },
    );
    const login = await buildLogin(email);
    await store.inTransaction((tx) => resetLogin(tx, login));
    expect((await logIn(email, operatorPassword)).roles).toEqual([]);
    await expect(iam.call("iam.authenticate", { token, isFresh: true })).rejects.toThrow(
      /session/i,
    );
  });
});
