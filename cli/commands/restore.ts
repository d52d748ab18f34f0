/**
 * `npm run restore -- --from FOLDER`: restores databases from a backup, then prints the next steps.
 *
 *   --from FOLDER       a backup, or the folder with all backups (uses the latest)
 *   --at TIME           the latest backup up to this time (2026-12-18T20:00:00Z)
 *   --service a,b       only these services; default: all
 *   --replace           delete existing data; without it, a target with data is refused
 *   --skip-numbers N    leave out N invoice and ticket numbers in each series; 0 for a move without losses
 *   --drill             restore into a temporary server, check the data, and delete them
 *   --check             only verify the backup
 *   MONGO_URL, AMQP_URL default: the data of `npm start`, which must not be running
 */
import { rmSync } from "node:fs";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { SetupError } from "#backbone";
import { VERSION } from "#shared/node/version";
import { forgetBackupFailure } from "../../services/ops/backups.ts";
import { readEnv } from "../../services/settings.ts";
import { filledServices } from "../backup/catalog.ts";
import { chooseBackup } from "../backup/choose.ts";
import { runDrill } from "../backup/drill.ts";
import { filesOf, type Manifest, readManifest, sumOf } from "../backup/manifest.ts";
import { nextSteps } from "../backup/next-steps.ts";
import { megabytes } from "../backup/progress.ts";
import { claimForRestore, emptyQueues } from "../backup/queues.ts";
import { refuseWhileWorking } from "../backup/refuse-running.ts";
import { type RestoreOptions, restoreServices } from "../backup/restore.ts";
import { verifyFiles } from "../backup/verify.ts";
import { commandLine, serviceCommand } from "../installation/command-line.ts";
import { type Reached, reachMongo } from "../servers/connect.ts";
import { rabbitFolder } from "../servers/rabbitmq.ts";
import { isLater } from "../servers/versions.ts";
import { stopLeftOver } from "../system/left-over.ts";
import { run, StartError, say } from "../terminal/say.ts";

const STOP_MS = 6_000;

run(async () => {
  const { from, moment, only, check, drill, ...choices } = readArguments();
  const folder = chooseBackup(resolve(from), moment);
  const manifest = readManifest(folder);
  if (!manifest)
    throw new StartError(`${folder} contains no backup`, "use the folder of --to");
  checkVersion(manifest);
  const services = servicesIn(manifest, only);
  const files = filesOf(services.flatMap((name) => manifest.services[name] ?? []));
  const { documents, storedBytes } = sumOf(files);
  await verifyFiles(folder, files);
  say(
    `${folder}: ${documents} documents in ${megabytes(storedBytes)}, as of ${manifest.at}, undamaged`,
  );
  if (drill) await runDrill(folder, manifest, services);
  else if (!check) await restore({ folder, manifest, services, ...choices }, only);
  process.exit(0);
});

async function restore(
  chosen: Omit<RestoreOptions, "client" | "prefix" | "lastly">,
  only: readonly string[] | undefined,
): Promise<void> {
  const target = await reachMongo({ mayBeNew: true });
  let pauses: string[];
  try {
    if (target.how === "running")
      throw new StartError(
        "The product is running on this data directory; nothing was restored",
        `stop it first (${serviceCommand("stop")}); the restore starts MongoDB itself`,
      );
    // Includes services that were added after the backup.
    const since = only ? [] : await filledServices(target.client, target.prefix);
    const all = [...new Set([...chosen.services, ...since])];
    const lastly = async (): Promise<void> => {
      if (all.includes("ops"))
        await forgetBackupFailure(target.client.db(`${target.prefix}_ops`));
      if (!only) await takeMessages(target, all);
    };
    const options = { ...target, ...chosen, services: all, lastly };
    if (target.how === "given") await refuseWhileWorking(options);
    if (target.how === "given" && !only) await refuseOthersQueues(target);
    pauses = await restoreServices(options);
  } finally {
    await target.close();
  }
  tell(chosen.manifest, only, pauses);
}

