/** Runs the commands of docs/contributors/integration-guide.md, in their order, against `npm start` with its demo. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify, stripVTControlCharacters } from "node:util";
import { expect, it } from "@jest/globals";
import { npmStart } from "#harness/npm-start";
import { ROOT } from "#harness/root";
import { testServers, useServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { newFolder } from "../../support/fixtures/package.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const page = readFileSync(join(ROOT, "docs/contributors/integration-guide.md"), "utf8");
const ID = "[0-9a-f-]{36}";

/** Each command of the page, with what it must show. A group in the pattern fills the placeholder of its name. */
const COMMANDS = [
  ["as admin@example.com", /Calls act as/],
  ["event-types ticket.*", /ticket\.assigned +\d+ +tickets/],
  ["event-types *.created", /booking\.created[\s\S]*user\.created/],
  ["queues notifications", /notifications\.q[\s\S]*retry\.8s/],
  ["event-types payment.*", /payment\.succeeded .*billing .*notifications/],
  ["outbox", /service +pending/],
  ["outbox republish --from 1h", /sent again[\s\S]*tickets +(\d+) +\1/],
  [
    "call ops.startCheckup --greet nobody@example.com",
    RegExp(`eventId: '(?<event>${ID})`),
  ],
  ["dlq list", /notifications:\S+ +open/],
  ["event <event id>", /notifications .* 6 +open: NOT_FOUND/],
  ["call analytics.listEvents --eventType ticket.created --limit 1", /version: 'v2'/],
  ["actions -f tickets.create", /unitId, category/],
  ["actions -f residency.membership", /residency\.membership .*OK/],
  ["event-types ticket.created", /ai .*notifications search/],
  ["services", /iam[\s\S]*tickets/],
  ["monitor", /^notifications +\d+ +\d+ +1 +\d+ (s|min) /m],
  ["health", /dead letters/],
  ["npx jest test/services/search", /Tests: +\d+ passed/],
  ["curl http://127.0.0.1:3000/docs/events", /ticket\.created/],
  ["user rita.resident@example.com", RegExp(`(owner|tenant) +${ID} +(?<unit>${ID})`)],
  ["as rita.resident@example.com", /Calls act as Rita/],
  [
    "call tickets.create --unitId <unit id> --category other --title 'Dripping tap' --description 'In the kitchen.'",
    RegExp(`\\bid: '(?<ticket>${ID})`),
  ],
  ["as admin@example.com", /Calls act as/],
  [
    "call analytics.listEvents --eventType ticket.created --aggregateId <ticket id>",
    RegExp(`eventId: '(?<event>${ID})`),
  ],
  [
    "event <event id>",
    /committed .*tickets[\s\S]*ai +done[\s\S]*notifications +done[\s\S]*search +done/,
  ],
] as const;

const { start, home } = await setUp(async (defer) => {
  const start = npmStart({ PORT: "0", SEED_DEMO: "true" });
  defer(() => start.dispose());
  await start.said("demo building: complete", 400_000);
  return { start, home: newFolder(defer) };
});

let asLine = "";
/** Runs one command. Each gets a new REPL, in which the latest `as` is repeated. */
async function run(command) {
  const isShell = /^(npx|curl) /.test(command);
  if (command.startsWith("as ")) asLine = command;
  const running = isShell
    ? promisify(execFile)(
        "sh",
        ["-c", command.replace("http://127.0.0.1:3000", start.run().url)],
        { cwd: ROOT, maxBuffer: 2 ** 26 },
      )
    : promisify(execFile)(process.execPath, ["scripts/repl.ts"], {
        cwd: ROOT,
        env: { HOME: home, DATA_DIR: start.dataDir },
      });
  running.child.stdin.end(isShell ? "" : `${asLine}\n${command}\n`);
  const { stdout, stderr } = await running;
  return stripVTControlCharacters(stdout + stderr);
}

it("the page has at most 800 words, and exactly the commands that are tested", () => {
  expect(page.replace(/\]\(.*?\)/g, "").match(/\S*\w\S*/g).length).toBeLessThanOrEqual(
    800,
  );
  const commands = [...page.matchAll(/^```text\n([^`]*)|^\|.*?\|.*?\|(.*?)\|/gm)].flatMap(
    ([, block, cell = ""]) =>
      block?.trim().split("\n") ?? [...cell.matchAll(/`(.*?)`/g)].map(([, code]) => code),
  );
  expect(commands.filter((code) => code !== "v2")).toEqual(
    COMMANDS.map(([command]) => command),
  );
});

it("each command shows what the page says", async () => {
  // The nested jest finds the servers through the environment.
  useServers(testServers());
  const ids = {};
  for (const [template, expected] of COMMANDS) {
    const command = template.replace(/<(\w+) id>/, (_, name) => ids[name]);
    let output = await run(command);
    // Only these commands show work that may still be under way.
    if (/^(dlq|event |call analytics)\b/.test(command))
      await waitFor(
        async () => {
          output = await run(command);
          return expected.test(output);
        },
        { message: () => `${expected} in:\n${output}`, deadlineMs: 60_000 },
      );
    expect(output).toMatch(expected);
    Object.assign(ids, expected.exec(output).groups);
  }
});
