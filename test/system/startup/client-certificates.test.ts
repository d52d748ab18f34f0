/**
 * Tests servers that require TLS with client certificates, and the replacement of all certificates, including the
 * authority's.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { waitFor } from "#harness/waits";
import { checkMongo } from "../../../cli/servers/mongo-check.ts";
import { checkRabbit } from "../../../cli/servers/rabbit-check.ts";
import { makeCertificates } from "../../support/certificates.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { TlsEnd } from "../../support/tls-end.ts";

const dir = mkdtempSync(join(tmpdir(), "residents-certificates-"));
const certificatePath = (file: string): string => join(dir, file);

const { ends, urls, node, admin } = await setUp(async (defer) => {
  defer(() => rmSync(dir, { recursive: true, force: true }));
  makeCertificates(dir, ["server", "node"]);
  const world = await createWorld();
  defer(() => world.dispose());
  const { MONGO_URL, AMQP_URL } = world.env;
  const openTlsProxy = (url: string): Promise<TlsEnd> =>
    TlsEnd.open({ dir, target: Number(new URL(url).port), asksClients: true });
  const [mongo, rabbit] = await Promise.all([
    openTlsProxy(MONGO_URL),
    openTlsProxy(AMQP_URL),
  ]);
  const ends: TlsEnd[] = [mongo, rabbit];
  defer(() => {
    for (const end of ends) end.close();
  });
  const amqps = new URL(AMQP_URL.replace("amqp:", "amqps:"));
  amqps.port = String(rabbit.port);
  const urls: { mongo: string; rabbit: string } = {
    mongo: `mongodb://127.0.0.1:${mongo.port}/?directConnection=true&tls=true&tlsCAFile=${certificatePath("ca.pem")}&tlsCertificateKeyFile=${certificatePath("node-both.pem")}`,
    rabbit: `${amqps}?cacertfile=${certificatePath("ca.pem")}&certfile=${certificatePath("node.pem")}&keyfile=${certificatePath("node.key")}`,
  };
  const node = await startNode(world, {
    MONGO_URL: urls.mongo,
    AMQP_URL: urls.rabbit,
    TRANSPORTER_URL: urls.rabbit,
  });
  defer(() => node.stop());
  await node.ready();
  const admin = await node.rest.admin();
  return { ends, urls, node, admin };
});

describe("servers that require TLS client certificates", () => {
  it("the product serves requests and delivers events over these connections", async () => {
    // Registering tests the events too, because an event from another service triggers the verification e-mail.
    expect((await node.rest.newPerson(admin, "Ann")).token).toMatch(/^ey/);
  });

  it("the startup checks name the missing URL option when no client certificate is configured", async () => {
    const removeClientCertificate = (url: string): string =>
      url.replace(/&(certfile|tlsCert).*$/, "");
    await expect(checkRabbit(removeClientCertificate(urls.rabbit))).rejects.toThrow(
      /certfile=/,
    );
    await expect(checkMongo(removeClientCertificate(urls.mongo))).rejects.toThrow(
      /tlsCertificateKeyFile=/,
    );
  });

  it("a node reconnects without a restart after the certificate authority and all certificates are replaced", async () => {
    makeCertificates(dir, ["server", "node"]);
    for (const end of ends) end.restart();
    await waitFor(() => ends.every(({ isUsed }) => isUsed), {
      message: "connections with the new files",
    });
    const isReady = async (): Promise<boolean> => {
      const answer = await fetch(`${node.rest.url}/health/ready`);
      return ((await answer.json()) as { status: string }).status === "ready";
    };
    await waitFor(isReady, { message: "MongoDB and RabbitMQ to be reached" });
    expect((await node.rest.newPerson(admin, "Bob")).token).toMatch(/^ey/);
    expect(node.child.exitCode).toBeNull();
  });
});
