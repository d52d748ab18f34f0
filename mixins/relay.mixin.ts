/**
 * Defines the relay as a Moleculer service. The relay publishes outbox rows to RabbitMQ, and its actions show its state
 * to operators.
 */

import type { Context, Service, ServiceSchema } from "moleculer";
import Type from "typebox";
import { checkedAction } from "./base/contracts/schema/checked-action.ts";
import type { Metrics } from "./base/telemetry/metrics.ts";
import { asMixin } from "./base/util/process/moleculer.ts";
import { readConsumerStats } from "./health/consumer-stats.ts";
import { readFlow } from "./health/flow.ts";
import { ProgressMonitor } from "./health/monitor.ts";
import { readDatabases } from "./installation/databases.ts";
import { retireService } from "./installation/record.ts";
import { RunNowParams } from "./jobs/action-schemas.ts";
import { HINT_EVENT, HINT_GROUP, type Hint } from "./outbox/commit-hints.ts";
import { listQueues } from "./relay/list-queues.ts";
import { Relay, type RelayStatus } from "./relay/relay.ts";
import { getBackbone } from "./service/backbone-of-service.ts";
import { pauseActions } from "./service/pause-actions.ts";
import { retireSchedules } from "./service/schedule-actions.ts";

interface RelayService extends Service {
  relay: Relay;
  monitor: ProgressMonitor;
  stopSampling?: () => void;
}

function setRelayMetrics(
  metrics: Metrics,
  { state, epoch, tenure: term }: RelayStatus,
): void {
  metrics.set("relay.holder", state === "holder" ? 1 : 0, {});
  metrics.set("relay.epoch", epoch ?? 0, {});
  metrics.set("relay.confirms.inflight", term?.inFlight ?? 0, {});
  metrics.set("relay.published", term?.published ?? 0, {});
  metrics.set("relay.lost.places", term?.lostPlaces ?? 0, {});
  metrics.set("relay.stream.stalled.seconds", term?.streamStalledSeconds ?? 0, {});
  metrics.set("relay.waiting.seconds", term?.oldestWaitingSeconds ?? 0, {});
  metrics.set("relay.refused.keys", term?.refusedKeys.length ?? 0, {});
  metrics.set("relay.stalled", term?.stalled ? 1 : 0, {});
}

/**
 * Returns the mixin of the relay, the service that publishes stored events to RabbitMQ. `backbone()` creates a service
 * named `relay` with this mixin, unless its option `relay` is false.
 */
export const relayMixin = (): Partial<ServiceSchema> =>
  asMixin({
    actions: {
      ...pauseActions,
      status: {
        visibility: "public",
        async handler(this: RelayService) {
          return { nodeId: this.broker.nodeID, ...(await this.relay.status()) };
        },
      },
      queues: {
        visibility: "public",
        handler(this: RelayService) {
          return listQueues(this.broker.backbone);
        },
      },
      flow: checkedAction(Type.Object({}), ({ self }) => readFlow(getBackbone(self))),
      monitor: checkedAction(Type.Object({}), ({ self }) =>
        readConsumerStats(getBackbone(self)),
      ),
      installation: {
        visibility: "public",
        async handler(this: RelayService) {
          const { backbone } = this.broker;
          await backbone.record.refresh();
          const items = [...(await readDatabases(backbone))].map(
            ([service, database]) => ({
              service,
              database,
              releases: backbone.record.releases.filter(
                (release) => release.service === service,
              ),
            }),
          );
          return { items };
        },
      },
      retire: checkedAction(
        Type.Object({
          service: Type.String(),
          kind: Type.Optional(RunNowParams.properties.kind),
        }),
        async ({ self, params: { service, kind } }) => {
          const backbone = getBackbone(self);
          const hadReleases =
            !kind && (await retireService(backbone.database("relay"), service));
          return {
            retired: (await retireSchedules(backbone, service, kind)) || hadReleases,
          };
        },
      ),
      sweep: {
        visibility: "public",
        handler(this: RelayService) {
          return { started: this.relay.sweepNow() };
        },
      },
    },
    events: {
      [HINT_EVENT]: {
        group: HINT_GROUP,
        context: true,
        tracing: false,
        handler(this: RelayService, ctx: Context<Hint>) {
          this.relay.hint(ctx.params);
        },
      },
    },
    created(this: RelayService) {
      this.relay = new Relay({
        backbone: getBackbone(this),
        logger: this.logger,
        nodeId: this.broker.nodeID,
      });
      this.monitor = new ProgressMonitor(this.broker, this.relay, this.logger);
    },
    async started(this: RelayService) {
      this.relay.start();
      this.monitor.start();
      const { metrics } = this.broker.backbone;
      this.stopSampling = metrics.sample(async () =>
        setRelayMetrics(metrics, await this.relay.status()),
      );
    },
    async stopped(this: RelayService) {
      this.stopSampling?.();
      this.monitor.stop();
      await this.relay.stop();
    },
  });
