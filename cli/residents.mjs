#!/usr/bin/env node
/**
 * The `residents` command of the npm package. It runs on the system's Node, and starts each command's script with the
 * Node that the package pins.
 */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { constants } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * The script, the options and the description of each command. The package's build includes the scripts that are named
 * here, with everything that they import.
 */
// biome-ignore format: one line for each command
const COMMANDS = {
  init: ["./commands/init.ts", "[--url https://HOST] [--admin EMAIL] [--smtp URL|none] [--from ADDRESS] [--port N] [--listen IP] [--certificate FILE --key FILE] [--backups FOLDER] [--keep N] [--mongo URL] [--amqp URL] [--keep-data]", "writes settings, systemd units and proxy files for production on this server; asks for what is missing"],
  start: ["./commands/start.ts", "", "runs MongoDB, RabbitMQ and the cluster until Ctrl-C"],
  doctor: ["./commands/doctor.ts", "[--mail-to EMAIL]", "checks servers, events, mail, proxy, disk and backup; exits with 1 if something is wrong"],
  admin: ["./commands/admin.ts", "EMAIL [--reset]", "makes an administrator; with --reset, gives any account a new password and removes its second factor"],
  repl: ["./commands/repl.ts", "[--read-only]", "opens the operators' REPL on the running cluster"],
  backup: ["./commands/backup.ts", "--to FOLDER [--keep N]", "saves all databases as of one moment"],
  restore: ["./commands/restore.ts", "--from FOLDER [--at TIME] [--service a,b] [--replace] [--skip-numbers N] [--check | --drill]", "restores a backup; --drill tries it on a temporary server"],
  bindings: ["./commands/bindings.ts", "[--remove]", "lists what earlier versions left in RabbitMQ"],
  "reset-rabbitmq": ["./commands/reset-rabbitmq.ts", "", "starts the private RabbitMQ empty after a full disk has damaged its data; doctor says when, and what is lost"],
  model: ["./commands/model.ts", "[--from FOLDER] [--force]", "installs the language model that helps to find abuse, dangers and answers"],
  team: ["./commands/team.ts", "NAME [--consumes PATTERNS] [--publishes KEYS] [--new-password] [--remove]", "gives another team's service its queues and a login"],
};
const MIN_NODE_VERSION = 26;

const require = createRequire(import.meta.url);
const [name = "--help", ...args] = process.argv.slice(2);
const isHelp = (word) => word === "--help" || word === "-h";

if (name === "--version" || name === "-v")
  console.log(require("../package.json").version);
else if (isHelp(name)) console.log(formatHelp());
else if (!Object.hasOwn(COMMANDS, name))
  exitWithError(
    `${name} is not a command; remedy: use one of ${Object.keys(COMMANDS).join(", ")}.`,
  );
else if (args.some(isHelp)) console.log(formatUsage(name));
else if (args.length > 0 && COMMANDS[name][1] === "")
  exitWithError(
    `${name} has no options; remedy: put settings in .env or in the environment.`,
  );
else run(COMMANDS[name][0]);

function exitWithError(message) {
  console.error(`✗ ${message}`);
  process.exit(1);
}

function formatUsage(command) {
  const [, options, purpose] = COMMANDS[command];
  return `${`residents ${command} ${options}`.trim()}\n    ${purpose}`;
}

function formatHelp() {
  return [
    ...Object.keys(COMMANDS).map(formatUsage),
    "residents --help | --version",
    "",
    "Settings come from the environment and from .env in the current folder; the data are kept in .data there.",
  ].join("\n");
}

/**
 * Returns the path of Node, preferably from the npm dependency `node`. That package gets its binary from an install
 * script, which npm may have skipped, so the running Node is the fallback if it is new enough.
 */
function findNode() {
  const bundledNode = require.resolve
    .paths("node")
    .map((folder) => join(folder, "node", "bin", "node"))
    .find(existsSync);
  if (bundledNode) return bundledNode;
  if (Number.parseInt(process.versions.node, 10) >= MIN_NODE_VERSION)
    return process.execPath;
  return exitWithError(
    `Node ${MIN_NODE_VERSION} is missing, because npm has skipped the install script of the package \`node\`; remedy: allow that script, then run npm rebuild node --ignore-scripts=false.`,
  );
}

function run(script) {
  const child = spawn(
    findNode(),
    [
      "--disable-warning=ExperimentalWarning",
      `--import=${new URL("./installation/overrides.ts", import.meta.url)}`,
      fileURLToPath(new URL(script, import.meta.url)),
      ...args,
    ],
    { stdio: "inherit" },
  );
  for (const signal of ["SIGINT", "SIGTERM"])
    process.on(signal, () => child.kill(signal));
  if (process.env.npm_lifecycle_event === "npx")
    onParentExit(() => child.kill("SIGTERM"));
  child.on("error", (error) =>
    exitWithError(
      `Node ${MIN_NODE_VERSION} could not be run (${error.message}); remedy: install the package again.`,
    ),
  );
  child.on("exit", (code, signal) =>
    process.exit(code ?? 128 + constants.signals[signal]),
  );
}

/**
 * Calls `callback` when the parent process has exited. Under npx, this is the only sign of a SIGTERM: npx signals only
 * the shell that runs this script, and that shell exits without forwarding the signal.
 */
function onParentExit(callback) {
  const parentPid = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parentPid) return;
    clearInterval(timer);
    callback();
  }, 250);
}
