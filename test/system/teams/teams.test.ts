/**
 * Tests other teams' services next to the real product: the limits of their RabbitMQ accounts, the Python example, and
 * their dead letters.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { type ConfirmChannel, connect, type Options } from "amqplib";
import { newId } from "#backbone/basics";
import type { Body } from "#harness/product";
import { callManagementApi } from "#harness/servers";
import { waitFor } from "#harness/waits";
import type { PrometheusMetrics } from "#shared/metrics/prometheus";
import { checkConsumers } from "../../../cli/doctor/events.ts";
import { Advice } from "../../../cli/terminal/report.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { openForTeams } from "../../support/fixtures/teams.ts";
import { EXAMPLES, ensurePython } from "../../support/python.ts";

const product = await setUp(async (defer) => {
  const opened = await openForTeams(defer);
  const { rest, admin, admit } = opened;
  const home = await rest.newBuilding(admin, "Lime");
  const crm = await admit("crm", "--consumes", "visit.*", "--publishes", "lead.*");
  return { ...opened, home, crm };
});
const { world, broker, rest, admin, command, admit, home, crm } = product;
const ops = rest.as(admin);
const afterTest = deferPerTest();

const read = async (path: string): Promise<Body> =>
  (await rest.ok(200, ops.get(path))).body;
const waitForDeadLetter = (id: string, status = "open"): Promise<Body> =>
  waitFor(
    async () => {
      const { body } = await ops.get(`/ops/dead-letters/${id}`);
      return body.status === status && body;
    },
    { message: `${id} is ${status}`, everyMs: 200, deadlineMs: 90_000 },
  );
const envelope = (eventType: string, payload: object = {}) => ({
  eventId: newId(),
  version: "v1",
  eventType,
  timestamp: new Date().toISOString(),
  payload,
});

/**
 * Runs `step` on a new connection to `url`. Each step gets its own connection, because RabbitMQ closes the channel when
 * it denies access.
 */
async function withChannel<T>(
  url: string,
  step: (channel: ConfirmChannel) => Promise<T>,
): Promise<T> {
  const connection = await connect(url);
  connection.on("error", () => {});
  try {
    const channel = await connection.createConfirmChannel();
    const refused = new Promise<never>((_, reject) => channel.on("error", reject));
    return await Promise.race([refused, step(channel)]);
  } finally {
    await connection.close().catch(() => {});
  }
}
const send =
  (exchange: string, key: string, body: object = {}, options?: Options.Publish) =>
  async (channel: ConfirmChannel) => {
    channel.publish(exchange, key, Buffer.from(JSON.stringify(body)), options);
    await channel.waitForConfirms();
  };
/** Takes the next message from the queue of the team `crm`. */
const next = (): Promise<Body> =>
  withChannel(crm, async (channel) => {
    const message = await waitFor(() => channel.get("crm.q", { noAck: true }), {
      message: "a message in crm.q",
    });
    return { ...message, event: JSON.parse(String((message as Body).content)) };
  });

