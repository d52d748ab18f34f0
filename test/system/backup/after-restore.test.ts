/** Tests the state after a restore: invoice and ticket numbers, pauses, and the restore drill. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { JOBS, PAUSES } from "#backbone/operations";
import { ERASED } from "#backbone/support";
import { dropDatabases } from "#harness/databases";
import { runOperatorCommand, spawnCommand } from "#harness/operate";
import { createUniquePrefix, testServers } from "#harness/servers";
import { acquireServerLock } from "#harness/turns";
import { readManifest } from "../../../cli/backup/manifest.ts";
import { restoreServices } from "../../../cli/backup/restore.ts";
import { runTransactionAs } from "../../../cli/installation/transaction.ts";
import { allocateNumbers } from "../../../services/billing/documents/invoices/number.ts";
import { DELETE_AGAIN_JOB } from "../../../services/iam/contract.ts";
import { allocateTicketNumber } from "../../../services/tickets/repository.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";

const MONGO_URL = testServers().mongoUrl;
const client = await setUp(async (defer) => {
  const client = new MongoClient(MONGO_URL);
  defer(() => client.close());
  defer(await acquireServerLock(client, "backups"));
  return client;
});
const defer = deferPerTest();

function newInstallation() {
  const prefix = createUniquePrefix();
  defer(() => dropDatabases(client, prefix));
  const db = (service: string) => client.db(`${prefix}_${service}`);
  return { prefix, db, to: newFolder(defer), settings: { MONGO_URL, DB_PREFIX: prefix } };
}

describe("invoice and ticket numbers after a restore", () => {
  it.each([
    ["are not issued again after a restore in place", false, [], [3, 2, 3], 1],
    ["are not skipped by a second restore in place", false, [], [3, 2, 3], 2],
    ["are skipped only once by two restores", true, [], [10_002, 10_001, 10_002], 2],
    ["are skipped if the databases are lost", true, [], [10_002, 10_001, 10_002], 1],
    [
      "are skipped as far as the operator says",
      true,
      ["--skip-numbers=50"],
      [52, 51, 52],
      1,
    ],
  ])(
    "numbers issued after the backup %s",
    async (_, isLost, options, expected, restoreCount) => {
      const { prefix, db, to, settings } = newInstallation();
      const series = {
        kind: "invoice",
        prefix: "INV",
        year: new Date().getFullYear(),
        isProviderSeries: false,
      } as const;
      const invoice = (buildingId: string) =>
        runTransactionAs({ client, prefix }, "billing", "test", async (tx) =>
          Number(
            String(await allocateNumbers(tx, { ...series, buildingId }, 1))
              .split("-")
              .at(-1),
          ),
        );
      const ticket = () =>
        runTransactionAs({ client, prefix }, "tickets", "test", (tx) =>
          allocateTicketNumber(tx, "elm"),
        );
      const issueAll = async () => [
        await invoice("elm"),
        await invoice("new"),
        await ticket(),
      ];
      for (const service of ["ops", "billing", "tickets"])
        await db(service).createCollection("counters");
      await Promise.all([invoice("elm"), ticket()]);
      await runOperatorCommand(settings, "backup", "--to", to);
      expect(await issueAll()).toEqual([2, 1, 2]);

      if (isLost) await dropDatabases(client, prefix);
      for (let count = 0; count < restoreCount; count++)
        await runOperatorCommand(
          settings,
          "restore",
          "--from",
          to,
          "--replace",
          ...options,
        );
      expect(await issueAll()).toEqual(expected);
    },
  );
});

it("a second restore keeps the deletions of accounts that the first has left waiting", async () => {
  const { db, to, settings } = newInstallation();
  await db("iam").collection("users").insertOne({ _id: "ida" });
  await runOperatorCommand(settings, "backup", "--to", to);
  await db("iam").collection(ERASED).insertOne({ _id: "ida", at: new Date() });
  for (let count = 0; count < 2; count++) {
    await runOperatorCommand(settings, "restore", "--from", to, "--replace");
    expect(await db("iam").collection(JOBS).find().toArray()).toMatchObject([
      { kind: DELETE_AGAIN_JOB, data: { userId: "ida" } },
    ]);
  }
});

it("a restore reports which services it resumed, paused again or left paused, even after an interruption", async () => {
  const { prefix, db, to, settings } = newInstallation();
  const pauses = db("relay").collection(PAUSES);
  const pause = (service: string, more = {}) =>
    pauses.insertOne({
      _id: `in force/${service}/`,
      service,
      pausedBy: "ida",
      pausedAt: new Date(),
      reason: "A fault",
      ...more,
    });
  const restore = async (...options: string[]) =>
    (
      await spawnCommand(settings, "restore", ["--from", to, "--replace", ...options])
        .done
    ).output;
  await db("tickets").createCollection("counters");
  await pause("notifications");
  await pause("ai");
  await pause("booking", { _id: "ended", resumedAt: new Date() });
  await runOperatorCommand(settings, "backup", "--to", to);
  await pauses.deleteOne({ service: "notifications" });
  await pause("search");

  expect(await restore("--service=tickets")).toMatch(/^(?!.*pause).*restored/s);
  const folder = join(to, String(readdirSync(to)[0]));
  const manifest = readManifest(folder);
  await expect(
    restoreServices({
      client,
      prefix,
      folder,
      manifest,
      services: Object.keys(manifest.services),
      replace: true,
      beforeFinish: () => Promise.reject(new Error("Interrupted")),
    }),
  ).rejects.toThrow("Interrupted");
  const output = await restore();
  expect(output.match(/^.*pause.*$/gm)).toHaveLength(3);
  expect(output).toMatch(/has ended a pause.+ search .+ida.+A fault/);
  expect(output).toMatch(/brought back a pause.+ notifications /);
  expect(output).toMatch(/stays in force.+ ai /);
});

it("a trial restore (drill) reports each problem in the data, and removes its temporary files", async () => {
  const { db, to, settings } = newInstallation();
  await db("iam").collection("users").insertOne({ roles: [] });
  await db("tickets").collection("attachments.files").insertOne({ length: 7 });
  await db("billing").collection("postings").insertOne({
    buildingId: "elm",
    account: "bank",
    currency: "EUR",
    amount: 5,
    at: new Date(),
  });
  await runOperatorCommand(settings, "backup", "--to", to);
  const DATA_DIR = newFolder(defer);
  const { code, output } = await spawnCommand({ ...settings, DATA_DIR }, "restore", [
    "--from",
    to,
    "--drill",
  ]).done;
  expect(output).toMatch(
    /no administrator.+elm do not balance.+is incomplete.+failed the drill/s,
  );
  expect([code, readdirSync(DATA_DIR)]).toEqual([1, []]);
});
