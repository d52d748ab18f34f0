/** Tests the queues and bindings on a real RabbitMQ, including those of an earlier release or of other applications. */
import { execFile } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import { MongoClient } from "mongodb";
import { buildQueueSpecs, buildTopology, PARKED_QUEUE } from "#backbone/operations";
import { ROOT } from "#harness/root";
import { callManagementApi, createVhost, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { createRegistry } from "#shared/domain/registry";
import { backboneMiddlewares } from "#shared/node/backbone";
import {
  assertTopology,
  describeQueueUpgrade,
} from "../../../mixins/base/amqp/topology.ts";
import { contracts } from "../../../services/contracts.ts";
import { readEnv } from "../../../services/settings.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { vhost, bare, channel, releases } = await setUp(async (defer) => {
  const vhost = await createVhost();
  defer(() => vhost.dispose());
  const bare = await amqp.connect(vhost.amqpUrl);
  defer(() => bare.close());
  const channel = await bare.createConfirmChannel();
  const client = new MongoClient(testServers().mongoUrl);
  defer(() => client.close());
  const releases = client.db(`${vhost.name}_relay`).collection("service_releases");
  defer(() => releases.db.dropDatabase());
  return { vhost, bare, channel, releases };
});

describe("RabbitMQ topology", () => {
  const topology = buildTopology(createRegistry(contracts));

  it("keeps an earlier release's dead-letter queue with its messages, and prints how to upgrade it", async () => {
    const earlier = { durable: true, arguments: { "x-queue-type": "quorum" } };
    await channel.assertQueue("ai.dlq", earlier);
    channel.publish("", "ai.dlq", Buffer.from("kept"), { persistent: true });
    for (let start = 0; start < 2; start++)
      expect(await assertTopology(bare, topology)).toEqual(["ai.dlq"]);
    await waitFor(async () => (await channel.checkQueue("ai.dlq")).messageCount === 1, {
      message: "what it held",
    });
    expect(describeQueueUpgrade(["ai.dlq"])).toMatch(
      /rabbitmqctl set_policy .*'\^\(ai\\\.dlq\)\$' '\{"delivery-limit":1000,/,
    );
  });

  it("a dead letter that reaches RabbitMQ's delivery limit is moved to a parking queue instead of being dropped", async () => {
    expect(await assertTopology(bare, topology)).toEqual(["ai.dlq"]);
    channel.publish("", "community.dlq", Buffer.from("again and again"), {
      persistent: true,
    });
    const { consumerTag } = await channel.consume(
      "community.dlq",
      (message) => message && channel.reject(message, true),
    );
    await waitFor(
      async () => (await channel.checkQueue(PARKED_QUEUE)).messageCount === 1,
      {
        message: "the parked letter",
      },
    );
    await channel.cancel(consumerTag);
  });

  it("the runbook's script moves a message from the parking queue back to its dead-letter queue", async () => {
    const page = readFileSync(join(ROOT, "docs/operators/operations.md"), "utf8");
    const [, script] = /unpark\.cjs.*?```js\n(.*?)```/s.exec(page);
    await promisify(execFile)(process.execPath, ["--input-type=commonjs", "-e", script], {
      cwd: ROOT,
      env: { AMQP_URL: vhost.amqpUrl },
    });
    const deadLetter = await channel.get("community.dlq", { noAck: true });
    expect([String(deadLetter.content), await channel.get(PARKED_QUEUE)]).toEqual([
      "again and again",
      false,
    ]);
  });

  it("the start fails if ORDERED_SERVICES conflicts with an existing queue or names an unknown service", async () => {
    const registry = createRegistry(contracts);
    await assertTopology(bare, topology);
    await expect(
      assertTopology(bare, buildTopology(registry, ["search"])),
    ).rejects.toThrow(
      /^search\.q exists with other arguments \(x-single-active-consumer: .*another list of ordered services.*Remedy: .*Nothing was changed/,
    );
    const env = readEnv({ ORDERED_SERVICES: "search,kitchen" });
    expect(() => backboneMiddlewares({ env, registry })).toThrow(
      "ORDERED_SERVICES must be of",
    );
  });

  it("the bindings script lists obsolete bindings, removes them only with `--remove`, and keeps other applications' bindings", async () => {
    await assertTopology(bare, topology);
    const removedQueues = buildQueueSpecs("gone").map(
      ({ name, arguments: args }) => [name, { durable: true, arguments: args }] as const,
    );
    for (const [name, options] of removedQueues) await channel.assertQueue(name, options);
    await channel.assertQueue("reports.q", { durable: true });
    // Another team's service, which follows the same naming rules.
    for (const { name } of buildQueueSpecs("couriers"))
      await channel.assertQueue(name, { durable: true });
    const bound = [
      ["couriers.q", "ticket.created"],
      ["search.q", "post.vanished"],
      ["search.q", "post.promised"],
      ["gone.q", "#"],
      ["reports.q", "post.*"],
    ] as const;
    for (const [queue, pattern] of bound)
      await channel.bindQueue(queue, "app.events", pattern);
    await releases.insertMany([
      {
        service: "search",
        consumes: ["post.promised"],
        runsUntil: new Date("2100-01-01"),
      },
      { service: "gone", consumes: ["#"], runsUntil: new Date(0) },
    ]);
    const output = await runBindingsScript();
    expect(output).not.toContain("post.promised");
    expect(output).toContain(
      "search.q <- post.vanished: not in the contracts of this version",
    );
    expect(output).toContain("gone.q: this version's services do not consume it");
    expect(output).not.toContain("reports");
    await runBindingsScript("--remove");
    expect(await releases.distinct("service")).toEqual(["search"]);
    expect(await runBindingsScript()).not.toContain("post.vanished");
    const remainingBindings: {
      destination: string;
      source: string;
    }[] = await callManagementApi("GET", `/api/bindings/${vhost.name}`);
    const boundQueues = remainingBindings
      .filter(({ source }) => source === "app.events")
      .map(({ destination }) => destination);
    expect(boundQueues).toContain("reports.q");
    expect(boundQueues).toContain("couriers.q");
    expect(boundQueues).not.toContain("gone.q");
    expect(new Set(boundQueues).size).toBeGreaterThan(8);
  });

  /** Runs `cli/commands/bindings.ts` and returns its output. */
  async function runBindingsScript(...args: string[]): Promise<string> {
    const { amqpUrl, managementUrl } = testServers();
    const { username, password } = new URL(amqpUrl);
    const root = new URL(managementUrl);
    Object.assign(root, { username, password });
    const file = join(tmpdir(), `${vhost.name}-root-url`);
    writeFileSync(file, root.href);
    const env = {
      ...process.env,
      RABBITMQ_ROOT_URL_FILE: file,
      EVENTS_VHOST: vhost.name,
      MONGO_URL: testServers().mongoUrl,
      DB_PREFIX: vhost.name,
    };
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ["cli/commands/bindings.ts", ...args],
      { env },
    ).finally(() => rmSync(file));
    return stdout;
  }
});
