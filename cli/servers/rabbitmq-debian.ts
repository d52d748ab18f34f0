/**
 * Provides RabbitMQ from Debian's packages. Root installs them with apt, and any other user unpacks them into a folder.
 */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { aptInstall } from "../system/apt.ts";
import { describeExit, lastLine, runProgram, which } from "../system/processes.ts";
import { StartError, say } from "../terminal/say.ts";
import {
  DOWNLOAD_TIMEOUT_MS,
  installAtomically,
  type Update,
  withInstallLock,
} from "./install.ts";
import {
  describeRabbit,
  EXTERNAL_RABBIT_HINT,
  type RabbitProgram,
  readRabbitVersion,
} from "./rabbitmq-program.ts";

/**
 * The real start script of Debian's package. The wrapper /usr/sbin/rabbitmq-server is avoided because it switches to
 * the user `rabbitmq`, and our RabbitMQ must run as the owner of its files.
 */
const SYSTEM_SCRIPT_PATH = "/usr/lib/rabbitmq/bin/rabbitmq-server";
/**
 * The file that marks the unpacking as complete. It is written last, so that a half-unpacked folder is never used. It
 * lists the unpacked .deb files.
 */
const COMPLETION_MARKER = ".relocated";

export const findSystemRabbit = (): RabbitProgram | undefined =>
  existsSync(SYSTEM_SCRIPT_PATH) ? describeRabbit(SYSTEM_SCRIPT_PATH) : undefined;

const getUnpackDir = (binDir: string): string => join(binDir, "rabbitmq");

export const findUnpackedRabbit = (binDir: string): RabbitProgram | undefined =>
  existsSync(join(getUnpackDir(binDir), COMPLETION_MARKER))
    ? describeUnpackedRabbit(getUnpackDir(binDir))
    : undefined;

function describeUnpackedRabbit(unpackDir: string): RabbitProgram {
  const erlang = join(unpackDir, "usr/lib/erlang");
  const [home = ""] = listMatchingPaths(
    join(unpackDir, "usr/lib/rabbitmq/lib"),
    /^rabbitmq_server/,
  );
  const rabbit = describeRabbit(join(home, "sbin/rabbitmq-server"), join(erlang, "bin"));
  const LD_LIBRARY_PATH = ["lib", "usr/lib"]
    .flatMap((folder) => listMatchingPaths(join(unpackDir, folder), /-linux-/))
    .concat(process.env.LD_LIBRARY_PATH || [])
    .join(":");
  return { ...rabbit, env: { ...rabbit.env, ERL_ROOTDIR: erlang, LD_LIBRARY_PATH } };
}

/**
 * Returns Debian's RabbitMQ, and installs or unpacks it first if necessary. Returns undefined on a system without apt.
 */
export async function ensureDebianRabbit(
  binDir: string,
): Promise<RabbitProgram | undefined> {
  const findInstalled = (): RabbitProgram | undefined =>
    findSystemRabbit() ?? findUnpackedRabbit(binDir);
  if (findInstalled() || !which("apt-get")) return findInstalled();
  return withInstallLock(binDir, async () => {
    if (findInstalled()) return findInstalled();
    await (process.getuid?.() === 0
      ? install()
      : installAtomically(getUnpackDir(binDir), unpack));
    return findInstalled();
  });
}

/**
 * Returns an update if apt offers other .deb files than those that were unpacked. File names are compared instead of
 * RabbitMQ's version, because Debian ships fixes without changing that version.
 */
export async function findDebianUpdates(binDir: string): Promise<Update[]> {
  const { series } = findUnpackedRabbit(binDir) ?? {};
  if (!series) return [];
  const link = getUnpackDir(binDir);
  const installedFiles = readFileSync(join(link, COMPLETION_MARKER), "utf8").split("\n");
  const names = await listRequiredPackages().catch(() => []);
  const { output } = await runProgram("apt-get", ["download", "--print-uris", ...names], {
    cwd: link,
  });
  const availableFiles = [...output.matchAll(/^'\S+' (\S+\.deb) /gm)].map(
    ([, file = ""]) => file,
  );
  if (availableFiles.every((file) => installedFiles.includes(file))) return [];
  const install = async (): Promise<void> => {
    if (!availableFiles.some((file) => file.startsWith(`rabbitmq-server_${series}.`)))
      throw new StartError(
        `The system no longer offers RabbitMQ ${series}`,
        "change to its series, as docs/operators/upgrades.md says",
      );
    await installAtomically(link, unpack);
  };
  const finding = `RabbitMQ ${series} and its Erlang are not the system's current packages`;
  return [{ finding, link, install }];
}

