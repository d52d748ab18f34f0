/**
 * Tests TLS connections to MongoDB and RabbitMQ. This process terminates TLS in front of the test servers, with freshly
 * generated certificates.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import { EventConnection } from "#backbone/operations";
import type { World } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { npmStart } from "#harness/npm-start";
import { createUniquePrefix, testServers } from "#harness/servers";
import { createTransporter } from "#shared/node/transporter";
import { checkMongo } from "../../../cli/servers/mongo-check.ts";
import { checkRabbit } from "../../../cli/servers/rabbit-check.ts";
import { createMongoClient } from "../../../mixins/base/mongo/client.ts";
import { waitForMongo } from "../../../mixins/base/mongo/wait-for-mongo.ts";
import { readEnv } from "../../../services/settings.ts";
import { makeCertificates } from "../../support/certificates.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { TlsEnd } from "../../support/tls-end.ts";

const silent = { info: () => {}, warn: () => {}, error: () => {}, debug: () => {} };

const ends: TlsEnd[] = [];

const { dir, rabbitPort, mongoPort } = await setUp(async (defer) => {
  const dir = mkdtempSync(join(tmpdir(), "residents-tls-"));
  defer(() => rmSync(dir, { recursive: true, force: true }));
  defer(() => {
    for (const end of ends) end.close();
  });
  makeCertificates(dir, ["server"]);
  const { amqpUrl, mongoUrl } = testServers();
  const openTlsProxy = async (url: string): Promise<number> => {
    const end = await TlsEnd.open({ dir, target: Number(new URL(url).port) });
    ends.push(end);
    return end.port;
  };
  const rabbitPort = await openTlsProxy(amqpUrl);
  const mongoPort = await openTlsProxy(mongoUrl);
  return { dir, rabbitPort, mongoPort };
});

describe("TLS with a private certificate authority", () => {
  const ca = (): string => join(dir, "ca.pem");

  const amqps = (hosts: string, query = ""): string => {
    const { username, password } = new URL(testServers().amqpUrl);
    return `amqps://${username}:${password}@${hosts}/events${query}`;
  };
  const good = (): string => amqps(`127.0.0.1:${rabbitPort}`, `?cacertfile=${ca()}`);
  const mongo = (query = ""): string =>
    `mongodb://127.0.0.1:${mongoPort}/?directConnection=true&tls=true${query}`;

  it("the RabbitMQ connection for events uses TLS, and skips a listed host that is down", async () => {
    const connection = new EventConnection({
      url: amqps(`127.0.0.1:1,127.0.0.1:${rabbitPort}`, `?cacertfile=${ca()}`),
      name: "tls",
      logger: silent,
    });
    await connection.start();
    const channel = await connection.createChannel();
    await channel.close();
    expect(connection.connected).toBe(true);
    await connection.stop();
  });

  it("the transporter uses TLS, and skips a listed host that is down", async () => {
    const env = readEnv({
      DB_PREFIX: "tls",
      TRANSPORTER_URL: amqps(
        `127.0.0.1:1,127.0.0.1:${rabbitPort}`,
        `?cacertfile=${ca()}`,
      ),
    });
    const transporter = createTransporter(env);
    const broker = new ServiceBroker({
      nodeID: "tls",
      namespace: "tls",
      logger: false,
      transporter,
    });
    await broker.start();
    expect(broker.transit?.connected).toBe(true);
    await broker.stop();
  });

  it("the startup checks of RabbitMQ and MongoDB pass over TLS", async () => {
    await checkRabbit(good());
    const client = createMongoClient(mongo(`&tlsCAFile=${ca()}`), "tls");
    await waitForMongo(client, silent);
    await client.close();
    expect(await checkMongo(mongo(`&tlsCAFile=${ca()}`))).toMatchObject({
      setName: "rs0",
    });
  });

  const unknownAuthorityError =
    /The certificate of the server at (\w+) was issued by an unknown authority.*remedy: /;

  it("the startup checks fail and explain the fix when the certificate authority is unknown", async () => {
    const url = amqps(`127.0.0.1:${rabbitPort}`);
    await expect(checkRabbit(url)).rejects.toThrow(unknownAuthorityError);
    await expect(checkMongo(mongo())).rejects.toThrow(unknownAuthorityError);
    const client = createMongoClient(mongo(), "tls");
    await expect(waitForMongo(client, silent)).rejects.toThrow(unknownAuthorityError);
    await client.close();
  });

  it("the startup check fails and explains the fix when the host name does not match or the port has no TLS", async () => {
    const other = good().replace("127.0.0.1", "localhost");
    await expect(checkRabbit(other)).rejects.toThrow(
      /does not contain the host name.*remedy: use a host name from the certificate in AMQP_URL/,
    );
    const plain = testServers().amqpUrl.replace("amqp:", "amqps:");
    await expect(checkRabbit(plain)).rejects.toThrow(
      /does not use TLS on this port.*remedy: use amqp:\/\/ or the broker's/,
    );
  });

  it("an unknown certificate authority makes `npm start` and standalone nodes exit, naming the affected setting", async () => {
    const bad = amqps(`127.0.0.1:${rabbitPort}`);
    const file = join(dir, "transporter-url");
    writeFileSync(file, `${bad}\n`);
    const started = npmStart({
      MONGO_URL: testServers().mongoUrl,
      AMQP_URL: good(),
      TRANSPORTER_URL_FILE: file,
    });
    const events = await startNode(stubWorld(good()), {
      SERVICES: "relay",
      AMQP_URL: bad,
    });
    const transporter = await startNode(stubWorld(good()), {
      SERVICES: "relay",
      TRANSPORTER_URL: bad,
    });
    try {
      expect(await started.exited(20_000)).toBe(1);
      expect(started.output()).toMatch(
        /server at TRANSPORTER_URL was issued by an unknown authority/,
      );
      expect(await Promise.all([events.exited, transporter.exited])).not.toContain(0);
      expect(events.logs()).toMatch(
        /server at AMQP_URL was issued by an unknown authority.*remedy/,
      );
      expect(transporter.logs()).toMatch(
        /server at TRANSPORTER_URL was issued by an unknown authority.*remedy/,
      );
    } finally {
      await started.dispose();
      for (const { child } of [events, transporter]) child.kill("SIGKILL");
    }
  });
});

/** Returns a stub world with this vhost and an unused database prefix. */
const stubWorld = (AMQP_URL: string): World =>
  ({ env: { DB_PREFIX: createUniquePrefix(), AMQP_URL } }) as World;
