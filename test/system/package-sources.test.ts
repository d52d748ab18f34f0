/** Tests the ways to install the product other than the tarball: a git URL, a checkout and the Docker image. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { dropDatabases } from "#harness/databases";
import { createVhost, testServers } from "#harness/servers";
import { VERSION } from "#shared/node/version";
import { ROOT } from "../../cli/installation/folders.ts";
import { stepWith } from "../support/fixtures/image.ts";
import {
  expectPackageToWork,
  INSTALL_AND_RUN_MS,
} from "../support/fixtures/installed-package.ts";
import { copyOfCheckout, newFolder, shell } from "../support/fixtures/package.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const defer = deferPerTest();

async function gitUrl(): Promise<string> {
  const copy = copyOfCheckout(defer);
  await shell(
    copy,
    "git init -q; git add -A; git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false commit -qm all",
  );
  return `git+file://${copy}`;
}

/**
 * Returns settings that use the shared test servers. This saves time, and the tarball's test already covers starting
 * separate servers.
 */
async function settingsOfTestServers(prefix: string): Promise<string[]> {
  const { mongoUrl } = testServers();
  const vhost = await createVhost();
  defer(() => vhost.dispose());
  const client = new MongoClient(mongoUrl);
  defer(() => dropDatabases(client, `${prefix}r?`).finally(() => client.close()));
  return [`MONGO_URL="${mongoUrl}"`, `AMQP_URL="${vhost.amqpUrl}"`];
}

describe("the package", () => {
  it(
    "the package installed from a git URL starts, runs the documented tour, and supports REPL, backup and restore",
    async () => expectPackageToWork(defer, await gitUrl(), settingsOfTestServers),
    INSTALL_AND_RUN_MS,
  );

  it("`npm install` in a checkout does not build the package, but `npm pack` does", async () => {
    const folder = newFolder(defer);
    const { scripts } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
    writeFileSync(
      join(folder, "package.json"),
      JSON.stringify({ name: "a", version: VERSION, scripts }),
    );
    // Only this file is copied, so any attempt to build fails.
    cpSync(
      join(ROOT, "scripts/build/prepare.mjs"),
      join(folder, "scripts/build/prepare.mjs"),
    );
    expect(await shell(folder, "npm install; npm ci")).toContain("prepare.mjs");
    await expect(shell(folder, "npm pack")).rejects.toThrow("setup.mjs");
  });

  it("the CLI shows help for its commands, and rejects unknown commands and options", async () => {
    const residents = (line: string) => shell(ROOT, `node scripts/residents.mjs ${line}`);
    expect(await residents("--help")).toMatch(/start\n.+repl .+backup .+restore /s);
    expect(await residents("backup --help")).toContain("residents backup --to FOLDER");
    await expect(residents("strat")).rejects.toThrow(
      "✗ strat is not a command; remedy: use one of init, start",
    );
    await expect(residents("start --port 80")).rejects.toThrow("✗ start has no options");
  });
});

it("the Docker image's dependencies include neither the npm package `node` nor a MongoDB downloader", async () => {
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
