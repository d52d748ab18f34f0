/** Tests the options that a node passes to the library. */
import { expect, it } from "@jest/globals";
import { createRegistry } from "#shared/domain/registry";
import { backboneOptions } from "#shared/node/backbone";
import { contracts } from "../../services/contracts.ts";
import { readEnv } from "../../services/settings.ts";

it("a node restores the input of calls only if a domain of an earlier release may rely on that", () => {
  const env = readEnv({ NODE_ENV: "test" });
  const isRestoreEnabled = (nodeContracts) =>
    backboneOptions({ env, registry: createRegistry(nodeContracts) }).restoreInput;
  const current = contracts.filter((contract) => "restoreInput" in contract);
  const legacyContract = { service: "parcels", events: {}, actions: {}, consumes: [] };
  expect([
    isRestoreEnabled(current),
    isRestoreEnabled([...current, legacyContract]),
  ]).toEqual([false, true]);
});