async function install(): Promise<void> {
  say("RabbitMQ: not installed, apt-get install rabbitmq-server (about a minute)");
  // A policy script that exits with 101 keeps Debian from starting its own RabbitMQ on port 5672 during the
  // installation.
  const policy = "/usr/sbin/policy-rc.d";
  const createsPolicy = !existsSync(policy);
  if (createsPolicy) writeFileSync(policy, "#!/bin/sh\nexit 101\n", { mode: 0o755 });
  try {
    const reason = await aptInstall("rabbitmq-server");
    if (reason !== undefined) {
      throw new StartError(
        `apt-get could not install rabbitmq-server (${reason})`,
        `install it by hand, ${EXTERNAL_RABBIT_HINT}`,
      );
    }
  } finally {
    if (createsPolicy) rmSync(policy, { force: true });
  }
}

/** Downloads Debian's RabbitMQ and Erlang packages and unpacks them into `unpackDir`, which does not require root. */
async function unpack(unpackDir: string): Promise<string> {
  say("RabbitMQ: unpacking Debian's packages in the data directory");
  mkdirSync(unpackDir, { recursive: true });
  const names = await listRequiredPackages();
  const download = await runProgram("apt-get", ["download", ...names], {
    cwd: unpackDir,
    timeout: DOWNLOAD_TIMEOUT_MS,
  });
  if (download.code !== 0)
    throw new StartError(
      `apt-get download failed (${describeExit(download)})`,
      `ask an administrator for rabbitmq-server, ${EXTERNAL_RABBIT_HINT}`,
    );
  const files = readdirSync(unpackDir).filter((file) => file.endsWith(".deb"));
  for (const name of files) {
    const result = await runProgram("dpkg-deb", ["-x", join(unpackDir, name), unpackDir]);
    if (result.code !== 0)
      throw new StartError(
        `${name} could not be unpacked (${lastLine(result.output)})`,
        "free some disk space and try again",
      );
    rmSync(join(unpackDir, name));
  }
  relocate(unpackDir);
  await readRabbitVersion(describeUnpackedRabbit(unpackDir));
  writeFileSync(join(unpackDir, COMPLETION_MARKER), files.join("\n"));
  return unpackDir;
}

/** Returns the names of the Debian packages for RabbitMQ and its Erlang dependencies. */
async function listRequiredPackages(): Promise<string[]> {
  const { output } = await runProgram("apt-cache", [
    "depends",
    "--recurse",
    "--no-recommends",
    "--no-suggests",
    "--no-conflicts",
    "--no-breaks",
    "--no-replaces",
    "--no-enhances",
    "rabbitmq-server",
  ]);
  const names = output
    .split("\n")
    .filter((line) => /^(erlang-|rabbitmq-server|libsctp1|libtinfo6)/.test(line));
  if (names.length === 0)
    throw new StartError(
      "apt does not know the package rabbitmq-server",
      `run apt-get update as root once, ${EXTERNAL_RABBIT_HINT}`,
    );
  return [...new Set(names)].filter(
    (name) => !name.includes(":") && !name.startsWith("erlang-base-hipe"),
  );
}

/** Patches the unpacked Erlang start scripts to use ERL_ROOTDIR, because Debian's scripts hard-code /usr/lib/erlang. */
function relocate(unpackDir: string): void {
  const erlang = join(unpackDir, "usr/lib/erlang");
  for (const folder of [erlang, ...listMatchingPaths(erlang, /^erts-/)]) {
    const script = join(folder, "bin/erl");
    if (!existsSync(script)) continue;
    const text = readFileSync(script, "utf8");
    writeFileSync(script, text.replace(/^([ \t]*ROOTDIR=).*$/gm, '$1"$$ERL_ROOTDIR"'));
  }
}

const listMatchingPaths = (parent: string, pattern: RegExp): string[] =>
  (existsSync(parent) ? readdirSync(parent) : [])
    .filter((entry) => pattern.test(entry))
    .map((entry) => join(parent, entry));
