/** Servers that take TLS only, from clients with a certificate; then all certificates are replaced, the authority's too. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { checkMongo } from "../../../cli/servers/mongo-check.ts";
import { checkRabbit } from "../../../cli/servers/rabbit-check.ts";
import { createWorld } from "../../../proof/world/cluster.ts";
import { startNode } from "../../../proof/world/node-process.ts";
import { waitFor } from "../../../proof/world/waits.ts";
import { makeCertificates } from "../../support/certificates.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { TlsEnd } from "../../support/tls-end.ts";

const dir = mkdtempSync(join(tmpdir(), "residents-certificates-"));
const at = (file: string): string => join(dir, file);

const { ends, urls, node, admin } = await setUp(async (defer) => {
  defer(() => rmSync(dir, { recursive: true, force: true }));
  makeCertificates(dir, ["server", "node"]);
  const world = await createWorld();
  defer(() => world.dispose());
  const { MONGO_URL, AMQP_URL } = world.env;
  const endBefore = (url: string): Promise<TlsEnd> =>
    TlsEnd.open({ dir, target: Number(new URL(url).port), asksClients: true });
  const [mongo, rabbit] = await Promise.all([endBefore(MONGO_URL), endBefore(AMQP_URL)]);
  const ends: TlsEnd[] = [mongo, rabbit];
  defer(() => {
    for (const end of ends) end.close();
  });
  const amqps = new URL(AMQP_URL.replace("amqp:", "amqps:"));
  amqps.port = String(rabbit.port);
  const urls: { mongo: string; rabbit: string } = {
    mongo: `mongodb://127.0.0.1:${mongo.port}/?directConnection=true&tls=true&tlsCAFile=${at("ca.pem")}&tlsCertificateKeyFile=${at("node-both.pem")}`,
    rabbit: `${amqps}?cacertfile=${at("ca.pem")}&certfile=${at("node.pem")}&keyfile=${at("node.key")}`,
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

describe("servers that take TLS only, from clients with a certificate", () => {
  it("carry the product: requests, and events on their way", async () => {
    // Its e-mail comes by an event that another service has published.
    expect((await node.rest.newPerson(admin, "Ann")).token).toMatch(/^ey/);
  });

  it("refuse whoever has none, which the start says with the remedy", async () => {
    const without = (url: string): string => url.replace(/&(certfile|tlsCert).*$/, "");
    await expect(checkRabbit(without(urls.rabbit))).rejects.toThrow(/certfile=/);
    await expect(checkMongo(without(urls.mongo))).rejects.toThrow(
      /tlsCertificateKeyFile=/,
    );
  });

  it("get another authority and other certificates, and no node is started again", async () => {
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
