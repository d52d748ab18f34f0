/**
 * npm's `prepare`, for the system's Node: builds `dist/` for `npm pack` and for an install from git. npm also runs it
 * after it has installed a checkout's own dependencies, and a checkout needs no build.
 */
import { spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = join(dirname(fileURLToPath(import.meta.url)), "../..");
const node24 = join(root, "node_modules", ".bin", "node");
const { npm_command: command, npm_config_local_prefix: project } = process.env;

function run(program, ...args) {
  // The output of `npm pack` is the tarball's name.
  const { status } = spawnSync(program, args, { cwd: root, stdio: ["ignore", 2, 2] });
  if (status !== 0) process.exit(1);
}

const isOwnProject = project && existsSync(project) && realpathSync(project) === root;
if (isOwnProject && ["ci", "install"].includes(command)) process.exit(0);
if (!existsSync(node24)) run(process.execPath, "scripts/setup.mjs");
run(node24, "--disable-warning=ExperimentalWarning", "scripts/build/build-product.ts");
