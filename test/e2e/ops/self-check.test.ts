/**
 * Tests the supervisor's self-check against a running product. The tests depend on each other's order, and pass a
 * simulated time to each check.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { MINUTE_MS } from "#backbone/basics";
import { DEAD_LETTERS } from "#backbone/operations";
import { reportBadSettings } from "../../../cli/self-check/bad-settings.ts";
import { SelfCheck } from "../../../cli/self-check/self-check.ts";
import { claimRandomPort } from "../../../cli/system/ports.ts";
import { FAILED_JOBS } from "../../../mixins/jobs/failed-jobs.ts";
import { recordBackup, recordBackupFailure } from "../../../services/ops/backups.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { SmtpPeer } from "../../support/peers/smtp.ts";

const { rest, admin, world, smtp, create } = await setUp(async (defer) => {
  const smtp = await SmtpPeer.start();
  defer(() => smtp.close());
  const product = await openProduct(defer);
  const dataDir = newFolder(defer);
  const env = { ...product.world.env, SMTP_URL: smtp.url };
  const create = () => {
    const selfCheck = new SelfCheck({ env, dataDir, binDir: dataDir });
    defer(() => selfCheck.stop());
    return selfCheck;
  };
  return { ...product, smtp, create };
});
const defer = deferPerTest();
const database = (service: string) =>
  world.client.db(`${world.env.DB_PREFIX}_${service}`);
let selfCheck = create();
let now = Date.now();

/** Runs `work`, then removes the received e-mails from the mail server and returns each as its recipient and text. */
async function takeMails(work: () => Promise<void>): Promise<string[]> {
  await work();
  return smtp.mails
    .splice(0)
    .map(({ to, raw }) => `${to} ${raw.replaceAll("=\r\n", "")}`);
}

function checkAfterMinutes(minutes: number, running = {}): Promise<string[]> {
  now += minutes * MINUTE_MS;
  const { MONGO_URL: mongoUrl } = world.env;
  return takeMails(() => selfCheck.check({ url: rest.url, mongoUrl, ...running }, now));
}

const show = async (query = "") =>
  (await rest.ok(200, rest.as(admin).get(`/ops/self-check${query}`))).body;
/** Lists the faults except `disk_low`, because the test machine's disk may really be full. */
const listFaults = async (query?: string) =>
  (await show(query)).items.filter(({ code }) => code !== "disk_low");

it("the self-check reports no faults on a healthy installation", async () => {
  expect(await show()).toEqual({ checkedAt: null, items: [] });
  await checkAfterMinutes(0);
  expect((await show()).checkedAt).toBe(new Date(now).toISOString());
  expect(await listFaults()).toEqual([]);
});

it("a failed backup and a dead letter are reported by e-mail once, even across a restart, and again when resolved", async () => {
  await rest.ok(200, rest.as(admin).patch("/users/me", { locale: "de" }));
  await recordBackupFailure(database("ops"), { at: new Date(), reason: "No room" });
  const letters = database("search").collection(DEAD_LETTERS);
  await letters.insertOne({ status: "open" });
  const jobs = database("ai").collection(FAILED_JOBS);
  await jobs.insertOne({ status: "open", service: "ai", kind: "classify" });
  const timers = database("tickets").collection("jobs");
  const timer = {
    kind: "sla",
    dueAt: new Date("2999-01-01"),
    failures: 50,
    lastError: { code: "X" },
  };
  await timers.insertOne(timer);
  expect(await checkAfterMinutes(2)).toEqual([
    expect.stringMatching(
      `^${admin.email} (?=[^]*Datensicherung[^]*No room)[^]*search konnte 1`,
    ),
  ]);
  expect(await listFaults("?locale=en")).toEqual(
    expect.arrayContaining([
      expect.objectContaining({
        message: "The last backup has failed.",
        detail: "No room",
      }),
      expect.objectContaining({ code: "dead_letters", subject: "search" }),
      expect.objectContaining({ message: "The service ai has given up 1 job." }),
      expect.objectContaining({ code: "failing_jobs", subject: "tickets" }),
    ]),
  );
  selfCheck = create();
  expect(await checkAfterMinutes(2)).toEqual([]);

  await recordBackup(database("ops"), { at: new Date(), place: null });
  await letters.deleteMany();
  await jobs.deleteMany();
  await timers.deleteOne(timer);
  expect(await checkAfterMinutes(2)).toEqual([]);
  expect(await listFaults()).toEqual([]);
  expect(await checkAfterMinutes(10)).toEqual([expect.stringContaining("nicht mehr zu")]);
});

