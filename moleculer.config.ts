/** The broker options of every node. The settings come from the environment (services/settings.ts, .env.example). */
import type { BrokerOptions } from "moleculer";
import { amqpUrls } from "#backbone/support";
import type { Contract } from "#shared/contract";
import { AppErrorRegenerator } from "#shared/domain/app-error-regenerator";
import { createRegistry } from "#shared/domain/registry";
import { TypeBoxValidator } from "#shared/domain/validator";
import { backboneMiddlewares } from "#shared/node/backbone";
import { jsonLine, readableLine } from "#shared/node/log";
import { CalmLogger } from "#shared/node/logger";
import { loopGuardMiddleware } from "#shared/node/loop-guard";
import { runtimeMiddleware } from "#shared/node/runtime";
import { createTransporter } from "#shared/node/transporter";
import { VERSION } from "#shared/node/version";
import { watchdogMiddleware } from "#shared/node/watchdog";
import type { Env } from "#shared/settings/env";
import { tracingMiddlewares } from "#shared/tracing/middleware";
import { contracts as allContracts } from "./services/contracts.ts";
import { readEnv } from "./services/settings.ts";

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
    // Carries calls only. Events go through the outbox, because the transporter may lose a message.
    transporter: createTransporter(env) as never,
    requestTimeout: env.REQUEST_TIMEOUT_MS,
    validator: new TypeBoxValidator(),
    errorRegenerator: new AppErrorRegenerator(),
    heartbeatInterval: 5,
    heartbeatTimeout: 15,
    tracking: { enabled: true, shutdownTimeout: 10_000 },
    registry: { strategy: "RoundRobin", preferLocal: true, stopDelay: 100 },
    middlewares: [
      runtimeMiddleware(),
      // `backbone()` of mixins/backbone.middleware.ts, which the services' mixins need, and the page of metrics.
      ...backboneMiddlewares({
        env,
        registry: createRegistry(contracts),
        metricsAt: { host: env.METRICS_HOST, port: env.METRICS_PORT },
      }),
      ...tracingMiddlewares(env),
      // These two end a process whose transporter or event loop hangs, so that it is started again.
      watchdogMiddleware({
        limitMs: env.WATCHDOG_MS,
        urls: amqpUrls(env.TRANSPORTER_URL),
      }),
      loopGuardMiddleware({ limitMs: env.LOOP_GUARD_MS }),
    ],
  }) satisfies BrokerOptions;

// Under `npm start`: shut down if the supervisor has died.
process.on("disconnect", () => process.kill(process.pid, "SIGTERM"));

export default brokerOptions(readEnv(), allContracts);
