/** Debian's RabbitMQ: installed by apt as root, or unpacked in a folder without root. */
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
import { describeEnd, lastLine, runToEnd, which } from "../system/processes.ts";
import { StartError, say } from "../terminal/say.ts";
import { DOWNLOAD_MS, installAlone, installBeside, type Update } from "./install.ts";
import {
  OR_ELSEWHERE,
  type Rabbit,
  rabbitAt,
  readRabbitVersion,
} from "./rabbitmq-program.ts";

/** /usr/sbin/rabbitmq-server changes to the user `rabbitmq`, but our node must own its files. */
const INSTALLED = "/usr/lib/rabbitmq/bin/rabbitmq-server";
/** Written last, so that the next start never finds an incomplete tree. It lists the packages' files; releases up to 1.1.0 leave it empty. */
const COMPLETE = ".relocated";

export const systemRabbit = (): Rabbit | undefined =>
  existsSync(INSTALLED) ? rabbitAt(INSTALLED) : undefined;

const treeIn = (binDir: string): string => join(binDir, "rabbitmq");

export const unpackedRabbit = (binDir: string): Rabbit | undefined =>
  existsSync(join(treeIn(binDir), COMPLETE)) ? rabbitIn(treeIn(binDir)) : undefined;

function rabbitIn(tree: string): Rabbit {
  const erlang = join(tree, "usr/lib/erlang");
  const [home = ""] = foldersIn(join(tree, "usr/lib/rabbitmq/lib"), /^rabbitmq_server/);
  const rabbit = rabbitAt(join(home, "sbin/rabbitmq-server"), join(erlang, "bin"));
  const LD_LIBRARY_PATH = ["lib", "usr/lib"]
    .flatMap((folder) => foldersIn(join(tree, folder), /-linux-/))
    .concat(process.env.LD_LIBRARY_PATH || [])
    .join(":");
  return { ...rabbit, env: { ...rabbit.env, ERL_ROOTDIR: erlang, LD_LIBRARY_PATH } };
}

/** Gets it if it is not there yet. @returns undefined on other systems */
export async function debianRabbit(binDir: string): Promise<Rabbit | undefined> {
  const present = (): Rabbit | undefined => systemRabbit() ?? unpackedRabbit(binDir);
  if (present() || !which("apt-get")) return present();
  return installAlone(binDir, async () => {
    if (present()) return present();
    await (process.getuid?.() === 0 ? install() : installBeside(treeIn(binDir), unpack));
    return present();
  });
}

/** Debian keeps a version and mends it, so this compares the unpacked packages with those in apt's lists. */
export async function findDebianUpdates(binDir: string): Promise<Update[]> {
  const { series } = unpackedRabbit(binDir) ?? {};
  if (!series) return [];
  const link = treeIn(binDir);
  const present = readFileSync(join(link, COMPLETE), "utf8").split("\n");
  const names = await packages().catch(() => []);
  const { output } = await runToEnd("apt-get", ["download", "--print-uris", ...names], {
    cwd: link,
  });
  const offered = [...output.matchAll(/^'\S+' (\S+\.deb) /gm)].map(
    ([, file = ""]) => file,
  );
  if (offered.every((file) => present.includes(file))) return [];
  const install = async (): Promise<void> => {
    if (!offered.some((file) => file.startsWith(`rabbitmq-server_${series}.`)))
      throw new StartError(
        `The system no longer offers RabbitMQ ${series}`,
        "change to its series, as docs/operators/upgrades.md says",
      );
    await installBeside(link, unpack);
  };
  const finding = `RabbitMQ ${series} and its Erlang are not the system's current packages`;
  return [{ finding, link, install }];
}

async function install(): Promise<void> {
  say("RabbitMQ: not installed, apt-get install rabbitmq-server (about a minute)");
  // Prevents Debian from starting its own node on port 5672 during the installation (exit code 101).
  const policy = "/usr/sbin/policy-rc.d";
  const ours = !existsSync(policy);
  if (ours) writeFileSync(policy, "#!/bin/sh\nexit 101\n", { mode: 0o755 });
  try {
    const reason = await aptInstall("rabbitmq-server");
    if (reason !== undefined) {
      throw new StartError(
        `apt-get could not install rabbitmq-server (${reason})`,
        `install it by hand, ${OR_ELSEWHERE}`,
      );
    }
  } finally {
    if (ours) rmSync(policy, { force: true });
  }
}

/** Without root: unpacks the same packages in the data directory. */
async function unpack(tree: string): Promise<string> {
  say("RabbitMQ: unpacking Debian's packages in the data directory");
  mkdirSync(tree, { recursive: true });
  const names = await packages();
  const download = await runToEnd("apt-get", ["download", ...names], {
    cwd: tree,
    timeout: DOWNLOAD_MS,
  });
  if (download.code !== 0)
    throw new StartError(
      `apt-get download failed (${describeEnd(download)})`,
      `ask an administrator for rabbitmq-server, ${OR_ELSEWHERE}`,
    );
  const files = readdirSync(tree).filter((file) => file.endsWith(".deb"));
  for (const name of files) {
    const result = await runToEnd("dpkg-deb", ["-x", join(tree, name), tree]);
    if (result.code !== 0)
      throw new StartError(
        `${name} could not be unpacked (${lastLine(result.output)})`,
        "free some disk space and try again",
      );
    rmSync(join(tree, name));
  }
  relocate(tree);
  await readRabbitVersion(rabbitIn(tree));
  writeFileSync(join(tree, COMPLETE), files.join("\n"));
  return tree;
}

/** RabbitMQ and its Erlang dependencies. */
async function packages(): Promise<string[]> {
  const { output } = await runToEnd("apt-cache", [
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
      `run apt-get update as root once, ${OR_ELSEWHERE}`,
    );
  return [...new Set(names)].filter(
    (name) => !name.includes(":") && !name.startsWith("erlang-base-hipe"),
  );
}

/** Debian's Erlang scripts name /usr/lib/erlang, whatever ERL_ROOTDIR says. */
function relocate(tree: string): void {
  const erlang = join(tree, "usr/lib/erlang");
  for (const folder of [erlang, ...foldersIn(erlang, /^erts-/)]) {
    const script = join(folder, "bin/erl");
    if (!existsSync(script)) continue;
    const text = readFileSync(script, "utf8");
    writeFileSync(script, text.replace(/^([ \t]*ROOTDIR=).*$/gm, '$1"$$ERL_ROOTDIR"'));
  }
}

const foldersIn = (parent: string, name: RegExp): string[] =>
  (existsSync(parent) ? readdirSync(parent) : [])
    .filter((one) => name.test(one))
    .map((one) => join(parent, one));
