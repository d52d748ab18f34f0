/** Runs the code of another checkout in this process, with its own databases and vhost on the test servers. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ServiceBroker } from "moleculer";
import type { NodeOptions, World } from "#harness/cluster";
import type { Body } from "#harness/product";
import { testServers } from "#harness/servers";
import { listServiceNames } from "../../../cli/supervisor/nodes.ts";

export interface Release {
  world: World;
  services: string[];
  /** Imports the first of these files that exists in the checkout. Returns undefined if none exists. */
  load: (...files: string[]) => Promise<Body>;
  start: (
    services: readonly string[],
    options: Pick<NodeOptions, "env" | "clock">,
  ) => Promise<ServiceBroker>;
}

export async function openRelease(root: string): Promise<Release> {
  const load: Release["load"] = async (...files) => {
    const file = files.map((name) => join(root, name)).find(existsSync);
    return file && import(pathToFileURL(file).href);
  };
  const { createWorld } = await load(
    "test/harness/cluster.ts",
    "proof/world/cluster.ts",
    "test/support/cluster.ts",
  );
  const { contracts } = await load("services/contracts.ts");
  const settings = { RELAY_LEASE_MS: 5_000, REQUEST_TIMEOUT_MS: 60_000 };
  const world: World = await createWorld(settings, testServers());
  const loadSchema = async (name: string) =>
    (await load(`services/${name}/${name}.service.ts`)).default;
  return {
    world,
    services: listServiceNames(root),
    load,
    start: async (names, options) => {
      const services = await Promise.all(names.map(loadSchema));
      return world.startBroker({ contracts, services, ...options });
    },
  };
}
