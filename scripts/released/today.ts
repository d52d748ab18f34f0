/** What this checkout offers to programs. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Registry } from "prom-client";
import { metricOptionsOf } from "#shared/metrics/app-metrics";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { ROOT } from "../../cli/installation/folders.ts";
import { knownServices } from "../../cli/supervisor/nodes.ts";
import { commands } from "../../repl/index.ts";
import { contracts } from "../../services/contracts.ts";
import { asyncApi } from "../../services/gateway/reference/asyncapi.ts";
import { openApi } from "../../services/gateway/reference/openapi.ts";
import { SETTINGS } from "../../services/settings.ts";
import { declaredErrors } from "../docs/errors-page.ts";
import { actionSurface, type ServiceLike } from "./of-actions.ts";
import { asyncApiSurface, openApiSurface } from "./of-documents.ts";
import { metricSurface, replSurface, settingSurface } from "./of-operations.ts";
import { npmSurface, type Sources, tableSurface } from "./of-sources.ts";
import type { Surface } from "./offer.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

export const sources: Sources = new Map(
  globSync("{cli,scripts,proof,services}/**/*.ts", { cwd: ROOT }).map((file) => [
    file,
    read(file),
  ]),
);

export const scripts: Record<string, string> = JSON.parse(read("package.json")).scripts;

export const services: ServiceLike[] = await Promise.all(
  knownServices(ROOT).map(
    async (name) => (await import(`../../services/${name}/${name}.service.ts`)).default,
  ),
);

export const newRegistry = (): Registry =>
  new PrometheusMetrics("node", metricOptionsOf(contracts)).registry as Registry;

/** Errors without a status never reach a client. */
async function errorSurface(): Promise<Surface> {
  return Object.fromEntries(
    (await declaredErrors()).flatMap(({ code, status }) =>
      status ? [[`error ${code}`, { fixed: { status } }]] : [],
    ),
  );
}

export const todaysSurface = async (): Promise<Surface> => ({
  ...openApiSurface(openApi(contracts)),
  ...(await errorSurface()),
  ...asyncApiSurface(asyncApi(contracts)),
  ...actionSurface(services, contracts),
  ...settingSurface(SETTINGS),
  ...(await metricSurface(newRegistry())),
  ...(await replSurface(commands)),
  ...npmSurface(scripts, sources),
  ...tableSurface(contracts, sources),
});
