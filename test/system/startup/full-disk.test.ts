/** Tests how `npm start` recovers its RabbitMQ when a full disk has damaged a segment file. */
import { execFileSync, spawnSync } from "node:child_process";
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@jest/globals";
import { MongoClient } from "mongodb";
import { DAY_MS } from "#backbone/basics";
import { PAUSES } from "#backbone/operations";
import { npmStart } from "#harness/npm-start";
import { ADMIN, Rest } from "#harness/product";
import { ROOT } from "#harness/root";
import { waitFor } from "#harness/waits";
import { fetchReadiness } from "../../../cli/supervisor/readiness.ts";
import { readFreeBytes } from "../../../cli/system/stall-watch.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { isLinux, itUnless } from "../../support/linux.ts";
import { withChannel } from "../../support/stored-formats/queues.ts";

const DEADLINE_MS = 300_000;
const SETTINGS = {
  PORT: "0",
  METRICS_PORT: "0",
  ADMIN_PASSWORD: ADMIN.password,
  RELAY_SWEEP_MS: "2000",
};
const it = itUnless(
  isLinux && process.getuid?.() === 0 ? undefined : "a tmpfs needs root on Linux",
);
const defer = deferPerTest();
const until = (message, check) =>
  waitFor(check, { message, deadlineMs: DEADLINE_MS, everyMs: 500 });

/** Starts Residents on a small disk of its own. */
async function startOnSmallDisk() {
  const disk = mkdtempSync(join(tmpdir(), "small-disk-"));
  execFileSync("mount", ["-t", "tmpfs", "-o", "size=1200m", "tmpfs", disk]);
  defer(() => {
    execFileSync("umount", ["-l", disk]);
    rmSync(disk, { recursive: true });
  });
  const dataDir = join(disk, "data");
  const filler = join(disk, "filler");
  const launch = () => {
    const start = npmStart(SETTINGS, dataDir);
    defer(() => start.dispose());
    return start;
  };
  const start = launch();
  await start.said(/^ready/m, DEADLINE_MS);
  const find = (pattern) => globSync(join(dataDir, "rabbitmq", pattern));
  const killRabbit = () => process.kill(start.run().pids.rabbitmq, "SIGKILL");
  // A restart moves RabbitMQ's write-ahead logs into segments.
  killRabbit();
  await start.said("RabbitMQ: ready again", DEADLINE_MS);
  return {
    start,
    launch,
    find,
    killRabbit,
    /** Leaves enough room for MongoDB, so that only RabbitMQ fails. */
    fill: () =>
      execFileSync("fallocate", ["-l", `${readFreeBytes(disk) - 250e6}`, filler]),
    free: () => rmSync(filler),
    /** Blanks four entries in the index of each matching segment, as a failed write does. */
    damage(pattern) {
      const segments = find(`mnesia/*/${pattern}/*.segment`);
      expect(segments).not.toEqual([]);
      for (const file of segments)
        writeFileSync(file, readFileSync(file).fill(0, 8 + 32, 8 + 5 * 32));
    },
    command(name, ...args) {
      const env = { PATH: process.env.PATH, DATA_DIR: dataDir };
      const script = `cli/commands/${name}.ts`;
      const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...args], {
        cwd: ROOT,
        env,
      });
      return { status, output: `${stdout}${stderr}` };
    },
  };
}

async function logIn(start) {
  const rest = new Rest(start.run().url);
  return rest.as(await rest.admin());
}

/** Creates a building, and returns a function that waits for its event and checks that it is logged once. */
async function addBuilding(admin) {
  const building = { name: "Alder Court", address: "1 Test Street", timeZone: "UTC" };
  const { id } = (await admin.ok(201, admin.post("/buildings", building))).body;
  return async () => {
    const events = await until("the building's event", async () => {
      const { items } = (await admin.get(`/ops/events?aggregateId=${id}`)).body;
      return items?.length > 0 && items;
    });
    expect(events).toHaveLength(1);
  };
}

