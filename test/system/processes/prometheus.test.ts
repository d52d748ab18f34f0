/** Tests the metrics, alert rules and Grafana dashboard with a real Prometheus that scrapes a real node. */
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { createProductWorld, startProduct } from "#harness/product";
import { ROOT } from "#harness/root";
import { waitFor } from "#harness/waits";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { BIN_DIR } from "../../../cli/installation/folders.ts";
import { findFreePort } from "../../../cli/system/ports.ts";
import {
  ensurePrometheus,
  prometheusBinary,
} from "../../../scripts/testing/prometheus.ts";
import { contracts } from "../../../services/contracts.ts";
import { type Defer, setUp } from "../../support/fixtures/set-up.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

await ensurePrometheus(BIN_DIR);

const DEPLOY = join(ROOT, "deploy");
const binary = (name: "prometheus" | "promtool") => prometheusBinary(BIN_DIR, name);
const promtool = (args: string[], input = ""): string =>
  execFileSync(binary("promtool") ?? "", args, {
    input,
    encoding: "utf8",
    stdio: "pipe",
  });

const rules = readFileSync(join(DEPLOY, "prometheus/alerts.yml"), "utf8");
const dashboard = readFileSync(join(DEPLOY, "grafana/residents.json"), "utf8");
const panels: { title: string; targets?: { expr: string }[] }[] =
  JSON.parse(dashboard).panels;

describe("alert rules", () => {
  it("each alert links to its own section in docs/operators/operations.md, and each section has an alert", () => {
    const alerts = [...rules.matchAll(/- alert: (\w+)/g)].map((match) => match[1]);
    const sections = [
      ...readFileSync(join(ROOT, "docs/operators/operations.md"), "utf8").matchAll(
        /^### (\w+)$/gm,
      ),
    ];
    expect(sections.map((match) => match[1]).sort()).toEqual([...alerts].sort());
    const links = [
      ...rules.matchAll(/runbook: docs\/operators\/operations\.md#(\w+)/g),
    ].map((match) => match[1]);
    expect(links).toEqual(alerts.map((name) => name?.toLowerCase()));
  });

  it("the alerts and the dashboard use only metrics that exist", () => {
    const referencedMetrics = [...`${rules}${dashboard}`.matchAll(/residents_\w+/g)].map(
      ([name]) => name,
    );
    const metrics = new PrometheusMetrics(undefined, buildMetricOptions(contracts));
    const known = new Set(
      Object.keys(metrics.table).map((name) => metrics.prometheusName(name)),
    );
    const unknownMetrics = referencedMetrics.filter(
      (name) => !known.has(name) && !known.has(name.replace(/_(bucket|count|sum)$/, "")),
    );
    expect(unknownMetrics).toEqual([]);
  });
});

async function startPrometheus(defer: Defer) {
  const data = mkdtempSync(join(tmpdir(), "residents-prometheus-"));
  defer(() => rmSync(data, { recursive: true, force: true }));
  const world = await createProductWorld();
  defer(() => world.dispose());
  const [metrics, prometheusPort] = [
    await findFreePort(23_100),
    await findFreePort(23_200),
  ];
  const { broker, rest } = await startProduct(world, {
    metricsAt: { host: "127.0.0.1", port: metrics },
  });
  await rest.admin();
  await broker.backbone.metrics.sampleNow();
  const page = await (await fetch(`http://127.0.0.1:${metrics}/metrics`)).text();
  const config = readFileSync(join(DEPLOY, "prometheus/prometheus.yml"), "utf8")
    .replace("scrape_interval: 15s", "scrape_interval: 1s")
    .replace("alerts.yml", join(DEPLOY, "prometheus/alerts.yml"))
    .replace("127.0.0.1:3030", `127.0.0.1:${metrics}`);
  writeFileSync(join(data, "prometheus.yml"), config);
  const args = [
    `--config.file=${join(data, "prometheus.yml")}`,
    `--storage.tsdb.path=${join(data, "db")}`,
  ];
  const server = spawn(
    binary("prometheus") ?? "",
    [...args, `--web.listen-address=127.0.0.1:${prometheusPort}`],
    { stdio: "ignore" },
  );
  defer(() => server.kill("SIGKILL"));
  const api = `http://127.0.0.1:${prometheusPort}/api/v1`;
  // Allows 503 responses, because Prometheus returns them until it is ready.
  allowServerErrors(503);
  return { page, api };
}

const { page, api } = binary("prometheus")
  ? await setUp(startPrometheus)
  : { page: "", api: "" };

(binary("prometheus") ? describe : describe.skip)("a real Prometheus", () => {
  const query = async (
    expr: string,
  ): Promise<{ status: string; error?: string; data: { result: object[] } }> =>
    (await (
      await fetch(`${api}/query?query=${encodeURIComponent(expr)}`)
    ).json()) as never;

  it("promtool accepts the names and units on the metrics page", () => {
    // Only the metrics that have a type are linted. The others have Moleculer's names, and the label `namespace`.
    const linted = page.replace(/^(.*\{namespace=.*|# HELP .*(?!\n# TYPE)$)\n/gm, "");
    expect(promtool(["check", "metrics"], linted)).toBe("");
  });

  it("the alert rules pass their promtool unit tests", () => {
    expect(
      promtool(["test", "rules", join(DEPLOY, "prometheus/alerts.test.yml")]),
    ).toContain("SUCCESS");
  });

  it("Prometheus scrapes the node, and sees exactly one holder of the relay's lease", async () => {
    const holders = async () => {
      const answer = await query("sum(residents_relay_holder) == 1").catch(
        () => undefined,
      );
      return answer?.data?.result.length === 1;
    };
    await waitFor(holders, { message: "a scraped node that holds the lease" });
    expect((await query('up{job="residents"} == 1')).data.result).toHaveLength(1);
  });

  it("Prometheus accepts the query of every dashboard panel", async () => {
    const panelQueries = panels.flatMap(({ title, targets = [] }) =>
      targets.map(({ expr }) => ({ title, expr })),
    );
    expect(panelQueries.length).toBeGreaterThan(20);
    const refused = [];
    for (const { title, expr } of panelQueries) {
      const { status, error } = await query(expr);
      if (status !== "success") refused.push({ title, error });
    }
    expect(refused).toEqual([]);
  });
});
