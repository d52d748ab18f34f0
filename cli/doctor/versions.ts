/** Checks that the servers have their security updates. */
import type { Update } from "../servers/install.ts";
import { findPatch, LATEST, type Program } from "../servers/versions.ts";
import { Advice } from "../terminal/report.ts";

/** @param running the versions of the servers that have answered @param updates of our own downloads */
export function checkVersions(
  running: ReadonlyMap<Program, string>,
  updates: readonly Pick<Update, "finding">[],
): string {
  if (updates.length > 0)
    throw new Advice(
      updates.map(({ finding }) => finding).join(", "),
      "restart the service, which installs the update; if this stays, journalctl -u residents says why",
    );
  const behind = [...running].flatMap(([program, version]) => {
    const patch = findPatch(program, version, LATEST);
    return patch ? `${program} ${version} is behind ${patch}` : [];
  });
  if (behind.length > 0)
    throw new Advice(
      behind.join(", "),
      "update it the way it was installed, and restart it; for a server that the start has downloaded, see docs/operators/upgrades.md#the-private-servers",
    );
  return "this release knows no later patch of the servers";
}