describe("the RabbitMQ account of an external developer team", () => {
  it.each<[string, (channel: ConfirmChannel) => Promise<unknown>]>([
    ["read another queue", (channel) => channel.get("billing.q")],
    ["read other dead letters", (channel) => channel.consume("billing.dlq", () => {})],
    ["read the reports of the teams", (channel) => channel.get("teams.q")],
    ["purge another queue", (channel) => channel.purgeQueue("billing.q")],
    ["bind more events", (channel) => channel.bindQueue("crm.q", "app.events", "#")],
    ["declare a queue", (channel) => channel.assertQueue("crm.spy")],
    ["delete its retry queue", (channel) => channel.deleteQueue("crm.retry.1s")],
    [
      "bind another queue",
      (channel) => channel.bindQueue("billing.q", "crm.direct", "x"),
    ],
    [
      "bind its exchange",
      (channel) => channel.bindExchange("app.events", "crm.direct", "x"),
    ],
    ["publish another key", send("app.events", "user.deleted")],
    ["publish a longer key", send("app.events", "lead.x.user.deleted")],
    ["publish without a key", send("app.events", "")],
    ["use the default exchange", send("", "billing.q")],
    ["reach another retry queue", send("", "billing.retry.1s")],
    ["use a built-in exchange", send("amq.topic", "lead.created")],
  ])("a team can't %s", async (_, step) => {
    await expect(withChannel(crm, step)).rejects.toThrow(/ACCESS.REFUSED/);
  });

  it("a team's exchange and retry queues lead only to its own queue, whatever the headers say", async () => {
    const { AMQP_URL } = world.env;
    await withChannel(AMQP_URL, (channel) => channel.assertQueue("other.q"));
    await withChannel(crm, send("crm.direct", "other.q"));
    const event = envelope("visit.planned");
    const headers = { "x-dead-letter-routing-key": "other.q" };
    const elsewhere = { CC: "other.q", BCC: "other.q", headers };
    await withChannel(crm, send("crm.direct", "crm.retry.1s", event, elsewhere));
    expect((await next()).event).toEqual(event);
    expect(await withChannel(AMQP_URL, (channel) => channel.get("other.q"))).toBe(false);
  });

  it("a forged event under one of the team's own routing keys becomes a dead letter", async () => {
    const forged = envelope("user.deleted", { userId: admin.id, version: 99 });
    await withChannel(crm, send("app.events", "lead.created", forged));
    expect(await waitForDeadLetter(`notifications:${forged.eventId}`)).toMatchObject({
      code: "CONTRACT_VIOLATED",
      message: expect.stringContaining("routing key lead.created"),
    });
  });

  it("a team can't forge an event with a CC header, which older brokers do not check", async () => {
    const forged = envelope("user.deleted", { userId: admin.id, version: 99 });
    const outcome = await withChannel(
      crm,
      send("app.events", "lead.won", forged, { CC: "user.deleted" }),
    ).then(
      async () => (await waitForDeadLetter(`tickets:${forged.eventId}`)).message,
      (error: Error) => error.message,
    );
    expect(outcome).toMatch(/may be forged|ACCESS.REFUSED/);
  });
});

describe("an external team on a RabbitMQ cluster with several hosts", () => {
  const readUrls = (output) =>
    [/AMQP_URL=(\S+)/, /AMQP_URLS=(\S+)/].map((line) => line.exec(output)?.[1]);

  it("`npm run team` prints no AMQP_URLS when there is only one host", async () => {
    expect(readUrls(await command(["single", "--publishes=single.*"]))).toEqual([
      expect.any(String),
      undefined,
    ]);
  });

  it("the command `doctor` reports a team's missing queue until the team is removed", async () => {
    const { AMQP_URL, DB_PREFIX } = world.env;
    const check = () =>
      checkConsumers(AMQP_URL, { client: world.client, prefix: DB_PREFIX }).catch(String);
    await command(["lost", "--consumes", "lead.*"]);
    expect(await check()).not.toContain("lost.q");
    await callManagementApi("DELETE", `/api/queues${new URL(AMQP_URL).pathname}/lost.q`);
    expect(await check()).toContain("RabbitMQ lacks lost.q");
    await command(["lost", "--remove"]);
    expect(await check()).not.toContain("lost.q");
  });

  it("the command `doctor` reports a team's queue that nobody reads until a consumer starts, even if the first host is down", async () => {
    // This host closes every connection immediately.
    const broken = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
    await once(broken, "listening");
    afterTest(() => broken.close());
    const { AMQP_URL: working, MONGO_URL, DB_PREFIX } = world.env;
    const down = Object.assign(new URL(working), {
      host: `127.0.0.1:${broken.address().port}`,
    });
    const output = await command(["audit", "--consumes", "lead.*"], {
      AMQP_URL: `${down},${working}`,
    });
    afterTest(() => command(["audit", "--remove"]));
    const [AMQP_URL, AMQP_URLS] = readUrls(output);
    const second = AMQP_URL.replace(down.host, new URL(working).host);
    expect([new URL(AMQP_URL).host, AMQP_URLS]).toEqual([
      down.host,
      `${AMQP_URL},${second}`,
    ]);

    const check = () =>
      checkConsumers(working, { client: world.client, prefix: DB_PREFIX }).catch(
        (error) => error,
      );
    expect(String(await check())).not.toContain("audit.q");
    await withChannel(crm, send("app.events", "lead.created", envelope("lead.created")));
    const advice = await check();
    expect(advice).toBeInstanceOf(Advice);
    expect(advice.message).toContain("audit.q");

    const mongo = Object.assign(new URL(MONGO_URL), { pathname: `${DB_PREFIX}_audit` });
    const child = spawn(await ensurePython(), ["-B", join(EXAMPLES, "consumer.py")], {
      env: { SERVICE: "audit", AMQP_URL, AMQP_URLS, MONGO_URL: mongo.href },
      stdio: "ignore",
    });
    afterTest(() => child.kill());
    await waitFor(async () => !String(await check()).includes("audit.q"), {
      message: "a consumer of audit.q",
      everyMs: 200,
      deadlineMs: 90_000,
    });
  });
});

