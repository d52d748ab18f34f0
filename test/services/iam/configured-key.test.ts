/** Tests the iam service with a signing key from the setting JWT_PRIVATE_KEY. */
import { generateKeyPairSync } from "node:crypto";
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../../services/iam/iam.service.ts";
import { setUpService } from "../../support/services/service.ts";

const pem = generateKeyPairSync("ed25519").privateKey.export({
  format: "pem",
  type: "pkcs8",
});
const iam = await setUpService(schema, {
  env: { JWT_PRIVATE_KEY: Buffer.from(pem).toString("base64") },
});

it("rejects a rotation of the keys, and names the setting to replace", async () => {
  const admin = {
    userId: newId(),
    sessionId: newId(),
    roles: [{ role: "admin", buildingId: null }],
    memberships: [],
  };
  const before = await iam.call("iam.jwks", {});
  await expect(iam.as(admin)("iam.rotateKeys", { revoke: true })).rejects.toThrow(
    "JWT_PRIVATE_KEY",
  );
  expect(await iam.call("iam.jwks", {})).toEqual(before);
});
