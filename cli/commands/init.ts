/**
 * `residents init` writes the files for running in production on one server: `.env`, systemd units and proxy
 * configurations. It never overwrites a file. A second run writes only the missing files, based on the existing `.env`.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { dirname, join, resolve } from "node:path";
import type { Env, Source } from "#shared/settings/env";
import { findModelFolder, isInstalled } from "../../services/ai/encoder/files.ts";
import { findLatestBackupName } from "../backup/choose.ts";
import { listFolders } from "../backup/folder.ts";
import type { InitPlan } from "../init/plan.ts";
import { renderCaddyfile, renderNginx } from "../init/proxies.ts";
import {
  type Ask,
  askAtTerminal,
  type Options,
  parseOptions,
  SETTING_OPTIONS,
} from "../init/questions.ts";
import { createSettings, renderSettings } from "../init/settings.ts";
import { BACKUP_TIMER, renderBackupService, renderService } from "../init/systemd.ts";
import { commandLine, formatEnableCommand } from "../installation/command-line.ts";
import { BIN_DIR, IS_BUILT, ROOT, WORK_DIR } from "../installation/folders.ts";
import { checkUserAndFolder, SERVICE_UNIT } from "../installation/installation.ts";
import { toClientHost } from "../installation/listen.ts";
import { loadSettings, readCommandSettings } from "../installation/load-settings.ts";
import { refuseRoot } from "../installation/refuse-root.ts";
import { printIfModelMissing } from "../model/folder.ts";
import { installModel } from "../model/install.ts";
import { mongoFolder } from "../servers/mongod.ts";
import { findMongod } from "../servers/mongod-binary.ts";
import { readMongodVersion } from "../servers/mongod-program.ts";
import { findRabbitData, rabbitFolder } from "../servers/rabbitmq.ts";
import { findRabbit } from "../servers/rabbitmq-binary.ts";
import { readRabbitVersion } from "../servers/rabbitmq-program.ts";
import { updatePrograms } from "../servers/updates.ts";
import { makeFolder } from "../system/make-folder.ts";
import { run, StartError, say, warn } from "../terminal/say.ts";

/**
 * Characters that are not allowed in paths, because they have a special meaning for systemd, the shell, Caddy or nginx.
 */
