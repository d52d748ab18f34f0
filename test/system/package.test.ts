/** The product as its users install it: outside the checkout, with the system's Node. */
import { execFile, spawn } from "node:child_process";
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { VERSION } from "#shared/node/version";
import { chooseBackup } from "../../cli/backup/choose.ts";
import { filesOf, readManifest, sumOf } from "../../cli/backup/manifest.ts";
import { BIN_DIR, ROOT } from "../../cli/installation/folders.ts";
import { dropDatabases } from "../../proof/world/databases.ts";
import { READY_MS } from "../../proof/world/node-process.ts";
import { follow } from "../../proof/world/npm-start.ts";
import { createVhost, testServers, uniquePrefix } from "../../proof/world/servers.ts";
import { stepWith } from "../support/fixtures/image.ts";
import {
  copyOfCheckout,
  newFolder,
  PATH,
  shell,
  tarball,
} from "../support/fixtures/package.ts";
import { type Defer, deferPerTest } from "../support/fixtures/set-up.ts";
import { expectTour } from "../support/fixtures/tour.ts";

const INSTALL_AND_RUN_MS = 900_000;
const defer = deferPerTest();

async function gitUrl(): Promise<string> {
  const copy = copyOfCheckout(defer);
  await shell(
    copy,
    "git init -q; git add -A; git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false commit -qm all",
  );
  return `git+file://${copy}`;
}

/** One install starts servers of its own; the other saves that time. */
async function settingsOfTestServers(later: Defer, prefix: string): Promise<string[]> {
  const { mongoUrl } = testServers();
  const vhost = await createVhost();
  later(() => vhost.dispose());
  const client = new MongoClient(mongoUrl);
  later(() => dropDatabases(client, `${prefix}r?`).finally(() => client.close()));
  return [`MONGO_URL="${mongoUrl}"`, `AMQP_URL="${vhost.amqpUrl}"`];
}

/** npm installs the versions that other packages ask for. After this, a process that loads one of them fails. */
function spoilOtherDrivers(folder: string): void {
  const { resolve } = createRequire(join(folder, "node_modules/residents/package.json"));
  const { packages } = JSON.parse(
    readFileSync(join(folder, "package-lock.json"), "utf8"),
  );
  for (const path of Object.keys(packages)) {
    const name = /node_modules\/(mongodb|amqplib)$/.exec(path)?.[1];
    if (!name) continue;
    const main = resolve(join(folder, path));
    if (main !== resolve(name))
      writeFileSync(main, `throw new Error("${path} was loaded");`);
  }
}

function usersIn(backups: string): number {
  const iam = readManifest(chooseBackup(backups, undefined))?.services.iam ?? [];
  return sumOf(filesOf(iam.filter(({ name }) => name === "users"))).documents;
}

