/** Tests authenticator apps that were set up before the setting SECRETS_KEY got its value. */
import { expect, it } from "@jest/globals";
import { generate, generateSecret } from "otplib";
import schema from "../../../services/iam/iam.service.ts";
import { hashPassword } from "../../../services/iam/passwords/hash.ts";
import { users } from "../../../services/iam/repository.ts";
import { newRecoveryCodes } from "../../../services/iam/second-factor/codes.ts";
import { SecretCipher } from "../../../services/iam/second-factor/sealer.ts";
import { Keyring } from "../../../services/iam/sessions/keys.ts";
import { setUpService } from "../../support/services/service.ts";

const iam = await setUpService(schema, { env: { SECRETS_KEY: "A".repeat(43) } });
const password = "seven quiet owls in a barn";

/** Creates an account whose app's secret was encrypted with this key, and returns two ways to log in. */
async function setUpApp(email, key) {
  const { id: _id } = await iam.call("iam.register", { email });
  const passwordHash = await hashPassword(password);
  const [secret, { codes, hashes }] = [generateSecret(), newRecoveryCodes()];
  const sealed = new SecretCipher(Buffer.from(key)).encrypt(secret, _id);
  const now = new Date();
  const secondFactor = {
    secret: sealed,
    confirmedAt: now,
    lastStep: 0,
    recovery: hashes,
  };
  await users(iam.db).updateOne(
    { _id },
    { $set: { emailVerifiedAt: now, passwordHash, secondFactor } },
  );
  const logIn = (code) => iam.call("iam.login", { email, password, code });
  return {
    withApp: async () => logIn(await generate({ secret })),
    withRecovery: () => logIn(codes[0]),
  };
}

it("an app that was set up without SECRETS_KEY still logs in", async () => {
  const cipher = new SecretCipher(Buffer.from("A".repeat(43)));
  const keys = await Keyring.load(iam.db, "", {
    cipher,
    logger: console,
  });
  const { withApp } = await setUpApp("ann@example.com", keys.computeHmac("sealing", ""));
  expect(await withApp()).toHaveProperty("accessToken");
});

it("after SECRETS_KEY was replaced, the error asks for a recovery code, which logs in", async () => {
  const { withApp, withRecovery } = await setUpApp("ben@example.com", "B".repeat(43));
  await expect(withApp()).rejects.toMatchObject({ code: "SECOND_FACTOR_UNREADABLE" });
  expect(await withRecovery()).toHaveProperty("accessToken");
});
