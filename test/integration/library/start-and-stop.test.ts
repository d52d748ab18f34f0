/** Tests starting and stopping a broker while MongoDB or RabbitMQ is unavailable. */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { backbone, jobsMixin, untilDone } from "#backbone";
import { EventConnection } from "#backbone/operations";
import { withFailCommand } from "#harness/fail-point";
import { TcpProxy } from "#harness/proxy";
import { waitFor } from "#harness/waits";
import { claimPort } from "../../../cli/system/ports.ts";
import { abortOrphanedTransactions } from "../../../mixins/base/mongo/orphans.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const ground = await setUp(libraryGround);
const defer = deferPerTest();

/** Starts a broker, and returns once its start has ended or it has logged that it is retrying. */
async function startUntilWaiting(options) {
  const log: string[] = [];
  const listener = { newLogEntry: (_, words) => log.push(words.join(" ")) };
  const middlewares = [backbone({ ...ground.options, ...options }), listener];
  const broker = ground.create({}, { middlewares });
  const start = broker.start().then(
    () => "started",
    (error) => error.message,
  );
  await Promise.race([
    start,
    waitFor(() => log.join().includes("trying again"), { message: () => log.join() }),
  ]);
  return { broker, start };
}

describe("starting while a server is down", () => {
  it('keeps waiting for RabbitMQ, and does not mistake "403" in the port number for a refused login', async () => {
    const port = await claimPort(24_030);
    const real = new URL(ground.options.amqpUrl);
    const amqpUrl = Object.assign(new URL(real), { host: `127.0.0.1:${port}` }).href;
    const { broker, start } = await startUntilWaiting({ amqpUrl });
    const server = createServer((client) => {
      const upstream = connect(Number(real.port || 5672), real.hostname);
      for (const socket of [client, upstream]) socket.on("error", () => {});
      client.pipe(upstream).pipe(client);
    });
    await once(server.listen(port, "127.0.0.1"), "listening");
    defer(() => server.close());
    expect(await start).toBe("started");
    await broker.stop();
  });

  it("stopping the broker aborts a start that is waiting for MongoDB", async () => {
    const proxy = await TcpProxy.to(ground.options.mongoUrl, 27_017);
    defer(() => proxy.close());
    proxy.cut();
    const { broker, start } = await startUntilWaiting({
      mongoUrl: `mongodb://127.0.0.1:${proxy.port}/?directConnection=true`,
    });
    await broker.stop();
    expect(await start).toBe("The broker was stopped while it started.");
  });
});

describe("starting while MongoDB rejects createIndexes", () => {
  const STEPPED_DOWN = 189;
  const UNAUTHORIZED = 13;

  async function startWithFailingIndex(name, collection, mode, errorCode) {
    const done: unknown[] = [];
    const run = async ({ data }) => void done.push(data);
    const broker = ground.create();
    const service = broker.createService({
      name,
      mixins: [jobsMixin({ kinds: [{ kind: "confirm", run, ...untilDone }] })],
    });
    const refusal = {
      failCommands: ["createIndexes"],
      namespace: `${ground.options.database(name)}.${collection}`,
      appName: broker.nodeID,
      errorCode,
    };
    await withFailCommand(ground.client, mode, refusal, () => broker.start());
    return { service, done };
  }

  it.each(["outbox", "jobs"])(
    "retries after a step-down while indexing %s, and then runs jobs",
    async (collection) => {
      const { service, done } = await startWithFailingIndex(
        `after-${collection}`,
        collection,
        { times: 2 },
        STEPPED_DOWN,
      );
      await service.transaction(null, (tx) =>
        tx.schedule({ kind: "confirm", key: "a", data: "a" }),
      );
      await waitFor(() => done.length > 0, { message: "the job to run" });
      expect(done).toEqual(["a"]);
    },
  );

  it("fails immediately if a permission is missing", async () => {
    await expect(
      startWithFailingIndex("forbidden", "jobs", { times: 1 }, UNAUTHORIZED),
    ).rejects.toMatchObject({ code: UNAUTHORIZED });
  });
});

describe("stopping a RabbitMQ connection", () => {
  it("the stop completes even if RabbitMQ has stopped responding and no heartbeat has noticed it", async () => {
    const proxy = await TcpProxy.to(ground.options.amqpUrl, 5672);
    defer(() => proxy.close());
    const connection = new EventConnection({
      url: `${proxy.through(ground.options.amqpUrl)}?heartbeat=600`,
      name: "stalled",
      logger: { info() {}, warn() {} },
    });
    await connection.start();
    const closed = once(await connection.createChannel(), "close");
    proxy.swallow();
    await connection.stop();
    await expect(closed).resolves.toEqual([]);
  });
});

it("a missing privilege to find a crashed node's transactions is logged once, and an outage is not", async () => {
  const log = [];
  const listener = { newLogEntry: (level, [text]) => log.push(`${level}: ${text}`) };
  const middlewares = [backbone({ ...ground.options, amqpUrl: false }), listener];
  const broker = ground.create({}, { middlewares });
  const failSearches = (errorCode, times, work) =>
    withFailCommand(
      ground.client,
      { times },
      {
        failCommands: ["aggregate"],
        namespace: "admin.$cmd.aggregate",
        errorCode,
        appName: broker.nodeID,
      },
      work,
    );
  // The pause lets the minimum time between two searches pass.
  const search = () =>
    delay(300).then(() => abortOrphanedTransactions(broker.backbone.client));
  const findWarnings = () => log.filter((line) => /^warn: .*killSessions/.test(line));
  const [TIME_LIMIT_EXCEEDED, UNAUTHORIZED] = [50, 13];
  await failSearches(TIME_LIMIT_EXCEEDED, 1, () => broker.start());
  expect(findWarnings()).toEqual([]);
  await failSearches(UNAUTHORIZED, 2, () => search().then(search));
  await broker.stop();
  expect(findWarnings()).toHaveLength(1);
});
