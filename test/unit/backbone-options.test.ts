import { expect, it } from "@jest/globals";
import { createRegistry } from "#shared/domain/registry";
import { backboneOptions } from "#shared/node/backbone";
import { contracts } from "../../services/contracts.ts";
import { readEnv } from "../../services/settings.ts";

it("a node restores the input of calls only if a domain of an earlier release may rely on that", () => {
  const env = readEnv({ NODE_ENV: "test" });
  const restores = (all) =>
    backboneOptions({ env, registry: createRegistry(all) }).restoreInput;
  const current = contracts.filter((one) => "restoreInput" in one);
  const earlier = { service: "parcels", events: {}, actions: {}, consumes: [] };
  expect([restores(current), restores([...current, earlier])]).toEqual([false, true]);
});