it("the alert e-mail is sent even if the database and all nodes are down, and is retried if the mail server rejects it", async () => {
  const down = {
    url: `http://127.0.0.1:${await claimRandomPort()}`,
    mongoUrl: undefined,
  };
  selfCheck = create();
  smtp.onRecipient = () => ({ code: 451, text: "Try later" });
  await checkAfterMinutes(1, down);
  await checkAfterMinutes(2, { url: down.url });
  expect((await listFaults()).map(({ code }) => code)).toEqual([
    "not_ready",
    "mail_failed",
  ]);
  smtp.onRecipient = () => undefined;
  expect(await checkAfterMinutes(1, down)).toEqual([]);
  expect(await checkAfterMinutes(10, down)).toEqual([
    expect.stringContaining("does not answer"),
  ]);
  await checkAfterMinutes(1);
  expect(await checkAfterMinutes(10)).toHaveLength(1);
});

it("sends only one e-mail about a start that fails repeatedly", async () => {
  const mails = await takeMails(async () => {
    for (let seconds = 0; seconds < 300; seconds += 10)
      await create().reportFailedStart(new Error("No mongod"), now + seconds * 1_000);
  });
  expect(mails).toEqual([expect.stringContaining("No mongod")]);
});

it("with several machines, a cluster-wide fault is e-mailed by only one of them, and a local fault by the affected one", async () => {
  const env = { ...world.env, SMTP_URL: smtp.url };
  const [first, second, worker] = ["first", "second", "worker"].map((machine) => {
    const dataDir = newFolder(defer);
    const one = new SelfCheck({ env, dataDir, binDir: dataDir, machine });
    defer(() => one.stop());
    return async (minutes: number, running = {}) => {
      selfCheck = one;
      return (await checkAfterMinutes(minutes, running)).join();
    };
  });
  const subjects = async () => (await listFaults()).map(({ subject }) => subject);
  const up = { url: undefined, nodeUrls: [rest.url] };
  const down = {
    url: undefined,
    nodeUrls: [`http://127.0.0.1:${await claimRandomPort()}`],
  };
  await database("search").collection(DEAD_LETTERS).insertOne({ status: "open" });
  await worker(10, up);
  expect(await worker(2, up)).toBe("");
  expect(await first(0)).toContain("search");
  expect(await second(0)).not.toContain("search");
  await worker(0, down);
  expect(await worker(2, down)).toContain("(worker)");
  expect(await subjects()).toEqual(["search", "worker"]);

  // The first machine and the worker have stopped checking, so the second machine takes over the shared faults.
  expect(await second(4)).toContain("search");
  expect(await subjects()).toEqual(["search"]);
  expect(await first(1)).toBe("");
  expect(await subjects()).toEqual(["search"]);
});

it("sends an e-mail when the start fails because of invalid settings", async () => {
  const root = newFolder(defer);
  const tracked = [
    { check: "service", fault: { code: "not_ready", subject: "" }, since: 0 },
  ];
  const administrators = [{ email: admin.email, locale: "en" }];
  writeFileSync(
    join(root, "self-check.json"),
    JSON.stringify({ tracked, administrators }),
  );
  writeFileSync(
    join(root, ".env"),
    `DATA_DIR=.\nSMTP_URL=${smtp.url}\nPUBLIC_URL=nonsense\nPROT=1`,
  );
  const mails = await takeMails(() => reportBadSettings(root, new Error("Misspelt")));
  expect(mails).toEqual([expect.stringContaining("Misspelt")]);
});
