/** The broker options of every node. `moleculer.config.ts` passes them to the runner. */
import type { BrokerOptions } from "moleculer";
import { withHeartbeat } from "#backbone/operations";
import { amqpUrls } from "#backbone/support";
import type { Contract } from "#shared/contract";
import { AppErrorRegenerator } from "#shared/domain/app-error-regenerator";
import { createRegistry } from "#shared/domain/registry";
import { TypeBoxValidator } from "#shared/domain/validator";
import type { Env } from "#shared/settings/env";
import { tracingMiddlewares } from "#shared/tracing/middleware";
import { backboneMiddlewares } from "./backbone.ts";
import { jsonLine, readableLine } from "./log.ts";
import { CalmLogger } from "./logger.ts";
import { loopGuardMiddleware } from "./loop-guard.ts";
import { RequestsOnce } from "./transporter.ts";
import { VERSION } from "./version.ts";
import { watchdogMiddleware } from "./watchdog.ts";

export const brokerOptions = (env: Env, contracts: readonly Contract[]) =>
  ({
    namespace: env.DB_PREFIX,
    nodeID: env.NODE_ID,
    // Shown to operators, who can follow the progress of a rolling update.
    metadata: { version: VERSION },
    logger: new CalmLogger({
      level: env.LOG_LEVEL,
      formatter: env.NODE_ENV === "production" ? jsonLine : readableLine,
      colors: false,
    }) as never,
    transporter: new RequestsOnce({
      url: amqpUrls(env.TRANSPORTER_URL).map(withHeartbeat),
      // The default of 1 gave 2 calls/s instead of 6,800 (measured).
      prefetch: 1_000,
      socketOptions: {
        noDelay: true,
        timeout: 5_000,
        clientProperties: { connection_name: `transporter ${env.NODE_ID}` },
      },
    }) as never,
    requestTimeout: env.REQUEST_TIMEOUT_MS,
    validator: new TypeBoxValidator(),
    errorRegenerator: new AppErrorRegenerator(),
    heartbeatInterval: 5,
    heartbeatTimeout: 15,
    tracking: { enabled: true, shutdownTimeout: 10_000 },
    registry: { strategy: "RoundRobin", preferLocal: true, stopDelay: 100 },
    middlewares: [
      ...backboneMiddlewares({
        env,
        registry: createRegistry(contracts),
        metricsAt: { host: env.METRICS_HOST, port: env.METRICS_PORT },
      }),
      ...tracingMiddlewares(env),
      watchdogMiddleware({
        limitMs: env.WATCHDOG_MS,
        urls: amqpUrls(env.TRANSPORTER_URL),
      }),
      loopGuardMiddleware({ limitMs: env.LOOP_GUARD_MS }),
    ],
  }) satisfies BrokerOptions;
