/**
 * npm's `prepare` script, which must work on the system's Node. It builds `dist/` for `npm pack` and for an
 * installation from git. npm also runs it after `npm ci` or `npm install` in a checkout. It then does nothing, because
 * a checkout runs without a build.
 */
import { spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = join(dirname(fileURLToPath(import.meta.url)), "../..");
const pinnedNode = join(root, "node_modules", ".bin", "node");
const { npm_command: command, npm_config_local_prefix: project } = process.env;

function run(program, ...args) {
  // The program's stdout is sent to stderr, because the stdout of `npm pack` must contain only the tarball's name.
  const { status } = spawnSync(program, args, { cwd: root, stdio: ["ignore", 2, 2] });
  if (status !== 0) process.exit(1);
}

const isOwnProject = project && existsSync(project) && realpathSync(project) === root;
if (isOwnProject && ["ci", "install"].includes(command)) process.exit(0);
if (!existsSync(pinnedNode)) run(process.execPath, "scripts/setup.mjs");
run(
  pinnedNode,
  "--disable-warning=ExperimentalWarning",
  "scripts/build/build-product.ts",
);