describe("the Python example", () => {
  it("the example handles each ticket once, publishes its own event, and handles a replayed dead letter", async () => {
    const python = await ensurePython();
    const AMQP_URL = await admit(
      "visits",
      "--consumes=ticket.*",
      "--publishes=visit.planned",
    );
    const db = world.client.db(`${world.env.DB_PREFIX}_visits`);
    const mongo = Object.assign(new URL(world.env.MONGO_URL), {
      pathname: db.databaseName,
    });
    for (const file of ["consumer.py", "publisher.py"]) {
      const child = spawn(python, ["-B", join(EXAMPLES, file)], {
        env: { AMQP_URL, MONGO_URL: mongo.href },
        stdio: ["ignore", "ignore", "inherit"],
      });
      afterTest(() => child.kill());
    }
    const report = async (): Promise<string> => {
      const ticket = {
        unitId: home.unitId,
        category: "other",
        title: newId(),
        description: "It drips.",
      };
      return (await rest.ok(201, rest.as(home.manager).post("/tickets", ticket))).body.id;
    };

    const first = await report();
    const { event, properties } = await next();
    expect(event).toMatchObject({
      eventType: "visit.planned",
      payload: { ticketId: first },
    });
    const cause = await broker.backbone
      .database("tickets")
      .collection<{ _id: string; body: string }>("outbox")
      .findOne({ _id: properties.headers["x-causation-id"] });
    const duplicateEvent = JSON.parse(cause?.body ?? "");
    await withChannel(
      world.env.AMQP_URL,
      send("app.events", "ticket.created", duplicateEvent),
    );
    const newer = { ...duplicateEvent, eventId: newId(), version: "v9" };
    await withChannel(world.env.AMQP_URL, send("", "visits.q", newer));
    expect(await waitForDeadLetter(`visits:${newer.eventId}`)).toMatchObject({
      code: "UNKNOWN_VERSION",
      attempts: 1,
    });

    const closed = db.collection<{ _id: string }>("closed_buildings");
    await closed.insertOne({ _id: home.buildingId });
    const second = await report();
    const { id } = await waitFor(
      async () => {
        const { items } = await read("/ops/dead-letters?consumer=visits");
        return items.find(({ code }: Body) => code === "BUILDING_CLOSED");
      },
      { message: "the dead letter after all retries", everyMs: 500, deadlineMs: 90_000 },
    );
    expect(await waitForDeadLetter(id)).toMatchObject({
      attempts: 6,
      payload: { ticketId: second },
    });
    await closed.deleteMany({});
    await rest.ok(200, ops.post(`/ops/dead-letters/${id}/replay`));
    await waitForDeadLetter(id, "resolved");
    expect((await next()).event.payload.ticketId).toBe(second);
    const visits = await db.collection("visits").find().toArray();
    expect(visits.map(({ ticketId }) => ticketId).sort()).toEqual([first, second]);
  });
});

