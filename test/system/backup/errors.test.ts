/** Tests that backup and restore fail safely, with an error message that names a remedy. */
import { createHash } from "node:crypto";
import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "@jest/globals";
import { connect } from "amqplib";
import { MongoClient } from "mongodb";
import { claimQueues } from "#backbone/operations";
import { type CommandResult, runOperatorCommand, spawnCommand } from "#harness/operate";
import { createUniquePrefix, createVhost, testServers } from "#harness/servers";
import { acquireServerLock } from "#harness/turns";
import { waitFor } from "#harness/waits";
import {
  assertNoUnfinishedRestore,
  unfinishedRestores,
} from "#shared/mongo/unfinished-restore";
import { chooseBackup } from "../../../cli/backup/choose.ts";
import { readManifest, writeManifest } from "../../../cli/backup/manifest.ts";
import { makeFolder } from "../../../cli/system/make-folder.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const SERVICES = ["ai", "booking", "tickets"];
const DOCUMENTS = 3_000;

/** Expects exit code 1, and an error message with a remedy but no stack trace. */
function expectErrorWithRemedy({ code, output }: CommandResult, sentence: RegExp): void {
  expect(output).toMatch(sentence);
  expect(output).toMatch(/; remedy: /);
  expect(output).not.toMatch(/\n\s+at .*\(|node:internal/);
  expect(code).toBe(1);
}

const {
  client,
  prefix,
  taken: backupFolder,
  settings,
  things,
} = await setUp(async (defer) => {
  const client = new MongoClient(testServers().mongoUrl);
  defer(() => client.close());
  // Backup tests run one at a time, because a backup changes how much snapshot history the whole server keeps.
  defer(await acquireServerLock(client, "backups"));
  const prefix = createUniquePrefix();
  defer(async () => {
    for (const service of [...SERVICES, "relay"])
      await client.db(`${prefix}_${service}`).dropDatabase();
  });
  // The backup is taken once, and each test gets a copy.
  const backupFolder = mkdtempSync(join(tmpdir(), "residents-backup-"));
  defer(() => rmSync(backupFolder, { recursive: true, force: true }));
  const settings = () => ({ MONGO_URL: testServers().mongoUrl, DB_PREFIX: prefix });
  const things = (service: string) =>
    client.db(`${prefix}_${service}`).collection("things");
  const text = () =>
    Array.from({ length: 20 }, () => Math.random().toString(36)).join("");
  for (const service of SERVICES)
    await things(service).insertMany(
      Array.from({ length: DOCUMENTS }, () => ({ text: text() })),
    );
  await runOperatorCommand(settings(), "backup", "--to", backupFolder);
  return { client, prefix, taken: backupFolder, settings, things };
});

describe("backup and restore errors", () => {
  const to = `${backupFolder}-copy`;
  const restore = (...args: string[]) =>
    spawnCommand(settings(), "restore", ["--from", to, ...args]).done;
  const folder = () => join(to, readdirSync(to)[0] ?? "");

  beforeEach(() => {
    cpSync(backupFolder, to, { recursive: true });
  });
  afterEach(() => rmSync(to, { recursive: true, force: true }));

  it("a restore names every damaged, truncated and missing file, and changes nothing", async () => {
    const [ai, booking, tickets] = SERVICES.map((name) =>
      join(folder(), name, "things.1.bson.gz"),
    );
    const bytes = readFileSync(ai as string);
    bytes[1_000] = (bytes[1_000] as number) ^ 1;
    writeFileSync(ai as string, bytes);
    truncateSync(booking as string, 100);
    rmSync(tickets as string);
    expectErrorWithRemedy(
      await restore("--replace"),
      /damaged, nothing was restored: ai\/things.* has a different SHA-256, booking\/things.* has 100 bytes instead of \d+, tickets\/things.* is missing/,
    );
    expect(await things("ai").countDocuments()).toBe(DOCUMENTS);
  });

  it("rejects a manifest that is truncated, modified, in a newer format or points outside the backup", () => {
    const file = join(folder(), "manifest.json");
    const text = readFileSync(file, "utf8");
    const read =
      (changed: string, sum = changed) =>
      () => {
        const sha256 = createHash("sha256").update(sum).digest("hex");
        writeFileSync(file, changed);
        writeFileSync(join(folder(), "manifest.sha256"), `${sha256}  manifest.json\n`);
        readManifest(folder());
      };
    expect(read(text)).not.toThrow();
    expect(read(text.slice(0, 200))).toThrow(/manifest\.json is damaged or incomplete/);
    const fewer = text.replace(`"documents": ${DOCUMENTS}`, '"documents": 1');
    expect(read(fewer, text)).toThrow(/manifest\.json does not match manifest\.sha256/);
    const later = text.replace('"format": 1', '"format": 2');
    expect(read(later)).toThrow(/has format 2, but this version supports only up to 1/);
    const outside = text.replace("ai/things", "../things");
    expect(read(outside)).toThrow(/manifest\.json can't be read/);
  });

  it("rejects a restore when another installation owns the queues, unless TAKE_OVER_QUEUES is set", async () => {
    const { amqpUrl: AMQP_URL, dispose } = await createVhost();
    const connection = await connect(AMQP_URL);
    try {
      await claimQueues(connection, {
        owner: "original",
        queues: ["ai.q"],
        takeOver: false,
      });
      const args = ["--from", to, "--replace"];
      const attempt = (more = {}) =>
        spawnCommand({ ...settings(), AMQP_URL, ...more }, "restore", args).done;
      expectErrorWithRemedy(
        await attempt(),
        /belong to another installation; nothing was restored/,
      );
      expect(await attempt({ TAKE_OVER_QUEUES: "true" })).toMatchObject({ code: 0 });
    } finally {
      await connection.close();
      await dispose();
    }
  });

  it("rejects a backup from a newer version, and accepts one from an older version", async () => {
    const manifest = readManifest(folder());
    const madeBy = (product: string): void => {
      if (manifest) writeManifest(folder(), { ...manifest, product });
    };
    madeBy("99.0.0");
    expectErrorWithRemedy(
      await restore("--replace"),
      /created by version 99\.0\.0.*restore it with version 99\.0\.0 or later, .+ --at /,
    );
    madeBy("0.0.1");
    const { code, output } = await restore("--check");
    expect(output).toMatch(/created by version 0\.0\.1, this is .*upgrades/);
    expect(code).toBe(0);
  });

  it("a restore does not overwrite existing data without --replace", async () => {
    await things("ai").insertOne({ text: "later" });
    expectErrorWithRemedy(
      await restore(),
      /The databases of \w+_ai, \w+_booking, \w+_tickets contain data/,
    );
    expect(await things("ai").countDocuments()).toBe(DOCUMENTS + 1);
    expect((await restore("--replace", "--service", "ai")).code).toBe(0);
    expect(await things("ai").countDocuments()).toBe(DOCUMENTS);
  });

  it("after a restore is killed, nodes refuse to start until the restore is run again and completes", async () => {
    const { pid, done } = spawnCommand(settings(), "restore", [
      "--from",
      to,
      "--replace",
    ]);
    const marks = unfinishedRestores(client, prefix);
    await waitFor(async () => (await marks.findOne())?.done.length, {
      message: "a first service",
    });
    process.kill(pid, "SIGKILL");
    await done;
    await expect(assertNoUnfinishedRestore(client, prefix)).rejects.toThrow(
      /partly restored.*run the same `npm run restore` command again/,
    );
    expectErrorWithRemedy(
      await restore("--service", "ai"),
      /was interrupted, and .*tickets would stay partly restored/,
    );
    const { code, output } = await restore();
    expect(output).toContain("continuing an interrupted restore");
    expect(code).toBe(0);
    for (const service of SERVICES)
      expect(await things(service).countDocuments()).toBe(DOCUMENTS);
    await assertNoUnfinishedRestore(client, prefix);
  });

  it.each([
    ["runs", "tickets.q"],
    ["runs while it is paused", "tickets.dlq"],
  ])("rejects the restore of a service that a node still %s", async (_, queue) => {
    const { amqpUrl: AMQP_URL, dispose } = await createVhost();
    const connection = await connect(AMQP_URL);
    const channel = await connection.createChannel();
    await channel.assertQueue(queue, { arguments: { "x-queue-type": "quorum" } });
    await channel.consume(queue, () => {});
    const args = ["--from", to, "--replace"];
    expectErrorWithRemedy(
      await spawnCommand({ ...settings(), AMQP_URL }, "restore", args).done,
      /Nodes still run tickets/,
    );
    await connection.close();
    await dispose();
  });

  it("a backup reports a full or unwritable folder, and deletes the incomplete backup", async () => {
    const other = join(to, "other");
    const full = spawnCommand(settings(), "backup", ["--to", other], "ulimit -f 100");
    expectErrorWithRemedy(
      await full.done,
      /Not enough space for the backup in .*the incomplete backup was deleted/,
    );
    expect(readdirSync(other)).toEqual([]);
    appendFileSync(join(to, "file"), "");
    for (const nowhere of [join(to, "file", "x"), "/proc/x"])
      expect(() => makeFolder(nowhere)).toThrow(
        /The folder .* can't be created .*remedy:/,
      );
  });

  it("a restore fails for a time before the first backup, and for a folder that contains no backup", () => {
    expect(() => chooseBackup(to, new Date("2020-01-01"))).toThrow(
      /has no backup of 2020-01-01.*the earliest one is/,
    );
    expect(readManifest(tmpdir())).toBeUndefined();
  });
});
