/**
 * Installs the dependencies, including the pinned Node, if the lock file has changed. Otherwise it takes only
 * milliseconds. It runs as the first step of the npm commands, so it is plain JavaScript without dependencies, in which
 * even an outdated Node can say that it is too old.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { withLock } from "../cli/system/lock.mjs";

const root = join(dirname(fileURLToPath(import.meta.url)), "..");
const stampFile = join(root, "node_modules", ".residents-stamp");
const MIN_NODE_VERSION = 26;

function exitWithError(message) {
  console.error(`✗ ${message}`);
  process.exit(1);
}

const major = Number(process.versions.node.split(".")[0]);
if (major < MIN_NODE_VERSION)
  exitWithError(
    `Node ${process.versions.node} is too old; remedy: install Node ${MIN_NODE_VERSION} or later, then try again.`,
  );

const lockFileHash = createHash("sha256")
  .update(readFileSync(join(root, "package-lock.json")))
  .digest("hex");
const isInstalled = () =>
  existsSync(stampFile) && readFileSync(stampFile, "utf8") === lockFileHash;

function installPackages() {
  console.log("• dependencies: npm ci (about a minute for the first start)");
  const { status, error } = spawnSync(
    "npm",
    // Development packages are installed even with NODE_ENV=production, because they are needed to build the portal.
    ["ci", "--include=dev", "--no-audit", "--no-fund", "--loglevel=error"],
    {
      cwd: root,
      stdio: ["ignore", "inherit", "inherit"],
      // Disables telemetry in the install script of swagger-ui.
      env: { ...process.env, DO_NOT_TRACK: "1" },
    },
  );
  if (error)
    exitWithError(
      `npm could not be run (${error.message}); remedy: install npm, then try again.`,
    );
  if (status !== 0)
    exitWithError(
      "npm ci failed, see above; remedy: check that the npm registry is reachable, then try again.",
    );
  writeFileSync(stampFile, lockFileHash);
}

/**
 * Checks that `node_modules/.bin/node` runs. The scripts start Node by this path, because a shell that has
 * already run the system's `node` remembers it and would run it again.
 */
const hasNode = () =>
  spawnSync(join(root, "node_modules", ".bin", "node"), ["--version"]).status === 0;

function installNode() {
  console.log(
    "• Node: npm has skipped the install script of the package `node`, running it now",
  );
  spawnSync("npm", ["rebuild", "node", "--ignore-scripts=false"], {
    cwd: root,
    stdio: ["ignore", "inherit", "inherit"],
  });
}

function install() {
  if (!isInstalled()) installPackages();
  if (!hasNode()) installNode();
  if (!hasNode())
    exitWithError(
      "Node is missing in node_modules; remedy: npm must be allowed to run the install script of the package `node` (allowScripts in package.json).",
    );
}

// The lock lets only one process install at a time, because `npm ci` first deletes node_modules, including what another
// process has just installed.
if (!isInstalled() || !hasNode())
  await withLock(join(root, ".data", "setup.lock"), install, (holder) =>
    console.log(`• dependencies: waiting for the installation by process ${holder}`),
  ).catch((error) => exitWithError(error.message));