describe("operating other teams' services", () => {
  const createDeadLetter = async (
    team: string,
    url: string,
    event: { eventId: string },
  ) => {
    const headers = { "x-error-code": "CRM_DOWN" };
    await withChannel(url, send(`${team}.direct`, `${team}.dlq`, event, { headers }));
    return waitForDeadLetter(`${team}:${event.eventId}`);
  };

  it("a team's queues appear in the queue list and the metrics, and the AsyncAPI document names the vhost", async () => {
    await createDeadLetter("crm", crm, envelope("visit.missed"));
    const { items } = await read("/ops/queues");
    expect(items.filter(({ name }: Body) => name.startsWith("crm."))).toHaveLength(6);
    expect(items).toContainEqual({ name: "crm.q", messages: 0, consumers: 0 });
    const metrics = broker.backbone.metrics as PrometheusMetrics;
    await waitFor(
      async () => {
        await metrics.sampleNow();
        const page = (await metrics.registry?.metrics()) ?? "";
        return (
          /residents_queue_messages\{queue="crm\.retry\.8s"/.test(page) &&
          /residents_deadletters_open\{consumer="crm".*\} 1/.test(page)
        );
      },
      { message: "the team in the metrics", everyMs: 500 },
    );
    expect((await read("/asyncapi.json")).servers.broker.pathname).toBe(
      new URL(crm).pathname,
    );
  });

  it("an operator edits and replays one team's dead letter of an unknown event type, without affecting another team", async () => {
    const audits = await admit("audits", "--consumes", "visit.moved");
    const event = envelope("visit.moved", { day: "Mnday" });
    const [crmLetter, auditsLetter] = [
      await createDeadLetter("crm", crm, event),
      await createDeadLetter("audits", audits, event),
    ];
    const { items } = await read("/ops/dead-letters?eventType=visit.moved");
    expect(items.map(({ id }: Body) => id)).toEqual([auditsLetter.id, crmLetter.id]);
    const payload = { day: "Monday" };
    await rest.ok(200, ops.patch(`/ops/dead-letters/${crmLetter.id}`, { payload }));
    const bulk = await rest.ok(201, ops.post("/ops/replays", { ids: [crmLetter.id] }));
    expect((await next()).event).toEqual({ ...event, payload });
    await withChannel(crm, send("crm.direct", "handled", { eventId: event.eventId }));
    await waitForDeadLetter(crmLetter.id, "resolved");
    expect((await read(`/ops/replays/${bulk.body.id}`)).became.resolved).toBe(1);
    expect((await read(`/ops/dead-letters/${auditsLetter.id}`)).status).toBe("open");
    expect((await read("/ops/audit?consumer=audits")).items).toMatchObject([
      { deadLetterId: auditsLetter.id, step: "archived" },
    ]);
  });

  it("a deleted user's data is erased from a team's dead letters", async () => {
    const olga = await rest.newPerson(admin, "Olga");
    const row = await broker.backbone
      .database("iam")
      .collection("outbox")
      .findOne({ eventType: "user.created", person: olga.id });
    const { id, body } = await createDeadLetter("crm", crm, JSON.parse(row?.body));
    expect(body).toContain(olga.email);
    await rest.ok(204, ops.delete(`/users/${olga.id}`));
    await waitFor(async () => !(await waitForDeadLetter(id)).body.includes(olga.email), {
      message: "the erasure",
    });
  });
});

describe("npm run team", () => {
  it("the command finds the broker of `npm start`, updates a team without changing its password, and removes it", async () => {
    const DATA_DIR = mkdtempSync(join(tmpdir(), "residents-team-"));
    afterTest(() => rmSync(DATA_DIR, { recursive: true }));
    const { AMQP_URL: amqpUrl, MONGO_URL: mongoUrl, DB_PREFIX: vhost } = world.env;
    // Starts a fake supervisor. A supervisor is recognised by `cli/commands/start.ts` on its command line.
    const supervisor = spawn(process.execPath, [
      "-e",
      "process.stdin.resume()",
      "cli/commands/start.ts",
    ]);
    afterTest(() => supervisor.kill());
    const running = {
      amqpUrl,
      mongoUrl,
      managementUrl: product.root,
      pids: { supervisor: supervisor.pid },
    };
    writeFileSync(join(DATA_DIR, "run.json"), JSON.stringify(running));
    const started = {
      DATA_DIR,
      AMQP_URL: undefined,
      MONGO_URL: undefined,
      RABBITMQ_ROOT_URL: undefined,
    };
    const patterns = async (): Promise<string[]> =>
      (
        await callManagementApi("GET", `/api/bindings/${vhost}/e/app.events/q/shop.q`)
      ).map(({ routing_key }: Body) => routing_key);

    const first = await command(
      ["shop", "--consumes=#,*.created", "--publishes=cart.*"],
      started,
    );
    const url = /AMQP_URL=(\S+)/.exec(first)?.[1] as string;
    expect(await command(["shop", "--consumes=payment.*"], started)).toContain(
      "unchanged",
    );
    expect(await patterns()).toEqual(["payment.*"]);
    await expect(withChannel(url, send("app.events", "cart.filled"))).rejects.toThrow(
      /ACCESS.REFUSED/,
    );

    await command(["shop", "--remove"], started);
    expect(await patterns()).toEqual([]);
    await expect(connect(url)).rejects.toThrow(/ACCESS.REFUSED/);
  });

  it("the command prints the reason and a remedy when the broker rejects the administrator's password", async () => {
    const wrong = Object.assign(new URL(product.root), { password: "wrong" });
    await expect(
      command(["shop", "--consumes=#"], { RABBITMQ_ROOT_URL: wrong.href }),
    ).rejects.toThrow(/401.*remedy: set RABBITMQ_ROOT_URL/s);
  });
});