describe("the package", () => {
  it.each([
    ["a tarball", () => tarball(defer), async () => []],
    ["a git URL", gitUrl, settingsOfTestServers],
  ])(
    "installed from %s, starts, passes the tour, and has REPL, backup and restore",
    async (_, source, servers) => {
      const cwd = newFolder(defer);
      await shell(cwd, `npm init -y; npm install "${await source()}"`);
      const installed = join(cwd, "node_modules/residents");
      const filesInPackage = (): string[] =>
        globSync(["**", "{.,dist}/.*"], {
          cwd: installed,
          exclude: ["node_modules"],
        }).sort();
      const files = filesInPackage();
      expect(
        files.filter((file) =>
          /(^|\/)(test|proof|scripts\/[a-z-]+)\/|\.test\.|\.ts$/.test(file),
        ),
      ).toEqual([]);
      expect(files).toEqual(
        expect.arrayContaining(["dist/LICENSES.txt", "dist/portal/built/LICENSES.txt"]),
      );
      spoilOtherDrivers(cwd);

      const prefix = uniquePrefix();
      const settings = [
        "PORT=0",
        "SEED_DEMO=false",
        `DB_PREFIX=${prefix}`,
        ...(await servers(defer, prefix)),
      ];
      writeFileSync(join(cwd, ".env"), settings.join("\n"));
      // The servers that the tests had to download.
      mkdirSync(join(cwd, ".data"));
      if (existsSync(BIN_DIR)) symlinkSync(BIN_DIR, join(cwd, ".data/bin"));
      const env = { PATH, HOME: cwd };
      const bin = join(cwd, "node_modules/.bin/residents");
      const residents = async (line: string, more = {}): Promise<string> =>
        (
          await promisify(execFile)(bin, line.split(" "), {
            cwd,
            env: { ...env, ...more },
          })
        ).stdout;
      expect(await residents("--version")).toBe(`${VERSION}\n`);

      const npx = spawn("npx", ["--no", "--offline", "residents", "start"], { cwd, env });
      const started = follow(npx, join(cwd, ".data"));
      defer(started.dispose);
      await started.said(/REPL +npx residents repl/, READY_MS);
      const url = started.run()?.url;
      expect(started.output()).toContain(`ready ${url}\n`);
      await expectTour({ API: `${url}/api/v1` }, cwd);
      for (const page of [
        "/docs",
        "/docs/assets/swagger-ui-bundle.js",
        "/docs/assets/swagger-ui.css",
        "/console/app.js",
        "/console/lit-html.js",
      ])
        expect([page, (await fetch(`${url}${page}`)).status]).toEqual([page, 200]);
      await expect(residents("start")).rejects.toThrow("It is already running");

      const repl = follow(spawn(bin, ["repl"], { cwd, env }), newFolder(defer));
      defer(repl.dispose);
      await repl.said("residents $");
      repl.child.stdin?.end("queues\nuser nobody\n");
      expect(await repl.exited()).toBe(0);
      await repl.said(/notifications\.q[\s\S]*nobody is not an e-mail address/);

      await residents("backup --to before");
      npx.kill("SIGTERM");
      await started.exited(60_000);
      expect(started.run()).toBeUndefined();
      const other = { DB_PREFIX: `${prefix}r`, TAKE_OVER_QUEUES: "true" };
      expect(await residents("restore --from before", other)).toContain(
        "Start the nodes (residents start)",
      );
      await residents("backup --to after", other);
      // The administrator, Olga and Clara.
      expect([usersIn(join(cwd, "before")), usersIn(join(cwd, "after"))]).toEqual([3, 3]);
      expect(filesInPackage()).toEqual(files);
    },
    INSTALL_AND_RUN_MS,
  );

  it("is not built by the install of a checkout", async () => {
    const folder = newFolder(defer);
    const { scripts } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
    writeFileSync(
      join(folder, "package.json"),
      JSON.stringify({ name: "a", version: VERSION, scripts }),
    );
    // With only this file there, an attempt to build fails.
    cpSync(
      join(ROOT, "scripts/build/prepare.mjs"),
      join(folder, "scripts/build/prepare.mjs"),
    );
    expect(await shell(folder, "npm install; npm ci")).toContain("prepare.mjs");
    await expect(shell(folder, "npm pack")).rejects.toThrow("setup.mjs");
  });

  it("explains its commands, and refuses others", async () => {
    const residents = (line: string) => shell(ROOT, `node scripts/residents.mjs ${line}`);
    expect(await residents("--help")).toMatch(/start\n.+repl .+backup .+restore /s);
    expect(await residents("backup --help")).toContain("residents backup --to FOLDER");
    await expect(residents("strat")).rejects.toThrow(
      "✗ strat is not a command; remedy: use one of init, start",
    );
    await expect(residents("start --port 80")).rejects.toThrow("✗ start has no options");
  });
});

it("the image installs neither a Node nor what downloads a MongoDB", async () => {
  const folder = newFolder(defer);
  for (const file of ["package.json", "package-lock.json"])
    cpSync(join(ROOT, file), join(folder, file));
  const plan = await shell(folder, `${stepWith("npm ci")} --dry-run`);
  const names = [...plan.matchAll(/^add (\S+)/gm)].map(([, name]) => name);
  expect(
    names
      .filter((name) => /^(mongodb|amqplib|node|mongodb-memory.+)$/.test(String(name)))
      .sort(),
  ).toEqual(["amqplib", "mongodb"]);
});
