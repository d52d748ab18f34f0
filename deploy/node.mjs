/**
 * The main process of a container. Runs the services in SERVICES (empty: all) in this process. With `--health` it is
 * the container's health check, which asks the gateway, or the metrics port of other nodes.
 */

import { existsSync, readdirSync } from "node:fs";

const wanted = (process.env.SERVICES ?? "")
  .split(",")
  .flatMap((name) => name.trim() || []);
const known = readdirSync("services").filter((name) =>
  existsSync(`services/${name}/${name}.service.ts`),
);
const unknown = wanted.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  console.error(
    `✗ SERVICES names ${unknown.join(", ")}, which does not exist; remedy: use some of ${known.join(", ")}.`,
  );
  process.exit(1);
}
const services = wanted.length > 0 ? wanted : known;

if (process.argv.includes("--health")) await checkHealth();
else await run();

async function checkHealth() {
  const url = services.includes("gateway")
    ? `http://127.0.0.1:${process.env.PORT || 3000}/health/live`
    : `http://${metricsHost()}:${process.env.METRICS_PORT || 3030}/health/live`;
  const answer = await fetch(url, { signal: AbortSignal.timeout(2_500) }).catch(
    () => undefined,
  );
  process.exit(answer?.ok ? 0 : 1);
}

/** For all addresses, loopback is sufficient. */
function metricsHost() {
  const host = process.env.METRICS_HOST || "127.0.0.1";
  if (["0.0.0.0", "::"].includes(host)) return "127.0.0.1";
  return host.includes(":") ? `[${host}]` : host;
}

async function run() {
  // Loaded only here, because the health check must be quick.
  const { default: moleculer } = await import("moleculer");
  const { readEnv } = await import("../services/settings.ts");
  const { listOmitted } = await import(
    "../services/shared/installation/optional-services.ts"
  );
  const { OPTIONAL_SERVICES } = process.env;
  const omitted = listOmitted(readEnv({ OPTIONAL_SERVICES }));
  // moleculer-runner also reads SERVICES, but expects other values.
  delete process.env.SERVICES;
  const files = services
    .filter((name) => !omitted.includes(name))
    .map((name) => `services/${name}/${name}.service.ts`);
  const args = ["--config", "moleculer.config.ts", "--mask", "**/*.service.ts", ...files];
  return new moleculer.Runner().start([...process.argv.slice(0, 2), ...args]);
}
