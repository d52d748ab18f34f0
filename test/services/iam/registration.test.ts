/** Tests that only somebody who reads an address's e-mail ends up with the password of its account. */
import { describe, expect, it } from "@jest/globals";
import { HOUR_MS, newId } from "#backbone/basics";
import schema from "../../../services/iam/iam.service.ts";
import { completeAccounts } from "../../../services/iam/migrations/complete-accounts.ts";
import { removeOverwrittenPasswords } from "../../../services/iam/migrations/remove-overwritten-passwords.ts";
import { hashPassword, hasPassword } from "../../../services/iam/passwords/hash.ts";
import { users } from "../../../services/iam/repository.ts";
import { setUpService } from "../../support/services/service.ts";

const iam = await setUpService(schema);
const [HERS, OTHER] = ["violet harbour lantern", "granite meadow whistle"];
const admin = {
  userId: newId(),
  sessionId: newId(),
  roles: [{ role: "admin", buildingId: null }],
  memberships: [],
};

async function register() {
  const email = `olga.${newId().slice(-12)}@example.com`;
  return { email, userId: (await iam.call("iam.register", { email })).id };
}
/** Stores an unverified account with a password, as release 1.9.0 does, and upgrades it. */
async function registerAsEarlierRelease(password) {
  const account = await register();
  const passwordHash = await hashPassword(password);
  await users(iam.db).updateOne({ _id: account.userId }, { $set: { passwordHash } });
  await completeAccounts(iam.db, iam.broker.logger);
  return account;
}
const storesPassword = async ({ userId }) =>
  hasPassword(await users(iam.db).findOne({ _id: userId }));
async function verify({ userId }, params = {}) {
  const { token } = await iam.call("iam.verificationToken", { userId });
  return iam.call("iam.verifyEmail", { token, ...params });
}
const opens = ({ email }, password) =>
  iam.call("iam.login", { email, password }).then(
    () => true,
    (error) => (error.code === "WRONG_CREDENTIALS" ? false : Promise.reject(error)),
  );
const findInvitations = ({ userId }) =>
  iam.published("password_reset.created", { userId });
async function loadTokens({ userId }) {
  const { changeId } = (await iam.published("email_change.created", { userId })).at(-1);
  return (await iam.call("iam.emailChange", { userId, changeId })).change.tokens;
}

describe("registering", () => {
  it("rejects a password, and stores none", async () => {
    await expect(
      iam.call("iam.register", { email: "early@example.com", password: OTHER }),
    ).rejects.toMatchObject({ status: 422 });
    expect(await storesPassword(await register())).toBe(false);
  });

  it("creates one account after a double click", async () => {
    const params = { email: "twice@example.com" };
    await Promise.all([1, 2].map(() => iam.call("iam.register", params)));
    expect(await iam.published("user.created", params)).toHaveLength(1);
  });
});

it("a login to an unverified account fails like one to an unknown address", async () => {
  const { email } = await registerAsEarlierRelease(OTHER);
  const [unverified, unknown] = await Promise.all(
    [email, "nobody@example.com"].map((email) =>
      iam
        .call("iam.login", { email, password: OTHER })
        .catch(({ code, message }) => ({ code, message })),
    ),
  );
  expect(unverified).toEqual({
    code: "WRONG_CREDENTIALS",
    message: expect.stringContaining("link in the e-mail"),
  });
  expect(unknown).toEqual(unverified);
});

it("verifying with the token alone asks for a password, and a stranger's password from an earlier release doesn't work", async () => {
  const account = await registerAsEarlierRelease(OTHER);
  await verify(account);
  expect(await opens(account, OTHER)).toBe(false);
  expect(await findInvitations(account)).toMatchObject([
    { firstPassword: { email: account.email } },
  ]);
  const { token } = await iam.call("iam.resetToken", { userId: account.userId });
  await iam.call("iam.resetPassword", { token, password: HERS });
  expect(await opens(account, HERS)).toBe(true);
  expect(
    await iam.published("user.security_changed", { userId: account.userId }),
  ).toEqual([]);
});

