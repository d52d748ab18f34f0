/** Tests the options that a node passes to the library. */
import { expect, it } from "@jest/globals";
import { createRegistry } from "#shared/domain/registry";
import { backboneOptions } from "#shared/node/backbone";
import { resolveSettings } from "../../../mixins/settings.ts";
import { contracts } from "../../../services/contracts.ts";
import { readEnv } from "../../../services/settings.ts";

it("the compatibility option restoreInput is enabled only if the node runs a domain written for an earlier release", () => {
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

it("awaited inserts are delayed only if the node runs a domain written for an earlier release", () => {
  const env = readEnv({ NODE_ENV: "test" });
  const resolve = (nodeContracts) =>
    resolveSettings(backboneOptions({ env, registry: createRegistry(nodeContracts) }));
  const current = contracts.filter((contract) => "delayInserts" in contract);
  const legacyContract = {
    service: "parcels",
    events: {},
    actions: {},
    consumes: [],
    restoreInput: false,
  };
  const lenient = { rejectsUndefinedFilters: false, requiresEntityFields: false };
  expect(resolve(current)).toMatchObject({ sendsInserts: true, ...lenient });
  expect(resolve([...current, legacyContract])).toMatchObject({
    sendsInserts: false,
    ...lenient,
  });
});
