/**
 * Tests the heartbeat of the RabbitMQ connections. It asks the broker for the negotiated value, because amqplib ignores
 * a heartbeat that is not in the URL.
 */
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { callManagementApi } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";

interface Connection {
  vhost: string;
  /** The timeout is in seconds. */
  timeout: number;
  client_properties: { connection_name?: string };
}

const world = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const node = await startNode(world);
  defer(() => node.stop());
  await node.ready();
  return world;
});

describe("connections to RabbitMQ", () => {
  it("each of a node's connections (for publishing, consuming and the transporter) negotiates a 4-second heartbeat", async () => {
    const vhost = new URL(world.env.AMQP_URL).pathname.slice(1);
    const nodeConnections = await waitFor(
      async () => {
        const connections: Connection[] = await callManagementApi(
          "GET",
          `/api/connections?columns=vhost,timeout,client_properties`,
        );
        const found = connections.filter((connection) => connection.vhost === vhost);
        return found.length >= 3 ? found : undefined;
      },
      { message: "all connections in the management's list" },
    );
    const kinds = new Set(
      nodeConnections.map(
        ({ client_properties }) => client_properties.connection_name?.split(" ")[0],
      ),
    );
    expect(kinds).toEqual(new Set(["events", "consumers", "transporter"]));
    for (const { timeout } of nodeConnections) expect(timeout).toBe(4);
  });
});
