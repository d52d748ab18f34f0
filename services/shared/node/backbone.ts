/** The backbone as the application sets it up: from the settings, with its contracts, its actors and the metrics page. */
import type { Context, Middleware, ServiceBroker } from "moleculer";
import { type BackboneOptions, backbone, type Retention } from "#backbone";
import type { Clock } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import { armCrashPoint, asMiddleware, findOrderedProblem } from "#backbone/support";
import type { Actor } from "#shared/actor";
import { omittedServicesMiddleware } from "#shared/installation/middleware";
import { listOmitted } from "#shared/installation/optional-services";
import { metricOptionsOf, REQUESTS_OF_PEOPLE } from "#shared/metrics/app-metrics";
import { serveClassicMetrics } from "#shared/metrics/classic/serve";
import { Traffic } from "#shared/metrics/classic/traffic";
import { MinuteKeeper } from "#shared/metrics/minute-keeper";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { type MetricsAddress, MetricsServer } from "#shared/metrics/server";
import { refuseHalfRestored } from "#shared/mongo/unfinished-restore";
import { type Env, SettingsError } from "#shared/settings/env";
import { isReady, readinessMiddleware } from "./readiness.ts";

declare module "#backbone" {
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
  const serving = asMiddleware({
    name: "MetricsPage",
    ...traffic?.brokerHooks(),
    created(broker: ServiceBroker) {
      const { registry } = metrics;
      if (!metricsAt || !registry || !traffic) return;
      const logger = broker.getLogger("METRICS");
      const onFatal = (message: string): void => broker.fatal(message);
      const refresh = (): Promise<void> => metrics.refresh();
      page = new MetricsServer({
        ...metricsAt,
        registry,
        refresh,
        logger,
        onFatal,
        isReady: () => isReady(broker),
      });
      serveClassicMetrics(broker, metrics, traffic);
    },
    async starting() {
      page?.start();
    },
    async stopped() {
      await page?.stop();
    },
  });
  const application = asMiddleware({
    name: "Application",
    created({ backbone }: ServiceBroker) {
      backbone.env = env;
      backbone.startChecks.push(() => refuseHalfRestored(backbone.client, env.DB_PREFIX));
      // The domains keep numbers, claims and payments unique by their ids.
      for (const { service } of backbone.registry.contracts)
        backbone.startChecks.push(() => backbone.refuseSharded(service));
      minutes = new MinuteKeeper(
        metrics,
        backbone.database("ops"),
        backbone.clock,
        REQUESTS_OF_PEOPLE,
      );
    },
    async starting({ backbone }: ServiceBroker) {
      if (backbone.declarations.hasServices) minutes?.start();
    },
    async stopped() {
      minutes?.stop();
    },
  });
  const omitted = listOmitted(env);
  return [
    serving,
    backbone({ ...backboneOptions(options), metrics }),
    application,
    readinessMiddleware(),
    ...(omitted.length > 0 ? [omittedServicesMiddleware(omitted)] : []),
  ];
}

export function backboneOptions({ env, registry, clock }: NodeOptions): BackboneOptions {
  const { contracts, tenantField } = registry;
  const fault = findOrderedProblem(env.ORDERED_SERVICES, contracts);
  if (fault) throw new SettingsError([`ORDERED_SERVICES ${fault}`]);
  return {
    mongoUrl: env.MONGO_URL,
    amqpUrl: env.AMQP_URL,
    managementUrl: env.RABBITMQ_MANAGEMENT_URL,
    database: (service) => `${env.DB_PREFIX}_${service}`,
    takeOverQueues: env.TAKE_OVER_QUEUES,
    prefetch: env.CONSUMER_PREFETCH,
    ordered: env.ORDERED_SERVICES,
    // A domain that was written for an earlier release may rely on it.
    restoreInput: contracts.some(({ restoreInput }) => restoreInput !== false),
    retention: retentionOf(env),
    // `services/relay` runs it, on the nodes that have this service.
    relay: false,
    relayOptions: {
      leaseMs: env.RELAY_LEASE_MS,
      window: env.RELAY_WINDOW,
      sweepMs: env.RELAY_SWEEP_MS,
    },
    contracts,
    omitServices: listOmitted(env),
    tenantField,
    actorOf: ({ meta }: Context) => (meta as { actor?: Actor }).actor?.userId,
    clock,
  };
}
