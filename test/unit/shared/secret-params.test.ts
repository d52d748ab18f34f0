/** Tests that every secret parameter is recognised. */
import { expect, it } from "@jest/globals";
import { hasSecretParam } from "#shared/secret-params";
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