describe("verifying with a password", () => {
  it("replaces a stranger's password and profile, and a weak password leaves the link usable", async () => {
    const account = await registerAsEarlierRelease(OTHER);
    await expect(verify(account, { password: "password1234" })).rejects.toMatchObject({
      code: "WEAK_PASSWORD",
    });
    const profile = { displayName: "Olga", locale: "de", timeZone: "Europe/Berlin" };
    expect(await verify(account, { password: HERS, ...profile })).toMatchObject(profile);
    expect([await opens(account, HERS), await opens(account, OTHER)]).toEqual([
      true,
      false,
    ]);
    expect(await iam.published("user.updated", { userId: account.userId })).toMatchObject(
      [{ changed: profile }],
    );
    expect(await findInvitations(account)).toEqual([]);
  });

  it("works with the first e-mail after a later registration, and only once", async () => {
    const account = await register();
    const { token } = await iam.call("iam.verificationToken", { userId: account.userId });
    await iam.call("iam.register", { email: account.email });
    await iam.call("iam.verifyEmail", { token, password: HERS });
    await expect(
      iam.call("iam.verifyEmail", { token, password: OTHER }),
    ).rejects.toMatchObject({ code: "EMAIL_ALREADY_VERIFIED" });
    await iam.call("iam.register", { email: account.email });
    expect(await opens(account, HERS)).toBe(true);
  });
});

describe("a change of address", () => {
  it.each([
    ["keeps a verified account's password", true],
    ["discards an unverified account's password, and asks for one", false],
  ])("by an administrator needs no login, and %s", async (_, isKept) => {
    const account = await registerAsEarlierRelease(HERS);
    if (isKept) await verify(account, { password: HERS });
    const email = `corrected.${account.email}`;
    await iam.as(admin)("iam.replaceEmail", { id: account.userId, email });
    await iam.call("iam.confirmEmail", { token: (await loadTokens(account)).new });
    expect(await opens({ email }, HERS)).toBe(isKept);
    expect(await findInvitations(account)).toMatchObject(
      isKept ? [] : [{ firstPassword: { email } }],
    );
  });

  it("that a user has asked for needs that user's login", async () => {
    const account = await register();
    await verify(account, { password: OTHER });
    const asOwner = iam.as({ ...admin, userId: account.userId, roles: [] });
    await asOwner("iam.changeEmail", {
      email: "resident@example.com",
      currentPassword: OTHER,
    });
    const tokens = await loadTokens(account);
    for (const call of [iam.call, iam.as(admin)])
      for (const token of [tokens.old, tokens.new])
        await expect(call("iam.confirmEmail", { token })).rejects.toMatchObject({
          code: "OWNER_LOGIN_NEEDED",
        });
    await asOwner("iam.confirmEmail", { token: tokens.old });
    expect(await asOwner("iam.confirmEmail", { token: tokens.new })).toMatchObject({
      changed: true,
    });
  });

  it("by an administrator is rejected if a verified account has the address, but not if an unverified one has it", async () => {
    const [account, other] = [await register(), await register()];
    const replace = () =>
      iam.as(admin)("iam.replaceEmail", { id: account.userId, email: other.email });
    await replace();
    await verify(other);
    await expect(replace()).rejects.toMatchObject({ code: "EMAIL_TAKEN" });
  });
});

it("the upgrade removes only the passwords of unverified accounts, and records who has started a change of address", async () => {
  const [overwritten, verified] = [await register(), await register()];
  await verify(verified, { password: HERS });
  const filter = { _id: { $in: [overwritten.userId, verified.userId] } };
  const stored = {
    passwordHash: await hashPassword(HERS),
    repeatedAt: new Date(Date.now() - HOUR_MS),
    emailChange: { id: newId(), email: "new@example.com", confirmed: [] },
  };
  for (const migrate of [removeOverwrittenPasswords, completeAccounts]) {
    await users(iam.db).updateMany(filter, { $set: stored });
    await migrate(iam.db, iam.broker.logger);
    expect([await storesPassword(overwritten), await opens(verified, HERS)]).toEqual([
      false,
      true,
    ]);
  }
  expect(await users(iam.db).find(filter).sort({ _id: 1 }).toArray()).toMatchObject([
    { emailChange: { isByAdmin: true } },
    { emailChange: { isByAdmin: false } },
  ]);
});

it("checking a verification link doesn't use it up, and tells a used link from an expired one", async () => {
  const [used, unused] = [await register(), await register()];
  const links = await Promise.all(
    [used, unused].map(({ userId }) => iam.call("iam.verificationToken", { userId })),
  );
  const check = () =>
    Promise.all(
      links.map(({ token }) =>
        iam.call("iam.checkVerification", { token }).then(
          () => "usable",
          ({ code }) => code,
        ),
      ),
    );
  expect(await check()).toEqual(["usable", "usable"]);
  await iam.call("iam.verifyEmail", { token: links[0].token, password: HERS });
  expect(await check()).toEqual(["EMAIL_ALREADY_VERIFIED", "usable"]);
  iam.clock.jump(25 * HOUR_MS);
  expect(await check()).toEqual(["EMAIL_ALREADY_VERIFIED", "VERIFICATION_TOKEN_EXPIRED"]);
});
