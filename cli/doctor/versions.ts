/** Checks that MongoDB and RabbitMQ have their security updates. */
import type { Update } from "../servers/install.ts";
import { findPatch, LATEST, type Program } from "../servers/versions.ts";
import { Advice } from "../terminal/report.ts";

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
