import type { Service, ServiceSchema } from "moleculer";
import { topologyOf } from "../../mixins/amqp/topology.ts";
import { domain } from "../../mixins/domain/domain.ts";
import { ensureMinuteIndexes } from "../../mixins/metrics/minute-keeper.ts";
import * as actions from "./actions/index.ts";
import { ensureBulkIndexes } from "./bulk/repository.ts";
import { bulkStepJob } from "./bulk/step.ts";
import { ops } from "./contract.ts";
import { callForStarter } from "./deps.ts";
import { nodesOf } from "./nodes.ts";
import { queueDepths } from "./queue-depths.ts";

const service = domain(ops, {
  indexes: async (db, { env }) => {
    await ensureBulkIndexes(db);
    await ensureMinuteIndexes(db, env.METRICS_HISTORY_DAYS);
  },
  deps: (broker) => ({
    callFor: callForStarter(broker),
    clock: broker.backbone.clock,
    nodes: () => nodesOf(broker),
  }),
  jobs: [bulkStepJob],
  actions,
});

/** Internal action that asks the broker, whichever services are running. */
const askQueueDepths = {
  handler(this: Service) {
    const { connection, registry, heldMessages } = this.broker.backbone;
    return queueDepths(
      connection,
      topologyOf(registry).queues.map((queue) => queue.name),
      heldMessages,
    );
  },
};

export default {
  ...service,
  actions: { ...service.actions, queueDepths: askQueueDepths },
} satisfies ServiceSchema;