it("RabbitMQ waits for room, its damaged data are set aside, and a queued event arrives from the outbox", async () => {
  const { start, find, fill, free, killRabbit, damage, command } =
    await startOnSmallDisk();
  const admin = await logIn(start);
  await admin.ok(
    200,
    admin.post("/ops/pauses", { service: "analytics", reason: "Test" }),
  );
  // The queue itself is asked, because the management API's counts can be out of date.
  const checkQueue = () =>
    withChannel(start.run().amqpUrl, (channel) => channel.checkQueue("analytics.q"));
  await until(
    () => `the pause in:\n${start.output()}`,
    async () => (await checkQueue()).consumerCount === 0,
  );
  const { messageCount } = await checkQueue();
  const expectEvent = await addBuilding(admin);
  await until(
    "the queued event",
    async () => (await checkQueue()).messageCount > messageCount,
  );

  fill();
  killRabbit();
  await start.said("RabbitMQ: waiting for 300 MB");
  damage("coordination/*/*");
  expect(start.run().pids.rabbitmq).toBeNull();
  free();
  await start.said("so they were moved to", DEADLINE_MS);
  await admin.ok(200, admin.post("/ops/pauses/resume", { service: "analytics" }));
  await expectEvent();
  expect(find("mnesia.damaged-*/*/coordination/*/*/*.segment")).not.toEqual([]);
  expect(command("doctor").output).toMatch(
    /! RabbitMQ data .* moved to .*mnesia\.damaged-/,
  );
});

it("with another team and an old pause, health and doctor name the command and the loss, and only the command sets the data aside", async () => {
  const { start, find, fill, free, killRabbit, damage, command } =
    await startOnSmallDisk();
  expect(command("team", "visits", "--consumes", "ticket.created").status).toBe(0);
  await using client = new MongoClient(start.run().mongoUrl);
  const now = Date.now();
  await client
    .db("app_relay")
    .collection(PAUSES)
    .insertMany([
      {
        service: "search",
        pausedAt: new Date(now - 9 * DAY_MS),
        resumedAt: new Date(now),
      },
      {
        service: "ai",
        pausedAt: new Date(now - 9 * DAY_MS),
        resumedAt: new Date(now - DAY_MS),
      },
    ]);
  expect(command("reset-rabbitmq")).toEqual({
    status: 1,
    output: expect.stringContaining("nothing was changed"),
  });
  fill();
  killRabbit();
  await start.said("RabbitMQ: waiting for 300 MB");
  damage("coordination/*/*");
  free();
  const expectEvent = await addBuilding(await logIn(start));
  const remedy =
    /`npm run reset-rabbitmq` starts it empty, which loses the login and the queues of the team visits, the events from before \S+ that have waited for the paused service search(\.|$)/;
  await start.said(remedy, DEADLINE_MS);
  expect((await fetchReadiness(start.run().url)).problems).toContainEqual(
    expect.objectContaining({
      code: "rabbitmq_unavailable",
      remedy: expect.stringMatching(remedy),
    }),
  );
  expect(command("doctor")).toEqual({
    status: 1,
    output: expect.stringMatching(remedy),
  });
  expect(find("mnesia.damaged-*")).toEqual([]);

  expect(command("reset-rabbitmq").status).toBe(0);
  await expectEvent();
  expect(find("mnesia.damaged-*")).toHaveLength(1);
  expect(find("damage.json")).toEqual([]);
});

it("a queue whose segment is damaged is recovered too, although RabbitMQ boots", async () => {
  const { start, fill, free, killRabbit, damage } = await startOnSmallDisk();
  fill();
  killRabbit();
  await start.said("RabbitMQ: waiting for 300 MB");
  damage("quorum/*/*");
  free();
  // RabbitMQ must boot twice, and each time be idle for a whole minute. A busy moment starts that minute again.
  await start.said("so they were moved to", 3 * DEADLINE_MS);
  await (await addBuilding(await logIn(start)))();
}, 1_200_000);

it("a later start sets damaged data aside only if the disk has been full", async () => {
  const { start, launch, find, fill, free, damage } = await startOnSmallDisk();
  await until("the inventory", () => find("inventory.json").length > 0);
  start.child.kill("SIGTERM");
  await start.exited();
  damage("coordination/*/*");
  await launch().said("✗ RabbitMQ died at its start", DEADLINE_MS);
  expect(find("mnesia.damaged-*")).toEqual([]);

  fill();
  await launch().said("✗ The disk is full");
  free();
  const recovered = launch();
  await recovered.said(/^ready/m, DEADLINE_MS);
  expect(recovered.output()).toContain("so they were moved to");
  await (await addBuilding(await logIn(recovered)))();
});
