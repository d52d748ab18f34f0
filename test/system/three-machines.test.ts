/**
 * Tests docs/operators/several-machines.md by running its code blocks with the package, on three hosts that can reach
 * only each other.
 */
import { chmodSync, cpSync, globSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "@jest/globals";
import { VERSION } from "#shared/node/version";
import { ROOT } from "../../cli/installation/folders.ts";
import { ensureTool } from "../../scripts/testing/tools.ts";
import { findObstacle, isolate } from "../proof/faults/partitions/isolation.ts";
import { newFolder, PATH, shell, tarball } from "../support/fixtures/package.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";
import { itUnless } from "../support/linux.ts";

const SLOW_MS = 2_400_000;
const SUPPORT = join(ROOT, "test/support/machines");
const LOGS = join(ROOT, ".data/three-machines");
/**
 * The version to upgrade to, which is the same code with a higher number. Other tests run two real releases side by
 * side.
 */
const NEXT = VERSION.replace(/\d+$/, (patch) => String(Number(patch) + 1));
const defer = deferPerTest();

/**
 * Builds the packages of both versions, and fills a cache from which npm can install them offline.
 * @returns the environment variables for the hosts
 */
async function prepare(folder: string): Promise<NodeJS.ProcessEnv> {
  chmodSync(folder, 0o755);
  await ensureTool("caddy");
  await ensureTool("mongosh");
  cpSync(join(SUPPORT, "bin"), join(folder, "bin"), { recursive: true });
  cpSync(await tarball(defer), join(folder, "present.tgz"));
  await shell(
    folder,
    `tar xzf present.tgz
    for part in package package/dist; do npm pkg set version=${NEXT} --prefix $part; done
    tar czf next.tgz package
    mkdir trial; cd trial; npm init -y; npm install --omit-lockfile-registry-resolved=false --cache ${folder}/cache ../present.tgz
    rm -r node_modules/residents node_modules/.package-lock.json`,
  );
  return {
    PATH: `${folder}/bin:${PATH}`,
    NODE_EXTRA_CA_CERTS: join(folder, "ca.pem"),
    DO_NOT_TRACK: "1",
    npm_config_cache: join(folder, "cache"),
    npm_config_registry: (await shell(folder, "npm config get registry")).trim(),
    npm_config_offline: "true",
    npm_config_audit: "false",
    npm_config_update_notifier: "false",
  };
}

function keepLogs(folder: string): void {
  mkdirSync(LOGS, { recursive: true });
  const logs = ["*.log", "host?/{log/*/*.log,srv/journal,srv/residents/.data/logs/*}"];
  for (const file of globSync(logs, { cwd: folder }))
    cpSync(join(folder, file), join(LOGS, file.replace(/\/(.*\/)?/, "-")));
}

itUnless(await findObstacle())(
  "an installation grows from one server to three, and loses no data in a power cut or upgrade (logs: .data/three-machines)",
  async () => {
    const folder = newFolder(defer);
    defer(() => keepLogs(folder));
    const env = JSON.stringify(await prepare(folder));
    const seen = await isolate(join(SUPPORT, "follow-page.ts"), [folder, env]);
    const hosts = ["host1", "host2", "host3"];
    expect(seen.unusedBlocks).toEqual([]);
    expect(seen.openPorts).toEqual(hosts.map((host) => `${host}:3000`));
    expect(seen.readWithoutLogin).toBe("Unauthorized");
    expect(seen.stored.sort()).toEqual(seen.accepted.sort());
    expect(seen.trace).toMatchObject({ announced: seen.accepted.length, missing: [] });
    expect(seen.trace.deliveries).toBeGreaterThan(seen.trace.events);
    expect([...seen.findings, ...seen.upgrade.failures]).toEqual([]);
    for (const id of hosts)
      expect(seen.nodes).toContainEqual(expect.objectContaining({ id, version: NEXT }));
    expect(seen.selfChecks).toEqual(hosts);
  },
  SLOW_MS,
);
