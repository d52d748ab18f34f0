/**
 * The options of Moleculer's broker on every node. The settings come from environment variables, which .env.example
 * lists.
 */
import { url as getInspectorUrl } from "node:inspector";
import type { BrokerOptions } from "moleculer";
import { parseAmqpUrls } from "#backbone/support";
import type { Contract } from "#shared/contract";
import { AppErrorRegenerator } from "#shared/domain/app-error-regenerator";
import { createRegistry } from "#shared/domain/registry";
import { TypeBoxValidator } from "#shared/domain/validator";
import { MOLECULER_METRICS } from "#shared/metrics/moleculer-metrics";
import { backboneMiddlewares } from "#shared/node/backbone";
import { formatJsonLine, formatReadableLine } from "#shared/node/log";
import { DeduplicatingLogger } from "#shared/node/logger";
import { loopGuardMiddleware } from "#shared/node/loop-guard";
import { runtimeMiddleware } from "#shared/node/runtime";
import { createTransporter } from "#shared/node/transporter";
import { VERSION } from "#shared/node/version";
import { watchdogMiddleware } from "#shared/node/watchdog";
import type { Env } from "#shared/settings/env";
import { tracingMiddlewares } from "#shared/tracing/middleware";
import { addRunningSettings } from "./cli/installation/running-settings.ts";
import { runnerMiddleware } from "./cli/supervisor/runner.ts";
import { contracts as allContracts } from "./services/contracts.ts";
import { readEnv } from "./services/settings.ts";

/** Whether a debugger can attach in development. A node that waits at a breakpoint looks like one that hangs. */
const isDebugged = ({ NODE_ENV }: Env): boolean =>
  NODE_ENV !== "production" && getInspectorUrl() !== undefined;

export const brokerOptions = (env: Env, contracts: readonly Contract[]) =>
  ({
    namespace: env.DB_PREFIX,
    nodeID: env.NODE_ID,
    // Operators see each node's version, so that they can follow the progress of a rolling update.
    metadata: { version: VERSION },
    logger: new DeduplicatingLogger({
      level: env.LOG_LEVEL,
      formatter: env.NODE_ENV === "production" ? formatJsonLine : formatReadableLine,
      colors: false,
    }) as never,
    // The transporter carries calls of actions, but not the services' events. Those go through the outbox, because the
    // transporter may lose a message.
    transporter: createTransporter(env) as never,
    requestTimeout: env.REQUEST_TIMEOUT_MS,
    validator: new TypeBoxValidator(),
    errorRegenerator: new AppErrorRegenerator(),
    heartbeatInterval: 5,
    heartbeatTimeout: 15,
    tracking: { enabled: true, shutdownTimeout: 10_000 },
    registry: { strategy: "RoundRobin", preferLocal: true, stopDelay: 100 },
    metrics: MOLECULER_METRICS,
    middlewares: [
      runtimeMiddleware(),
      runnerMiddleware(),
      // Adds the library's `backbone()` middleware, which the services' mixins need, and the HTTP endpoint for metrics.
      ...backboneMiddlewares({
        env,
        registry: createRegistry(contracts),
        metricsAt: { host: env.METRICS_HOST, port: env.METRICS_PORT },
      }),
      ...tracingMiddlewares(env),
      // The watchdog ends the process if its transporter hangs, and the loop guard ends it if its event loop hangs, so
      // that the process is restarted.
      watchdogMiddleware({
        limitMs: isDebugged(env) ? 0 : env.WATCHDOG_MS,
        urls: parseAmqpUrls(env.TRANSPORTER_URL),
      }),
      loopGuardMiddleware({ limitMs: isDebugged(env) ? 0 : env.LOOP_GUARD_MS }),
    ],
  }) satisfies BrokerOptions;

// `npm start` runs a node as a child of a supervisor process. If the supervisor dies, the IPC channel disconnects, and
// the node shuts down.
process.on("disconnect", () => process.kill(process.pid, "SIGTERM"));

export default brokerOptions(readEnv(addRunningSettings(process.env)), allContracts);