async function refuseOthersQueues({ amqpUrl, client, prefix }: Reached): Promise<void> {
  if (!amqpUrl) return;
  const { TAKE_OVER_QUEUES } = readEnv({
    TAKE_OVER_QUEUES: process.env.TAKE_OVER_QUEUES,
  });
  await claimForRestore(amqpUrl, client.db(`${prefix}_relay`), TAKE_OVER_QUEUES).catch(
    (error: unknown) => {
      if (!(error instanceof SetupError)) throw error;
      throw new StartError(
        "The queues of AMQP_URL belong to another installation; nothing was restored",
        "give a copy its own vhost; if it replaces the other installation, set TAKE_OVER_QUEUES=true",
      );
    },
  );
}

/** Otherwise messages from after the backup would be handled like new ones. */
async function takeMessages(
  { how, amqpUrl, dataDir }: Reached,
  services: readonly string[],
): Promise<void> {
  if (how === "resting") {
    const folder = rabbitFolder(dataDir);
    await stopLeftOver(folder, STOP_MS);
    rmSync(folder, { recursive: true, force: true });
    say(
      "RabbitMQ starts with empty queues, because its messages were newer than the backup",
    );
  } else if (amqpUrl)
    say(`RabbitMQ: ${await emptyQueues(amqpUrl, services)} messages removed`);
  else say("AMQP_URL is not set: empty the queues before you start a node");
}

function tell(
  { at }: Manifest,
  services: readonly string[] | undefined,
  pauses: string[],
): void {
  const { OUTBOX_RETENTION_DAYS, INBOX_RETENTION_DAYS } = process.env;
  const env = readEnv({ OUTBOX_RETENTION_DAYS, INBOX_RETENTION_DAYS });
  const steps = nextSteps({
    at: new Date(at),
    now: new Date(),
    services,
    pauses,
    outboxDays: env.OUTBOX_RETENTION_DAYS,
    inboxDays: env.INBOX_RETENTION_DAYS,
  });
  console.log("restored. Next steps:");
  for (const [index, step] of steps.entries()) console.log(`  ${index + 1}. ${step}`);
}

function checkVersion({ product }: Manifest): void {
  if (product === VERSION) return;
  const sentence = `The backup was created by version ${product}, this is ${VERSION}`;
  if (isLater(product, VERSION))
    throw new StartError(
      sentence,
      `restore it with version ${product} or later, or choose a backup from before the upgrade with --at TIME`,
    );
  say(`${sentence}: the next start upgrades the data (docs/operators/upgrades.md)`);
}

function servicesIn(
  { services }: Manifest,
  only: readonly string[] | undefined,
): string[] {
  const held = Object.keys(services);
  const unknown = only?.filter((name) => !held.includes(name)) ?? [];
  if (unknown.length > 0)
    throw new StartError(
      `The backup does not contain ${unknown.join(", ")}`,
      `it holds ${held.join(", ")}`,
    );
  return only ? held.filter((name) => only.includes(name)) : held;
}

function readArguments() {
  const { values } = parseArgs({
    options: {
      from: { type: "string" },
      at: { type: "string" },
      service: { type: "string" },
      replace: { type: "boolean", default: false },
      "skip-numbers": { type: "string" },
      drill: { type: "boolean", default: false },
      check: { type: "boolean", default: false },
    },
  });
  const { from, at, service, replace, check, drill, "skip-numbers": skip } = values;
  if (!from)
    throw new StartError("--from is missing", commandLine("restore", "--from FOLDER"));
  const moment = at === undefined ? undefined : new Date(at);
  if (moment && Number.isNaN(moment.getTime()))
    throw new StartError(
      `--at ${at} is not a valid time`,
      "write it as 2026-12-18T20:00:00Z",
    );
  const only = service?.split(",").map((name) => name.trim());
  if (skip !== undefined && !/^\d{1,5}$/.test(skip))
    throw new StartError(`--skip-numbers is ${skip}`, "use a number from 0 to 99999");
  const skipNumbers = skip === undefined ? undefined : Number(skip);
  return { from, moment, only, replace, check, drill, skipNumbers };
}
