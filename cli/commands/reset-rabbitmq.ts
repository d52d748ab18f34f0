/** `residents reset-rabbitmq` lets the supervisor set the private RabbitMQ's damaged data aside, although that loses something. */
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { readRabbitDamage } from "#shared/node/health";
import {
  commandLine,
  describeTeamRepair,
  serviceCommand,
} from "../installation/command-line.ts";
import { WORK_DIR } from "../installation/folders.ts";
import { findStartTime } from "../installation/run-file.ts";
import { loadDataSettings } from "../servers/connect.ts";
import { rabbitFolder } from "../servers/rabbitmq.ts";
import { RESET_REQUEST_FILE } from "../servers/rabbitmq-recovery.ts";
import { stopLeftovers } from "../system/leftovers.ts";
import { run, StartError, say } from "../terminal/say.ts";

run(async () => {
  const dataDir = resolve(WORK_DIR, loadDataSettings().DATA_DIR);
  if (!(await readRabbitDamage(dataDir)))
    throw new StartError(
      `No damage of RabbitMQ's data is known in ${dataDir}, so nothing was changed`,
      `run \`${commandLine("doctor")}\``,
    );
  const dir = rabbitFolder(dataDir);
  writeFileSync(join(dir, RESET_REQUEST_FILE), "");
  // The supervisor reads the request before it launches RabbitMQ, so a RabbitMQ that hangs must end first.
  await stopLeftovers(dir, 0);
  say(
    findStartTime(dataDir)
      ? "RabbitMQ starts empty within a minute, and its old data are kept"
      : `RabbitMQ will start empty, and its old data are kept; run \`${serviceCommand("start")}\``,
  );
  say(`once it is ready, ${describeTeamRepair()}`);
});
