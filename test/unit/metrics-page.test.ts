import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it } from "@jest/globals";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { type MetricsAddress, MetricsServer } from "#shared/metrics/server";
import { claimPorts, claimRandomPort } from "../../cli/system/ports.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const afterTest = deferPerTest();

describe("the page of metrics", () => {
  const open = (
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
    fetch(`http://127.0.0.1:${port}/metrics`).then((answer) => answer.text());

  it("waits for a port that another program has, and the node runs meanwhile", async () => {
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const { port } = other.address() as AddressInfo;
    afterTest(() => other.close());
    const said: string[] = [];
    open(
      { host: "127.0.0.1", port, retryMs: 20 },
      (text) => void said.push(String(text)),
    );
    await waitFor(() => said.length > 0, { message: "a word about the port" });
    expect(said[0]).toMatch(
      new RegExp(
        `port ${port} is used by another program.*remedy: free the port, or set METRICS_PORT`,
      ),
    );
    other.close();
    const text = await waitFor(() => get(port).catch(() => ""), { message: "the page" });
    expect(text).toContain('node="node-2"');
  });

  it("listens on loopback only, also on a port of the system's choice", async () => {
    const { server } = open({ host: "127.0.0.1", port: 0 });
    await waitFor(() => server.listening, { message: "a listening page" });
    expect((server.address() as AddressInfo).address).toBe("127.0.0.1");
  });

  it("has a port of its own on every node, whatever other programs listen on", async () => {
    const wanted = await claimRandomPort();
    const other = createServer().listen(wanted + 1, "127.0.0.1");
    await once(other, "listening");
    afterTest(() => other.close());
    const ports = await claimPorts(3, wanted, [wanted + 2]);
    expect(new Set([...ports, wanted + 1, wanted + 2]).size).toBe(5);
    expect(ports[0]).toBe(wanted);
    expect(new Set([0, ...(await claimPorts(2, 0))]).size).toBe(3);
  });
});
