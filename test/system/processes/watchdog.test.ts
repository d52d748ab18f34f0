/**
 * Tests the transporter's watchdog in two cases: the broker is unreachable, or the connection is open but receives
 * nothing.
 */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { TcpProxy } from "#harness/proxy";
import { waitFor } from "#harness/waits";
import { WATCHDOG_EXIT_CODE } from "#shared/node/watchdog";
import { setUp } from "../../support/fixtures/set-up.ts";

/** The limit is longer than Moleculer's delay before it reconnects. */
const LIMIT_MS = 7_500;

const { proxy, node } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const proxy = await TcpProxy.to(world.env.AMQP_URL, 5672);
  defer(() => proxy.close());
  const transporter = proxy.through(world.env.AMQP_URL);
  const node = await startNode(world, {
    SERVICES: "ops",
    TRANSPORTER_URL: transporter,
    WATCHDOG_MS: String(LIMIT_MS),
  });
  defer(() => node.child.kill("SIGKILL"));
  const started = /ServiceBroker with \d+ service/;
  await waitFor(() => started.test(node.logs()), { message: "a started broker" });
  return { proxy, node };
});

describe("the transporter's watchdog", () => {
  it("keeps the process running while the broker is unreachable, because a restart would not help", async () => {
    proxy.cut();
    await delay(LIMIT_MS + 2_000);
    expect(node.child.exitCode).toBeNull();
    proxy.restore();
    await waitFor(() => proxy.connections > 0, {
      message: "the transporter's new connection",
    });
    await delay(LIMIT_MS + 1_000);
    expect(node.child.exitCode).toBeNull();
  });

  it("exits the process and logs the reason when an open connection receives nothing", async () => {
    proxy.swallow();
    const since = performance.now();
    await waitFor(() => node.child.exitCode !== null, { message: "the exit" });
    expect(performance.now() - since).toBeLessThan(2 * LIMIT_MS);
    expect(node.child.exitCode).toBe(WATCHDOG_EXIT_CODE);
    expect(node.logs()).toContain(
      `Nothing was received through the transporter for ${LIMIT_MS} ms`,
    );
  });
});
