/**
 * The first stage of every command: plain JavaScript without dependencies for the system's Node (>= 20). If the lock
 * file has changed, it installs the dependencies, including Node 24. Otherwise it takes only milliseconds.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { withLock } from "../cli/system/lock.mjs";

const root = join(dirname(fileURLToPath(import.meta.url)), "..");
const stamp = join(root, "node_modules", ".residents-stamp");
const OLDEST_NODE = 20;

function stop(sentence) {
  console.error(`✗ ${sentence}`);
  process.exit(1);
}

const major = Number(process.versions.node.split(".")[0]);
if (major < OLDEST_NODE)
  stop(
    `Node ${process.versions.node} is too old; remedy: install Node ${OLDEST_NODE} or later, then try again.`,
  );

const lock = createHash("sha256")
  .update(readFileSync(join(root, "package-lock.json")))
  .digest("hex");
const isInstalled = () => existsSync(stamp) && readFileSync(stamp, "utf8") === lock;

function installPackages() {
  console.log("• dependencies: npm ci (about a minute for the first start)");
  const { status, error } = spawnSync(
    "npm",
    // The portal is built from development packages, also with NODE_ENV=production.
    ["ci", "--include=dev", "--no-audit", "--no-fund", "--loglevel=error"],
    {
      cwd: root,
      stdio: ["ignore", "inherit", "inherit"],
      // Disables telemetry in the install script of swagger-ui.
      env: { ...process.env, DO_NOT_TRACK: "1" },
    },
  );
  if (error)
    stop(`npm could not be run (${error.message}); remedy: install npm, then try again.`);
  if (status !== 0)
    stop(
      "npm ci failed, see above; remedy: check that the npm registry is reachable, then try again.",
    );
  writeFileSync(stamp, lock);
}

/**
 * The scripts use `node_modules/.bin/node`, because a shell that has already run the system's `node` would find that
 * one again.
 */
const node24 = () =>
  /^v24\./.test(
    spawnSync(join(root, "node_modules", ".bin", "node"), ["--version"], {
      encoding: "utf8",
    }).stdout ?? "",
  );

function installNode() {
  console.log(
    "• Node 24: npm has skipped the install script of the package `node`, running it now",
  );
  spawnSync("npm", ["rebuild", "node", "--ignore-scripts=false"], {
    cwd: root,
    stdio: ["ignore", "inherit", "inherit"],
  });
}

function install() {
  if (!isInstalled()) installPackages();
  if (!node24()) installNode();
  if (!node24())
    stop(
      "Node 24 is missing in node_modules; remedy: npm must be allowed to run the install script of the package `node` (allowScripts in package.json).",
    );
}

// `npm ci` first deletes node_modules, including what another one has just written.
if (!isInstalled() || !node24())
  await withLock(join(root, ".data", "setup.lock"), install, (holder) =>
    console.log(`• dependencies: waiting for the installation by process ${holder}`),
  ).catch((error) => stop(error.message));
