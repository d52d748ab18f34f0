import type { Service, ServiceSchema } from "moleculer";
import { createBulkJob, ensureBulkIndexes, queueDepths } from "#backbone/operations";
import { asMixin } from "#backbone/support";
import type { DepsOf } from "#shared/contract";
import { domain } from "#shared/domain/domain";
import { ensureMinuteIndexes } from "#shared/metrics/minute-recorder";
import { checkNodeHealth } from "#shared/node/health";
import * as actions from "./actions/index.ts";
import { sampleBackupAge } from "./backups.ts";
import { ops } from "./contract.ts";
import { createInitiatorCall } from "./deps.ts";
import { sampleDiskSpace } from "./disk.ts";
import { listNodes } from "./nodes.ts";
import { createDeadLetterClient } from "./owners.ts";
import { teamDeadLetterActions } from "./teams/archive.ts";
import { Teams } from "./teams/teams.ts";

interface OpsService extends Service {
  deps: DepsOf<"ops">;
}

const bulkStepJob = createBulkJob<"ops">((tools, operation) => ({
  deadLetterClient: createDeadLetterClient({
    ...tools,
    call: tools.deps.callAsInitiator(operation),
  }),
  clock: tools.deps.clock,
}));

const service = domain(ops, {
  indexes: async (db, { env }) => {
    await ensureBulkIndexes(db);
    await ensureMinuteIndexes(db, env.METRICS_HISTORY_DAYS);
  },
  deps: (broker) => ({
    callAsInitiator: createInitiatorCall(broker),
    clock: broker.backbone.clock,
    health: () => checkNodeHealth(broker),
    isProduction: broker.backbone.env.NODE_ENV === "production",
    nodes: () => listNodes(broker),
    teams: new Teams(broker.backbone, broker.getLogger("TEAMS")),
  }),
  async prepare(backbone, _logger, { teams }) {
    await sampleBackupAge(backbone);
    sampleDiskSpace(backbone);
    await teams.start();
  },
  jobs: [bulkStepJob],
  actions,
});

/**
 * An internal action that reads the depths of all queues directly from RabbitMQ, so it also covers services that are
 * down.
 */
const queueDepthsAction = {
  handler(this: Service) {
    const { connection, declarations, heldMessages } = this.broker.backbone;
    const names = [...declarations.queues, ...(this as OpsService).deps.teams.queues];
    return queueDepths(connection, names, heldMessages);
  },
};

const stopTeams = asMixin({
  stopped(this: OpsService) {
    return this.deps.teams.stop();
  },
});

export default {
  ...service,
  mixins: [stopTeams, ...(service.mixins ?? [])],
  actions: {
    ...service.actions,
    ...teamDeadLetterActions,
    queueDepths: queueDepthsAction,
  },
} satisfies ServiceSchema;
