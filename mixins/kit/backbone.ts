/** The backbone as the application sets it up: from the settings, with its contracts, its actors and the metrics page. */
import type { Context, Middleware, ServiceBroker } from "moleculer";
import type { Registry } from "../contracts/registry.ts";
import { serveClassicMetrics } from "../metrics/classic/serve.ts";
import { Traffic } from "../metrics/classic/traffic.ts";
import { MinuteKeeper } from "../metrics/minute-keeper.ts";
import { PrometheusMetrics } from "../metrics/prometheus.ts";
import { type MetricsAddress, MetricsServer } from "../metrics/server.ts";
import { refuseHalfRestored } from "../mongo/unfinished-restore.ts";
import type { BackboneOptions, Retention } from "../options.ts";
import { backbone } from "../service/middleware.ts";
import type { Actor } from "./actor.ts";
import { metricOptionsOf, REQUESTS_OF_PEOPLE } from "./app-metrics.ts";
import type { Clock } from "./clock.ts";
import { armCrashPoint } from "./crash-point.ts";
import { type Env, SettingsError } from "./env.ts";
import { middlewareOf } from "./moleculer.ts";

declare module "../backbone.ts" {
  interface BackboneExtras {
    env: Env;
  }
}

export interface NodeOptions {
  env: Env;
  registry: Registry;
  clock?: Clock;
  /** Address for metrics. Default: none are collected. */
  metricsAt?: MetricsAddress;
}

export const retentionOf = (env: Env): Retention => ({
  outboxDays: env.OUTBOX_RETENTION_DAYS,
  inboxDays: env.INBOX_RETENTION_DAYS,
  deadLetterDays: env.DEAD_LETTER_RETENTION_DAYS,
});

/** @throws SettingsError if an ordered service has no queue */
export function backboneMiddlewares(options: NodeOptions): Middleware[] {
  const { env, metricsAt } = options;
  const metrics = new PrometheusMetrics(
    metricsAt && env.NODE_ID,
    metricOptionsOf(options.registry.contracts),
  );
  const traffic = metricsAt && new Traffic();
  let page: MetricsServer | undefined;
  let minutes: MinuteKeeper | undefined;
  armCrashPoint(env.CRASH_AT);
  // First, so that the page answers while the servers are awaited.
  const serving = middlewareOf({
    name: "MetricsPage",
    ...traffic?.brokerHooks(),
    created(broker: ServiceBroker) {
      const { registry } = metrics;
      if (!metricsAt || !registry || !traffic) return;
      const logger = broker.getLogger("METRICS");
      const onFatal = (message: string): void => broker.fatal(message);
      page = new MetricsServer({ ...metricsAt, registry, logger, onFatal });
      serveClassicMetrics(broker, metrics, traffic);
    },
    async starting() {
      page?.start();
    },
    async started() {
      if (page) page.isReady = true;
    },
    async stopping() {
      if (page) page.isReady = false;
    },
    async stopped() {
      await page?.stop();
    },
  });
  const application = middlewareOf({
    name: "Application",
    created({ backbone }: ServiceBroker) {
      backbone.env = env;
      minutes = new MinuteKeeper(
        metrics,
        backbone.database("ops"),
        backbone.clock,
        REQUESTS_OF_PEOPLE,
      );
    },
    async starting({ backbone }: ServiceBroker) {
      await refuseHalfRestored(backbone.client, env.DB_PREFIX);
      minutes?.start();
    },
    async stopped() {
      minutes?.stop();
    },
  });
  return [serving, backbone({ ...optionsOf(options), metrics }), application];
}

function optionsOf({ env, registry, clock }: NodeOptions): BackboneOptions {
  const { contracts, tenantField } = registry;
  const consuming = contracts.flatMap(({ service, consumes }) =>
    consumes.length > 0 ? service : [],
  );
  if (!env.ORDERED_SERVICES.every((service) => consuming.includes(service)))
    throw new SettingsError([`ORDERED_SERVICES must be of ${consuming.join(", ")}`]);
  return {
    mongoUrl: env.MONGO_URL,
    amqpUrl: env.AMQP_URL,
    managementUrl: env.RABBITMQ_MANAGEMENT_URL,
    database: (service) => `${env.DB_PREFIX}_${service}`,
    prefetch: env.CONSUMER_PREFETCH,
    ordered: env.ORDERED_SERVICES,
    retention: retentionOf(env),
    // `services/relay` runs it, on the nodes that have this service.
    relay: false,
    relayOptions: {
      leaseMs: env.RELAY_LEASE_MS,
      window: env.RELAY_WINDOW,
      sweepMs: env.RELAY_SWEEP_MS,
    },
    contracts,
    tenantField,
    actorOf: ({ meta }: Context) => (meta as { actor?: Actor }).actor?.userId,
    clock,
  };
}
