/** No package manager knows the programs that we have downloaded, so a start brings their security updates. */
import { existsSync } from "node:fs";
import { isExecuted } from "../system/left-over.ts";
import { describeFailure, say, warn } from "../terminal/say.ts";
import { findDownload, installAlone, type Update } from "./install.ts";
import { findMongodUpdates } from "./mongod-download.ts";
import { findCondaUpdates } from "./rabbitmq-conda.ts";
import { findDebianUpdates } from "./rabbitmq-debian.ts";

/** A server whose URL is set is not ours. */
type Urls = Readonly<Record<string, string | undefined>>;

export async function findUpdates(
  binDir: string,
  { MONGO_URL, AMQP_URL }: Urls = process.env,
): Promise<Update[]> {
  if (!existsSync(binDir)) return [];
  return [
    ...(MONGO_URL ? [] : await findMongodUpdates(binDir)),
    ...(AMQP_URL
      ? []
      : [...findCondaUpdates(binDir), ...(await findDebianUpdates(binDir))]),
  ];
}

/** An update that fails leaves the present program, and is tried again at the next start. */
export async function updatePrograms(binDir: string, urls?: Urls): Promise<void> {
  if ((await findUpdates(binDir, urls)).length === 0) return;
  await installAlone(binDir, async () => {
    for (const { finding, link, install } of await findUpdates(binDir, urls)) {
      if (isExecuted(findDownload(link) ?? link)) {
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
