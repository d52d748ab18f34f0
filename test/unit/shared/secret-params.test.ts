/** Tests that every secret parameter is recognised, and that the portal stores no hash of one. */
import { expect, it } from "@jest/globals";
import { hasSecretParam } from "#shared/secret-params";
import {
  getIdempotencyKey,
  runUserAction,
} from "../../../portal/api/idempotency-keys.ts";
import { contracts } from "../../../services/contracts.ts";
import { buildRoutes } from "../../../services/gateway/routes.ts";
import { loginParams } from "../../../services/iam/accounts/contract.ts";
import { MailedToken, OldPassword, Password } from "../../../services/iam/schemas.ts";

it("recognises every parameter that is or contains a password, a second factor's code or a mailed token", () => {
  const secretSchemas = [Password, OldPassword, MailedToken, loginParams.code].map(
    (schema) => JSON.stringify(schema),
  );
  const secrets = buildRoutes(contracts).flatMap(({ action, def }) =>
    Object.entries(def.params.properties)
      .filter(([, schema]) =>
        secretSchemas.some((secret) => JSON.stringify(schema).includes(secret)),
      )
      .map(([name]) => ({ action, name })),
  );
  expect(secrets).toContainEqual({ action: "iam.disableSecondFactor", name: "code" });
  expect(secrets.filter(({ name }) => !hasSecretParam({ [name]: "" }))).toEqual([]);
});

it("the portal repeats a failed request with a secret under the same key, but stores no hash of that request", async () => {
  let stored = null;
  globalThis.sessionStorage = {
    getItem: () => stored,
    setItem: (_, text) => (stored = text),
  };
  const fail = (request, hasSecret) =>
    runUserAction(() => Promise.reject(getIdempotencyKey(request, hasSecret))).catch(
      (key) => key,
    );
  const key = await fail("password one", true);
  expect(await fail("password one", true)).toBe(key);
  expect(await fail("password two", true)).not.toBe(key);
  await fail("a ticket", false);
  const isHash = (name) => /^\d+$/.test(name);
  expect(Object.keys(JSON.parse(stored)).map(isHash).sort()).toEqual([
    false,
    false,
    true,
  ]);
});
