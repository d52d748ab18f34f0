/** Describes all public interfaces of the current code, for the comparison with the last release. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Registry } from "prom-client";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { ROOT } from "../../cli/installation/folders.ts";
import { commands } from "../../cli/repl/index.ts";
import { listServiceNames } from "../../cli/supervisor/nodes.ts";
import { contracts } from "../../services/contracts.ts";
import { buildAsyncApiDocument } from "../../services/gateway/reference/asyncapi.ts";
import { buildOpenApiDocument } from "../../services/gateway/reference/openapi.ts";
import { SETTINGS } from "../../services/settings.ts";
import { loadDeclaredErrors } from "../docs/errors-page.ts";
import { buildActionSurface, type ServiceLike } from "./action-surface.ts";
import { buildAsyncApiSurface, buildOpenApiSurface } from "./api-surface.ts";
import {
  buildMetricSurface,
  buildReplSurface,
  buildSettingSurface,
} from "./operations-surface.ts";
import { buildNpmSurface, buildTableSurface, type Sources } from "./source-surface.ts";
import type { Surface } from "./surface.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

export const sources: Sources = new Map(
  globSync("{cli,scripts,services}/**/*.ts", { cwd: ROOT }).map((file) => [
    file,
    read(file),
  ]),
);

export const scripts: Record<string, string> = JSON.parse(read("package.json")).scripts;

export const services: ServiceLike[] = await Promise.all(
  listServiceNames(ROOT).map(
    async (name) => (await import(`../../services/${name}/${name}.service.ts`)).default,
  ),
);

export const newRegistry = (): Registry =>
  new PrometheusMetrics("node", buildMetricOptions(contracts)).registry as Registry;

/**
 * Returns each error code with its HTTP status. Errors without a status are left out, because they never reach a
 * client.
 */
async function loadErrorSurface(): Promise<Surface> {
  return Object.fromEntries(
    (await loadDeclaredErrors()).flatMap(({ code, status }) =>
      status ? [[`error ${code}`, { fixed: { status } }]] : [],
    ),
  );
}

export const loadCurrentSurface = async (): Promise<Surface> => ({
  ...buildOpenApiSurface(buildOpenApiDocument(contracts)),
  ...(await loadErrorSurface()),
  ...buildAsyncApiSurface(buildAsyncApiDocument(contracts)),
  ...buildActionSurface(services, contracts),
  ...buildSettingSurface(SETTINGS),
  ...(await buildMetricSurface(newRegistry())),
  ...(await buildReplSurface(commands)),
  ...buildNpmSurface(scripts, sources),
  ...buildTableSurface(contracts, sources),
});
