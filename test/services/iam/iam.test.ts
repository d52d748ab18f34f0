/**
 * Tests the iam service: registration, tokens, memberships, the first administrator, and an operator's account
 * commands.
 */
import { beforeAll, describe, expect, it } from "@jest/globals";
import { HOUR_MS, newId } from "#backbone/basics";
import { attemptCounters } from "#shared/access/attempt-limits";
import { makeAdmin, resetLogin } from "../../../services/iam/accounts/admin-commands.ts";
import {
  ensureFirstAdmin,
  needsFirstAdmin,
} from "../../../services/iam/accounts/first-admin.ts";
import schema from "../../../services/iam/iam.service.ts";
import { completeSessions } from "../../../services/iam/migrations/complete-accounts.ts";
import { hashPassword } from "../../../services/iam/passwords/hash.ts";
import { findUserByEmail, sessions, users } from "../../../services/iam/repository.ts";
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

describe("sessions", () => {
  const email = "rita@example.com";
  const logIn = () => iam.call("iam.login", { email, password });
  const refresh = ({ refreshToken }) => iam.call("iam.refresh", { refreshToken });
  const use = ({ accessToken: token }) =>
    iam.call("iam.authenticate", { token, isFresh: true });
  const rejects = (promise, code, data = {}) =>
    expect(promise).rejects.toMatchObject({ code, data });
  const wait = () => iam.clock.jump(13_000);
  const bySession = ({ refreshToken }) => ({ _id: refreshToken.split(".")[0] });
  beforeAll(async () => {
    const { id: userId } = await register(email);
    const { token } = await iam.call("iam.verificationToken", { userId });
    await iam.call("iam.verifyEmail", { token, password });
  });

  it("a refresh whose responses were lost can be repeated later, and tabs that do so together get the same new token", async () => {
    const held = await refresh(await logIn());
    const lostTokens = [];
    for (let count = 0; count < 2; count++) {
      lostTokens.push((await refresh(held)).refreshToken);
      // Another tab goes on with the access token that it has.
      if (count === 0) await use(held);
      wait();
    }
    const [first, second] = await Promise.all([refresh(held), refresh(held)]);
    expect(second.refreshToken).toBe(first.refreshToken);
    expect(new Set([...lostTokens, first.refreshToken]).size).toBe(3);
    await use(second);
    const next = await refresh(first);
    expect((await refresh(first)).refreshToken).toBe(next.refreshToken);
    await use(next);
  });

  it("the replaced access token stops working, and the replaced refresh token ends the session", async () => {
    const stolen = await logIn();
    const replaced = await refresh(stolen);
    wait();
    const current = await refresh(stolen);
    await rejects(use(replaced), "TOKEN_EXPIRED");
    await rejects(refresh(replaced), "REFRESH_TOKEN_REUSED");
    await rejects(use(current), "SESSION_ENDED");
    await rejects(refresh(current), "SESSION_ENDED", { reason: "token_reused" });
  });

  it("the previous token ends the session once its successor's access token was used, which writes only once", async () => {
    const stolen = await logIn();
    const current = await refresh(stolen);
    await iam.db.command({ profile: 2 });
    for (let count = 0; count < 5; count++) await use(current);
    await iam.db.command({ profile: 0 });
    const writes = { op: "update", ns: sessions(iam.db).namespace };
    const profile = iam.db.collection("system.profile", {
      readConcern: { level: "local" },
    });
    expect(await profile.countDocuments(writes)).toBe(1);
    wait();
    await rejects(refresh(stolen), "REFRESH_TOKEN_REUSED");
  });

  it("the upgrade completes the sessions of earlier releases, and keeps the values of the others", async () => {
    const [oldest, older] = [await logIn(), await logIn()];
    const stored = sessions(iam.db);
    await stored.updateOne(bySession(oldest), {
      $unset: { sessionVersion: 1, isPasswordOnly: 1 },
    });
    await stored.updateOne(bySession(older), {
      $set: { sessionVersion: 0 },
      $unset: { isPasswordOnly: 1 },
    });
    await completeSessions(iam.db, iam.broker.logger);
    expect(await stored.findOne(bySession(oldest))).toMatchObject({
      isPasswordOnly: false,
    });
    await use(await refresh(oldest));
    await rejects(refresh(older), "SESSION_ENDED");
  });

  it("a reset token can be checked without using it up, and only the holder of a session learns why it has ended", async () => {
    const session = await logIn();
    const { userId } = await use(session);
    const { token } = await iam.call("iam.resetToken", { userId });
    await iam.call("iam.checkReset", { token });
    await iam.call("iam.resetPassword", { token, password });
    await rejects(iam.call("iam.checkReset", { token }), "RESET_TOKEN_INVALID");
    await rejects(refresh(session), "SESSION_ENDED", { reason: "password_reset" });
    const guess = { refreshToken: `${bySession(session)._id}.guess` };
    expect((await refresh(guess).catch(({ data }) => data)).reason).toBeUndefined();
  });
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
