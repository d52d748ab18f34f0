/** `jobsMixin()`: work outside MongoDB, and timers, which a transaction schedules. */

import type { Service, ServiceSchema } from "moleculer";
import { normalizeServiceName } from "./contracts/schema/checked-action.ts";
import { recordService } from "./installation/databases.ts";
import type { AnyJobKind } from "./jobs/job.ts";
import type { InlineJobKind } from "./jobs/job-kind.ts";
import { completeKind } from "./jobs/kinds.ts";
import type { PoolOptions } from "./jobs/pool.ts";
import { JobRunner } from "./jobs/runner.ts";
import { outboxMixin } from "./outbox.mixin.ts";
import { backboneOf, toolsOf } from "./service/backbone-of-service.ts";
import { jobActions, keepOwnActions } from "./service/job-actions.ts";
import { sampleSchedules } from "./service/metrics.ts";
import { createPendingCheck } from "./service/pending-events.ts";
import { startStep } from "./service/start-step.ts";
import { asMixin } from "./util/process/moleculer.ts";

interface WorkingService extends Service {
  jobs: JobRunner<string>;
  endScheduleSamples?: (() => void) | undefined;
}

export interface JobsOptions<K = AnyJobKind<never>> {
  kinds: readonly K[];
  /** Pools in addition to the default one. */
  pools?: ((deps: never) => readonly PoolOptions[]) | undefined;
}

/** Runs the jobs that `tx.schedule` has written. It includes `outboxMixin()`. */
export const jobsMixin = ({
  kinds,
  pools,
}: JobsOptions<InlineJobKind>): Partial<ServiceSchema> =>
  asMixin({
    mixins: [outboxMixin()],
    actions: jobActions,
    merged: keepOwnActions,
    events: {
      // Jobs call other services, which is possible only when the broker is ready.
      "$broker.started"(this: WorkingService) {
        return this.jobs.start();
      },
    },
    created(this: WorkingService) {
      const tools = toolsOf(this);
      // The service's other mixins may have jobs too.
      if (!(this.jobs instanceof JobRunner))
        this.jobs = new JobRunner({
          service: normalizeServiceName(this),
          backbone: backboneOf(this),
          tools,
          isEventPending: createPendingCheck(
            backboneOf(this),
            normalizeServiceName(this),
          ),
        });
      for (const pool of pools?.(tools.deps) ?? []) this.jobs.addPool(pool);
      for (const kind of kinds) this.jobs.add(completeKind(kind));
    },
    async started(this: WorkingService) {
      const [backbone, service] = [backboneOf(this), normalizeServiceName(this)];
      // Here, because a failure in an event handler would only be logged.
      await startStep(this.broker, () => this.jobs.makeIndexes());
      await startStep(this.broker, () => backbone.pauses.follow());
      await startStep(this.broker, () => this.jobs.beginSchedules());
      const pauseEffects = this.jobs.listPauseEffects();
      await startStep(this.broker, () =>
        recordService(backbone, service, { pauseEffects }),
      );
      if (kinds.some(({ repeat }) => repeat))
        this.endScheduleSamples ??= backbone.metrics.sampleForReaders(() =>
          sampleSchedules(backbone, service),
        );
      if (this.broker.started) await this.jobs.start();
    },
    async stopped(this: WorkingService) {
      this.endScheduleSamples?.();
      this.endScheduleSamples = undefined;
      await this.jobs.stop();
    },
  });
