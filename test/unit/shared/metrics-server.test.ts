/** Tests how the metrics server chooses and opens its port. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { type MetricsAddress, MetricsServer } from "#shared/metrics/server";
import { claimPorts, claimRandomPort } from "../../../cli/system/ports.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const afterTest = deferPerTest();

describe("metrics server", () => {
  const startServer = (
    address: MetricsAddress,
    warn: (text: unknown) => void = () => {},
  ): MetricsServer => {
    const { registry } = new PrometheusMetrics("node-2");
    if (!registry) throw new Error("no metrics are kept");
    const onFatal = (message: string): never => {
      throw new Error(message);
    };
    const page = new MetricsServer({
      ...address,
      registry,
      logger: { info: () => {}, warn },
      onFatal,
    });
    afterTest(() => page.stop());
    page.start();
    return page;
  };
  const get = (port: number) =>
    fetch(`http://127.0.0.1:${port}/metrics`).then((response) => response.text());

  it("warns if another program uses the port, and starts listening once it is free", async () => {
    const blockingServer = createServer().listen(0, "127.0.0.1");
    await once(blockingServer, "listening");
    const { port } = blockingServer.address() as AddressInfo;
    afterTest(() => blockingServer.close());
    const warnings: string[] = [];
    startServer(
      { host: "127.0.0.1", port, retryMs: 20 },
      (text) => void warnings.push(String(text)),
    );
    await waitFor(() => warnings.length > 0, { message: "a word about the port" });
    expect(warnings[0]).toMatch(
      new RegExp(
        `port ${port} is used by another program.*remedy: free the port, or set METRICS_PORT`,
      ),
    );
    blockingServer.close();
    const text = await waitFor(() => get(port).catch(() => ""), { message: "the page" });
    expect(text).toContain('node="node-2"');
  });

  it("listens only on loopback, even on a port chosen by the system", async () => {
    const { server } = startServer({ host: "127.0.0.1", port: 0 });
    await waitFor(() => server.listening, { message: "a listening page" });
    expect((server.address() as AddressInfo).address).toBe("127.0.0.1");
  });

  it("every node gets its own metrics port, skipping ports that are in use", async () => {
    const preferredPort = await claimRandomPort();
    const blockingServer = createServer().listen(preferredPort + 1, "127.0.0.1");
    await once(blockingServer, "listening");
    afterTest(() => blockingServer.close());
    const ports = await claimPorts(3, preferredPort, [preferredPort + 2]);
    expect(new Set([...ports, preferredPort + 1, preferredPort + 2]).size).toBe(5);
    expect(ports[0]).toBe(preferredPort);
    expect(new Set([0, ...(await claimPorts(2, 0))]).size).toBe(3);
  });
});
