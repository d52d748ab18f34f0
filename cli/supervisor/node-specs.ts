/** Builds the settings, ports and flags with which the supervisor starts each node. */
import { join } from "node:path";
import type { Env } from "#shared/settings/env";
import { buildDemoSettings } from "../demo/start.ts";
import { toClientHost } from "../installation/listen.ts";
import { ensureSecret, generatePassword } from "../installation/secrets.ts";
import type { Servers } from "../servers/servers.ts";
import { claimPorts } from "../system/ports.ts";
import { buildDevSettings, buildInspectorFlags, type DevOptions } from "./development.ts";
import { buildNodeEnv, buildNodeId, type NodeSpec } from "./nodes.ts";
import type { StartedSandbox } from "./sandbox.ts";

export interface Installation {
  env: Env;
  dataDir: string;
  options: DevOptions;
  /** The gateway's port. */
  port: number;
  servers: Servers;
  sandbox: StartedSandbox | undefined;
}

export interface NodeSpecs {
  specs: NodeSpec[];
  /** Where each node serves its health and its metrics. */
  nodeUrls: string[];
  /** The settings that the supervisor has chosen, and that all nodes share. */
  nodeSettings: NodeJS.ProcessEnv;
  adminPassword: string;
}

/**
 * Returns NODE_ID as this machine's name, if the user has set it. The default of NODE_ID is not used, because it
 * changes with every start.
 */
export const readMachineName = (): string | undefined =>
  process.env.NODE_ID?.trim() || undefined;

/** @param plan the services of each node */
export async function buildNodeSpecs(
  plan: readonly string[][],
  { env, dataDir, options, port, servers, sandbox }: Installation,
): Promise<NodeSpecs> {
  const metricsPorts = await claimPorts(
    plan.length,
    env.METRICS_PORT,
    [port],
    env.METRICS_HOST,
  );
  const nodeUrls = metricsPorts.map(
    (metricsPort) => `http://${toClientHost(env.METRICS_HOST)}:${metricsPort}`,
  );
  const adminPassword = ensureAdminPassword(env, dataDir);
  const nodeSettings = {
    ...buildSharedSettings(env, servers, port),
    ADMIN_PASSWORD: adminPassword,
    ...sandbox?.settings,
    ...buildDemoSettings(env, dataDir),
  };
  const inspectorFlags = await buildInspectorFlags(options, plan.length);
  const specs = plan.map((services, index) => ({
    id: `node-${index + 1}`,
    services,
    env: buildNodeEnv({
      NODE_ENV: env.NODE_ENV,
      NODE_ID: buildNodeId(readMachineName(), index),
      METRICS_PORT: String(metricsPorts[index]),
      MONGO_URL: servers.mongoUrl,
      AMQP_URL: servers.amqpUrl,
      TRANSPORTER_URL: servers.transporterUrl,
      ...nodeSettings,
      ...(options.watch && buildDevSettings(env)),
    }),
    flags: inspectorFlags[index],
  }));
  return { specs, nodeUrls, nodeSettings, adminPassword };
}

/**
 * Returns the first administrator's password. Outside production, a missing ADMIN_PASSWORD is generated once and stored
 * in the data directory.
 */
function ensureAdminPassword(env: Env, dataDir: string): string {
  if (env.ADMIN_PASSWORD || env.NODE_ENV === "production") return env.ADMIN_PASSWORD;
  return ensureSecret(join(dataDir, "admin-password"), generatePassword);
}

const buildSharedSettings = (
  env: Env,
  servers: Servers,
  port: number,
): NodeJS.ProcessEnv => ({
  PORT: String(port),
  DB_PREFIX: env.DB_PREFIX,
  RABBITMQ_MANAGEMENT_URL: servers.managementUrl ?? "",
  // The nodes normally refuse RabbitMQ queues that belong to another installation. A RabbitMQ that we start ourselves
  // serves only this data directory, so that check is turned off. Otherwise a new MONGO_URL would make our own
  // queues look foreign.
  ...(!process.env.AMQP_URL && { TAKE_OVER_QUEUES: "true" }),
});
