/** Tests running one service next to `npm start`: with `npm run service`, under a debugger, and with moleculer-runner. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { npmStart, watchProcess } from "#harness/npm-start";
import { ADMIN, Rest } from "#harness/product";
import { ROOT } from "#harness/root";
import { waitFor } from "#harness/waits";
import { claimRandomPort } from "../../../cli/system/ports.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

const START_MS = 180_000;
const GUARD_MS = 2_000;
const RUNNER = "node_modules/moleculer/bin/moleculer-runner.js";
const deferInTest = deferPerTest();

const { start, service, run } = await setUp(async (defer) => {
  const start = npmStart({ PORT: "0", ADMIN_PASSWORD: ADMIN.password }, undefined, [
    "--without",
    "tickets",
  ]);
  defer(() => start.dispose());
  await start.said("npm run service -- tickets", START_MS);
  const run = (args, env = {}, onEnd = deferInTest) => {
    const child = spawn(process.execPath, args, {
      cwd: ROOT,
      env: {
        PATH: process.env.PATH,
        HOME: newFolder(onEnd),
        DATA_DIR: start.dataDir,
        ...env,
      },
    });
    const started = watchProcess(child, newFolder(onEnd));
    onEnd(() => started.dispose());
    return started;
  };
  const inspectorPort = await claimRandomPort();
  const service = run(
    ["cli/commands/service.ts", "tickets", `--inspect=${inspectorPort}`],
    {
      LOG_LEVEL: "debug",
      LOOP_GUARD_MS: String(GUARD_MS),
      WATCHDOG_MS: String(GUARD_MS),
    },
    defer,
  );
  await start.said("Ctrl-C stops it", START_MS);
  return { start, service, run };
});
const rest = new Rest(start.run().url);

it("the service takes its requests and events in a process of its own, and prints its log", async () => {
  const { manager } = await rest.newBuilding(await rest.admin(), "Lime");
  await rest.ok(200, rest.as(manager).get("/tickets"));
  await service.said(/tickets: user\.created \S+, handled/);
  expect(start.run().services).not.toContain("tickets");
});

it("the start's banner names the servers without their passwords", () => {
  expect(start.output()).toMatch(
    /MongoDB +mongodb:\/\/127\.0\.0\.1:\d+ .*\n +RabbitMQ +http:\/\/127/,
  );
  expect(start.output()).not.toContain(new URL(start.run().amqpUrl).password);
});

it("a node that waits at a breakpoint is not ended", async () => {
  allowServerErrors(503);
  const [url] = /ws:\/\/\S+/.exec(service.output());
  const socket = new WebSocket(url);
  deferInTest(() => socket.close());
  const methods = [];
  socket.addEventListener("message", ({ data }) => methods.push(JSON.parse(data).method));
  await once(socket, "open");
  const send = (method) => socket.send(JSON.stringify({ id: 1, method }));
  send("Debugger.enable");
  send("Debugger.pause");
  await waitFor(() => methods.includes("Debugger.paused"), { message: "the pause" });
  // The pause outlasts the guards, RabbitMQ's heartbeats and Moleculer's heartbeats.
  await delay(20_000);
  send("Debugger.resume");
  const admin = await rest.admin();
  await waitFor(async () => (await rest.as(admin).get("/tickets")).status === 200, {
    message: "an answer of the service",
    deadlineMs: 60_000,
  });
  expect(service.output()).not.toMatch(/exited|exits to be restarted/);
});

it("a bare moleculer-runner joins the start, explains --hot, and has the product's REPL", async () => {
  const runner = run([RUNNER, "--hot", "--repl", "services/search/search.service.ts"]);
  await runner.said("residents $", START_MS);
  expect(runner.output()).toMatch(/--hot is ignored.*npm run dev/);
  runner.child.stdin.write("queues search\n");
  await runner.said(/search\.q +\d+ +2/);
});

it("a rejected login names the server and the user", async () => {
  const { mongoUrl, amqpUrl } = start.run();
  const { host } = new URL(amqpUrl);
  const runner = run([RUNNER, "services/search/search.service.ts"], {
    MONGO_URL: mongoUrl,
    AMQP_URL: `amqp://ann:wrong@${host}/events`,
    METRICS_PORT: "0",
  });
  await runner.said(`The server is RabbitMQ at ${host}, and the user is ann`);
});

it("`npm run service` warns if the start runs the same service, and ends with its REPL", async () => {
  const second = run(["cli/commands/service.ts", "search", "--repl"]);
  await second.said("npm start -- --without search");
  await second.said("residents $", START_MS);
  second.child.stdin.write("exit\n");
  expect(await second.exited(60_000)).toBe(0);
});

it("ending a second `npm run service` leaves the first one's node of the same service running", async () => {
  const second = run(["cli/commands/service.ts", "tickets", "--repl"]);
  await second.said("residents $", START_MS);
  second.child.stdin.write("exit\n");
  expect(await second.exited(60_000)).toBe(0);
  expect(service.output()).not.toMatch(/exited|exits to be restarted/);
});

it.each([
  [[], "No service is named"],
  [["tikets"], "names tikets, which does not exist"],
])("`npm run service` rejects the arguments %j", async (args, message) => {
  await run(["cli/commands/service.ts", ...args]).said(message);
});
