/**
 * `residents init`: writes what production on one server needs. It overwrites nothing: run again, it writes the missing
 * files for the existing `.env`.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { dirname, join, resolve } from "node:path";
import type { Env, Source } from "#shared/settings/env";
import { findModelFolder, isInstalled } from "../../services/ai/encoder/files.ts";
import { latestBefore } from "../backup/choose.ts";
import { foldersIn } from "../backup/folder.ts";
import type { Plan } from "../init/plan.ts";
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
import { commandLine, enableCommand } from "../installation/command-line.ts";
import { BIN_DIR, IS_BUILT, ROOT, WORK_DIR } from "../installation/folders.ts";
import { checkUserAndFolder, SERVICE_UNIT } from "../installation/installation.ts";
import { addressOf } from "../installation/listen.ts";
import { loadSettings, readCommandSettings } from "../installation/load-settings.ts";
import { refuseRoot } from "../installation/refuse-root.ts";
import { sayIfModelIsMissing } from "../model/folder.ts";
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

/** systemd, the shell and the two proxies each give these characters a meaning. */
const SPECIAL = /["'`$%{}\\\n]/;

run(async () => {
  const options = parseOptions(process.argv.slice(2));
  refuseRoot();
  checkUserAndFolder(WORK_DIR);
  const ask = process.stdin.isTTY ? askAtTerminal : undefined;
  const isNew = !existsSync(join(WORK_DIR, ".env"));
  if (isNew && !options["keep-data"]) refuseTrialData();
  const settings = isNew ? await createSettings(options, ask) : undefined;
  const env = settings ? readCommandSettings(settings) : loadExisting(options);
  const plan = makePlan(env, options);
  makeFolder(plan.dataDir);
  makeFolder(plan.backups);
  await tryServers(plan.dataDir, settings ?? process.env);
  if (settings) writeNew(".env", renderSettings(settings), 0o600);
  writeNew(SERVICE_UNIT, renderService(plan));
  writeNew("etc/systemd/residents-backup.service", renderBackupService(plan));
  writeNew("etc/systemd/residents-backup.timer", BACKUP_TIMER);
  writeNew("etc/Caddyfile", renderCaddyfile(plan));
  writeNew("etc/nginx.conf", renderNginx(plan));
  if (env.OPTIONAL_SERVICES.includes("ai")) await offerModel(env, ask);
  printNextSteps(plan, env);
  process.exit(0);
});

function refuseTrialData(): void {
  if (existsSync(mongoFolder(join(WORK_DIR, ".data"))))
    throw new StartError(
      ".data holds the data of an earlier start, which may include the demo building and its accounts",
      "stop that start and move .data away, or take the data into production with --keep-data",
    );
}

function loadExisting(options: Options): Env {
  const given = Object.keys(SETTING_OPTIONS).filter((name) => name in options);
  if (given.length > 0)
    throw new StartError(
      `.env exists and is never overwritten, so --${given.join(", --")} would have no effect`,
      "change the settings there, and leave these options out",
    );
  const env = loadSettings(WORK_DIR);
  if (env.NODE_ENV === "production" && env.PUBLIC_URL.startsWith("https://")) return env;
  throw new StartError(
    ".env exists, but lacks NODE_ENV=production or a PUBLIC_URL with https",
    "move it away, or set both in it",
  );
}

function makePlan(env: Env, { listen, certificate, key, backups, keep }: Options): Plan {
  const node = toPath(process.execPath);
  return {
    url: new URL(env.PUBLIC_URL),
    upstream: `${addressOf(env.HOST)}:${env.PORT}`,
    listen,
    tls:
      certificate && key
        ? { certificate: toPath(certificate), key: toPath(key) }
        : undefined,
    user: userInfo().username,
    folder: toPath(WORK_DIR),
    dataDir: toPath(env.DATA_DIR),
    backups: toPath(backups),
    keep: Number(keep),
    command: [node, toPath(join(ROOT, "scripts/residents.mjs"))],
    build: IS_BUILT ? undefined : [node, join(ROOT, "scripts/build-portal.ts")],
    path: (process.env.PATH ?? "")
      .split(":")
      .filter(
        (one) =>
          one.startsWith("/") && !/node_modules|node-gyp/.test(one) && !SPECIAL.test(one),
      )
      .join(":"),
  };
}

function toPath(given: string): string {
  const path = resolve(WORK_DIR, given);
  const [special] = SPECIAL.exec(path) ?? [];
  if (special)
    throw new StartError(
      `The path ${path} contains ${special}`,
      "use one without it; nothing was written",
    );
  return path;
}

function writeNew(name: string, content: string, mode = 0o644): void {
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

/** A download, or a program that is missing or does not run, is better met here than in the journal. */
async function tryServers(dataDir: string, settings: Source): Promise<void> {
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

/** The product works without it, so a failed download does not end the setup. */
async function offerModel(env: Env, ask: Ask): Promise<void> {
  const folder = findModelFolder(env, WORK_DIR);
  if (folder === null || isInstalled(folder)) return;
  const answer = await ask?.(
    "Install the language model that recognises abuse and danger? It takes a download of 480 MB, and up to 400 MB of memory [y/N]",
  );
  if (/^y/i.test(answer ?? ""))
    await installModel(folder).catch((error: Error) => warn(error.message));
  sayIfModelIsMissing(env);
}

function printNextSteps({ folder, url, tls, backups, dataDir }: Plan, env: Env): void {
  const etc = (name: string): string => `"${folder}/etc/${name}"`;
  const certbot = tls
    ? ""
    : `sudo certbot certonly --nginx -d ${url.hostname} --deploy-hook 'systemctl reload nginx'\n       `;
  const isRestoreDue =
    !existsSync(mongoFolder(dataDir)) &&
    !process.env.MONGO_URL &&
    latestBefore(foldersIn(backups), undefined) !== undefined;
  const login =
    existsSync(mongoFolder(dataDir)) || isRestoreDue || !env.ADMIN_PASSWORD
      ? `with an existing account, or make one with \`${commandLine("admin", env.ADMIN_EMAIL)}\``
      : `as ${env.ADMIN_EMAIL} with the password ${env.ADMIN_PASSWORD}\n     Then remove ADMIN_PASSWORD from .env`;
  console.log(`
Next steps${isRestoreDue ? `, after \`${commandLine("restore", `--from "${backups}"`)}\`` : ""}:
  1. Start the service and its nightly backup:
       ${enableCommand(folder)}
  2. Give the site to Caddy:
       sudo sh -c 'cat ${etc("Caddyfile")} >> /etc/caddy/Caddyfile && systemctl reload caddy'
     or to nginx:
       ${certbot}sudo cp ${etc("nginx.conf")} /etc/nginx/conf.d/residents.conf && sudo systemctl reload nginx
  3. Check everything, as this user and in this folder:
       ${commandLine("doctor", env.SMTP_URL && `--mail-to ${env.ADMIN_EMAIL}`)}
  4. Log in at ${url.origin}/app/ ${login}.
  5. Keep a copy of .env, and copy ${backups} to another machine every day.`);
}
