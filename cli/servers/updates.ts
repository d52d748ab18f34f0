/**
 * Updates the MongoDB and RabbitMQ programs that Residents has downloaded. No package manager knows about them, so
 * Residents installs their security updates itself when it starts.
 */
import { existsSync } from "node:fs";
import { isProgramRunning } from "../system/leftovers.ts";
import { describeFailure, say, warn } from "../terminal/say.ts";
import { findDownload, type Update, withInstallLock } from "./install.ts";
import { findMongodUpdates } from "./mongod-download.ts";
import { findCondaUpdates } from "./rabbitmq-conda.ts";
import { findDebianUpdates } from "./rabbitmq-debian.ts";

/** Settings that may contain MONGO_URL and AMQP_URL. A server whose URL is set is external, so it is not updated. */
type ServerUrls = Readonly<Record<string, string | undefined>>;

export async function findUpdates(
  binDir: string,
  { MONGO_URL, AMQP_URL }: ServerUrls = process.env,
): Promise<Update[]> {
  if (!existsSync(binDir)) return [];
  return [
    ...(MONGO_URL ? [] : await findMongodUpdates(binDir)),
    ...(AMQP_URL
      ? []
      : [...findCondaUpdates(binDir), ...(await findDebianUpdates(binDir))]),
  ];
}

/**
 * Installs the available updates of the downloaded programs. A failed update only prints a warning and leaves the
 * current version in place, so the next start tries again.
 */
export async function updatePrograms(binDir: string, urls?: ServerUrls): Promise<void> {
  if ((await findUpdates(binDir, urls)).length === 0) return;
  await withInstallLock(binDir, async () => {
    for (const { finding, link, install } of await findUpdates(binDir, urls)) {
      if (isProgramRunning(findDownload(link) ?? link)) {
        warn(`${finding}; a start updates it once nothing runs it`);
        continue;
      }
      say(`${finding}; updating`);
      await install().catch((error: unknown) =>
        warn(`${finding}, and the update has failed: ${describeFailure(error)}`),
      );
    }
  }).catch((error: unknown) => warn(`No update is possible: ${describeFailure(error)}`));
}
