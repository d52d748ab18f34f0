/** Checks that the installed release is running, and that Node.js, MongoDB and RabbitMQ have their security updates. */
import { statSync } from "node:fs";
import { DAY_MS } from "#backbone/basics";
import { VERSION } from "#shared/node/version";
import { serviceCommand } from "../installation/command-line.ts";
import type { RunFile } from "../installation/run-file.ts";
import type { Update } from "../servers/install.ts";
import {
  BUNDLED_NODE,
  findPatch,
  isLater,
  LATEST,
  type Program,
} from "../servers/versions.ts";
import { Advice } from "../terminal/report.ts";
import { StartError } from "../terminal/say.ts";
import { REMEDIES } from "./remedies.ts";

/** Node.js publishes security fixes about once a quarter, so an older version probably lacks some. */
const MAX_NODE_AGE_DAYS = 90;

/** Fails if the package was replaced while the service was running, because `systemctl start` then does nothing. */
export function assertInstalledRelease({ version }: Pick<RunFile, "version">): void {
  if (version !== VERSION)
    throw new StartError(
      `Residents ${VERSION} is installed, but another release is still running`,
      `stop it (${serviceCommand("stop")}), and start it again`,
    );
}

/**
 * Warns if Node.js is more than 90 days old, or older than the one that Residents bundles. A container may run a later
 * version, whose release date is unknown. Its age is counted from `modifiedAt`, the time of its program's file.
 */
export function checkNode(
  now: Date,
  version: string = process.versions.node,
  modifiedAt: Date = statSync(process.execPath).mtime,
): string {
  if (isLater(BUNDLED_NODE.version, version))
    throw new Advice(
      `Node.js ${version} is behind ${BUNDLED_NODE.version}`,
      REMEDIES.updateNode,
    );
  const releasedAt = Math.max(
    Date.parse(BUNDLED_NODE.releasedOn),
    version === BUNDLED_NODE.version ? 0 : modifiedAt.getTime(),
  );
  const ageDays = Math.floor((now.getTime() - releasedAt) / DAY_MS);
  if (ageDays > MAX_NODE_AGE_DAYS)
    throw new Advice(
      `Node.js ${version} is ${ageDays} days old, and may lack security fixes`,
      REMEDIES.updateNode,
    );
  return `version ${version}`;
}

/**
 * Warns if MongoDB or RabbitMQ is older than the latest patch version that this release of Residents knows.
 * @param runningVersions the version of each server that has responded
 * @param updates the pending updates of the servers that Residents has downloaded itself
 */
export function checkVersions(
  runningVersions: ReadonlyMap<Program, string>,
  updates: readonly Pick<Update, "finding">[],
): string {
  if (updates.length > 0)
    throw new Advice(
      updates.map(({ finding }) => finding).join(", "),
      "restart the service, which installs the update; if this stays, journalctl -u residents says why",
    );
  const outdatedServers = [...runningVersions].flatMap(([program, version]) => {
    const patch = findPatch(program, version, LATEST);
    return patch ? `${program} ${version} is behind ${patch}` : [];
  });
  if (outdatedServers.length > 0)
    throw new Advice(
      outdatedServers.join(", "),
      "update it the way it was installed, and restart it; for a server that the start has downloaded, see docs/operators/upgrades.md#the-private-servers",
    );
  return "this release knows no later patch of the servers";
}
