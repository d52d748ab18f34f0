/**
 * Tests the current build of the library with the programs of the last release, and with the data that each
 * release's shop example stored.
 */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import { HOUR_MS } from "#backbone/basics";
import { FORGET_TOKEN_UPDATE } from "#backbone/operations";
import { dropDatabases } from "#harness/databases";
import { ROOT } from "#harness/root";
import { createVhost } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { writeFiles } from "../../scripts/released/library.ts";
import { readFrozenLibrary } from "../../scripts/released/releases.ts";
import { compile } from "../support/compiler.ts";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";
import { loadDatabases } from "../support/stored-formats/databases.ts";
import {
  declareQueues,
  putMessages,
  takeMessages,
} from "../support/stored-formats/queues.ts";
import {
  installLibrary,
  listShopRecordings,
  type ShopRecording,
  shopRecordingFile,
} from "../support/stored-formats/shop.ts";

const { folder, mongoUrl, client } = await setUp((defer) => installLibrary(ROOT, defer));
const defer = deferPerTest();

const readAll = (service: string, collection: string) =>
  client.db(`app_${service}`).collection(collection).find().toArray();

const listArticles = async (service: string, collection: string): Promise<string[]> =>
  (await readAll(service, collection)).map(({ sku }) => sku).sort();

const { programs } = readFrozenLibrary();

async function resetServers() {
  writeFiles(folder, programs);
  await dropDatabases(client, "app");
  const { amqpUrl, dispose } = await createVhost();
  defer(dispose);
  // Sets HOME to the test's folder, because moleculer-repl writes its history there.
  const env = { MONGO_URL: mongoUrl, AMQP_URL: amqpUrl, HOME: folder };
  const run = (...args: string[]) =>
    promisify(execFile)(process.execPath, args, {
      cwd: folder,
      env,
      timeout: 120_000,
      killSignal: "SIGKILL",
    });
  return { amqpUrl, run };
}

describe("a program of the last release's manual", () => {
  it.each(["first.mts", "contract.mts"])(
    "%s compiles against the current library",
    (file) => {
      const compilerOptions = {
        strict: true,
        module: "nodenext",
        skipLibCheck: true,
        types: ["node"],
      };
      writeFiles(folder, {
        ...programs,
        "tsconfig.json": JSON.stringify({ compilerOptions, files: [file] }),
      });
      expect(compile(folder)).toBe("");
    },
  );

  it("the README's services, job, contract and test still run", async () => {
    const { run } = await resetServers();
    const { stdout } = await run("--import", "./contract.mts", "all.mjs");
    expect(stdout).toContain("mail for A-1");
    expect(stdout).toContain("found Lamp");
    expect(await listArticles("shipping", "shipments")).toEqual(["A-1"]);
  });

  it("the README's REPL still opens", async () => {
    const shell = (await resetServers()).run("shell.mjs");
    const ended = shell.catch(() => {});
    defer(() => shell.child.kill("SIGKILL") && ended);
    let output = "";
    shell.child.stdout?.on("data", (text) => {
      output += text;
    });
    await waitFor(() => output.includes("mol $"), { message: () => output });
    shell.child.stdin?.write("dlq --help\n");
    await waitFor(() => output.includes("dry-run"), { message: () => output });
  });
});

it.each(listShopRecordings())(
  "the current library finishes the work that the example shop of %s left pending, and does nothing twice",
  async (release) => {
    const { at, collections, rabbit, placed, pause, discarded }: ShopRecording =
      JSON.parse(readFileSync(shopRecordingFile(release), "utf8"));
    const { amqpUrl, run } = await resetServers();
    await loadDatabases(client, "app", collections);
    // Removes the resume token, because it is a position in the history of the MongoDB on which the data was
    // recorded.
    await client.db("app_relay").collection("leases").updateMany({}, FORGET_TOKEN_UPDATE);
    await declareQueues(amqpUrl, rabbit);
    await putMessages(amqpUrl, rabbit.messages);
    expect(await listArticles("shipping", "shipments")).toEqual(["A-1"]);
    expect(await listArticles("survey", "surveys")).toEqual([]);
    const earlierDigests = await readAll("digest", "digests");

    writeFiles(folder, {
      "later.mjs": `import { travelTo } from "${join(ROOT, "test/support/stored-formats/time.ts")}";
        travelTo(new Date(${Date.parse(at) + 2 * HOUR_MS}));`,
    });
    const ordered = Object.keys(placed).sort();
    const { stdout } = await run("--import", "./later.mjs", "resume.mjs", ...ordered);
    expect(JSON.parse(stdout.trim().split("\n").at(-1) ?? "")).toEqual({
      placed,
      attempts: { a2: 6, a3: 6 },
      pauses: pause ? [expect.objectContaining(pause)] : [],
      digestsWhilePaused: earlierDigests.length,
    });
    // If the recording has a stored schedule, one run catches up on both missed times. Otherwise the schedule is new
    // and starts now, with no run yet.
    expect(await readAll("digest", "digests")).toMatchObject(
      pause ? [...earlierDigests, { dueAt: new Date("2080-01-09T10:15:00Z") }] : [],
    );
    const everOrdered = ordered.concat(discarded ?? []).sort();
    expect(await listArticles("orders", "orders")).toEqual(everOrdered);
    expect(await listArticles("survey", "surveys")).toEqual(everOrdered);
    const audit = await readAll("shipping", "dead_letter_audit");
    expect(audit.filter(({ step }) => step === "dropped")).toHaveLength(
      discarded ? 1 : 0,
    );
    expect(await listArticles("shipping", "shipments")).toEqual([
      "A-1",
      "A-2",
      "A-3",
      "A-4",
      "A-5",
    ]);
    expect(await takeMessages(amqpUrl)).toEqual([]);
  },
);