const UNSAFE_PATH_CHARS = /["'`$%{}\\\n]/;

run(async () => {
  const options = parseOptions(process.argv.slice(2));
  refuseRoot();
  checkUserAndFolder(WORK_DIR);
  const ask = process.stdin.isTTY ? askAtTerminal : undefined;
  const isNew = !existsSync(join(WORK_DIR, ".env"));
  if (isNew && !options["keep-data"]) assertNoTrialData();
  const settings = isNew ? await createSettings(options, ask) : undefined;
  const env = settings ? readCommandSettings(settings) : loadExistingSettings(options);
  const plan = makePlan(env, options);
  makeFolder(plan.dataDir);
  makeFolder(plan.backups);
  await prepareServerPrograms(plan.dataDir, settings ?? process.env);
  if (settings) writeIfMissing(".env", renderSettings(settings), 0o600);
  writeIfMissing(SERVICE_UNIT, renderService(plan));
  writeIfMissing("etc/systemd/residents-backup.service", renderBackupService(plan));
  writeIfMissing("etc/systemd/residents-backup.timer", BACKUP_TIMER);
  writeIfMissing("etc/Caddyfile", renderCaddyfile(plan));
  writeIfMissing("etc/nginx.conf", renderNginx(plan));
  if (env.OPTIONAL_SERVICES.includes("ai")) await offerModel(env, ask);
  printNextSteps(plan, env);
  process.exit(0);
});

function assertNoTrialData(): void {
  if (existsSync(mongoFolder(join(WORK_DIR, ".data"))))
    throw new StartError(
      ".data holds the data of an earlier start, which may include the demo building and its accounts",
      "stop that start and move .data away, or take the data into production with --keep-data",
    );
}

function loadExistingSettings(options: Options): Env {
  const settingOptions = Object.keys(SETTING_OPTIONS).filter((name) => name in options);
  if (settingOptions.length > 0)
    throw new StartError(
      `.env exists and is never overwritten, so --${settingOptions.join(", --")} would have no effect`,
      "change the settings there, and leave these options out",
    );
  const env = loadSettings(WORK_DIR);
  if (env.NODE_ENV === "production" && env.PUBLIC_URL.startsWith("https://")) return env;
  throw new StartError(
    ".env exists, but lacks NODE_ENV=production or a PUBLIC_URL with https",
    "move it away, or set both in it",
  );
}

function makePlan(
  env: Env,
  { listen, certificate, key, backups, keep }: Options,
): InitPlan {
  const node = toSafePath(process.execPath);
  return {
    url: new URL(env.PUBLIC_URL),
    upstream: `${toClientHost(env.HOST)}:${env.PORT}`,
    listen,
    tls:
      certificate && key
        ? { certificate: toSafePath(certificate), key: toSafePath(key) }
        : undefined,
    user: userInfo().username,
    folder: toSafePath(WORK_DIR),
    dataDir: toSafePath(env.DATA_DIR),
    backups: toSafePath(backups),
    keep: Number(keep),
    command: [node, toSafePath(join(ROOT, "scripts/residents.mjs"))],
    build: IS_BUILT ? undefined : [node, join(ROOT, "scripts/build-portal.ts")],
    path: (process.env.PATH ?? "")
      .split(":")
      .filter(
        (directory) =>
          directory.startsWith("/") &&
          !/node_modules|node-gyp/.test(directory) &&
          !UNSAFE_PATH_CHARS.test(directory),
      )
      .join(":"),
  };
}

function toSafePath(inputPath: string): string {
  const path = resolve(WORK_DIR, inputPath);
  const [unsafeChar] = UNSAFE_PATH_CHARS.exec(path) ?? [];
  if (unsafeChar)
    throw new StartError(
      `The path ${path} contains ${unsafeChar}`,
      "use one without it; nothing was written",
    );
  return path;
}

function writeIfMissing(name: string, content: string, mode = 0o644): void {
  const file = join(WORK_DIR, name);
  const exists = existsSync(file);
  makeFolder(dirname(file));
  if (!exists) writeFileSync(file, content, { mode, flag: "wx", flush: true });
  if (readFileSync(file, "utf8") === content)
    say(`${name}: ${exists ? "up to date" : "written"}`);
  else
    warn(
      `${name} is left as it is, but differs from these options and settings; to apply them, delete it and run this again`,
    );
}

/**
 * Finds or downloads the MongoDB and RabbitMQ programs that Residents will run, and tests them. A failure then shows
 * during `init`, and not later in systemd's journal.
 */
async function prepareServerPrograms(dataDir: string, settings: Source): Promise<void> {
  await updatePrograms(BIN_DIR, settings);
  if (!settings.MONGO_URL) {
    const mongod = await findMongod(BIN_DIR, mongoFolder(dataDir));
    say(`MongoDB ${await readMongodVersion(mongod)}: ${mongod}`);
  }
  if (!settings.AMQP_URL) {
    const rabbit = await findRabbit(BIN_DIR, findRabbitData(rabbitFolder(dataDir)));
    say(`RabbitMQ ${await readRabbitVersion(rabbit)}: ${rabbit.server}`);
  }
}

/**
 * Asks whether to install the language model. A failed download only prints a warning, because Residents also works
 * without the model.
 */
async function offerModel(env: Env, ask: Ask): Promise<void> {
  const folder = findModelFolder(env, WORK_DIR);
  if (folder === null || isInstalled(folder)) return;
  const answer = await ask?.(
    "Install the language model that recognises abuse and danger? It takes a download of 480 MB, and up to 400 MB of memory [y/N]",
  );
  if (/^y/i.test(answer ?? ""))
    await installModel(folder).catch((error: Error) => warn(error.message));
  printIfModelMissing(env);
}

function printNextSteps(
  { folder, url, tls, backups, dataDir }: InitPlan,
  env: Env,
): void {
  const quoteEtcPath = (name: string): string => `"${folder}/etc/${name}"`;
  const certbot = tls
    ? ""
    : `sudo certbot certonly --nginx -d ${url.hostname} --deploy-hook 'systemctl reload nginx'\n       `;
  const isRestoreDue =
    !existsSync(mongoFolder(dataDir)) &&
    !process.env.MONGO_URL &&
    findLatestBackupName(listFolders(backups), undefined) !== undefined;
  const login =
    existsSync(mongoFolder(dataDir)) || isRestoreDue || !env.ADMIN_PASSWORD
      ? `with an existing account, or make one with \`${commandLine("admin", env.ADMIN_EMAIL)}\``
      : `as ${env.ADMIN_EMAIL} with the password ${env.ADMIN_PASSWORD}\n     Then remove ADMIN_PASSWORD from .env`;
  console.log(`
Next steps${isRestoreDue ? `, after \`${commandLine("restore", `--from "${backups}"`)}\`` : ""}:
  1. Start the service and its nightly backup:
       ${formatEnableCommand(folder)}
  2. Give the site to Caddy:
       sudo sh -c 'cat ${quoteEtcPath("Caddyfile")} >> /etc/caddy/Caddyfile && systemctl reload caddy'
     or to nginx:
       ${certbot}sudo cp ${quoteEtcPath("nginx.conf")} /etc/nginx/conf.d/residents.conf && sudo systemctl reload nginx
  3. Check everything, as this user and in this folder:
       ${commandLine("doctor", env.SMTP_URL && `--mail-to ${env.ADMIN_EMAIL}`)}
  4. Log in at ${url.origin}/app/ ${login}.
  5. Keep a copy of .env, and copy ${backups} to another machine every day.
  6. Set up a second factor under Settings, Security. Then require it of all managers:
     add SECOND_FACTOR_FOR=managers to .env, and restart the service.`);
}
