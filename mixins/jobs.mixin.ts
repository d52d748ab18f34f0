/** Defines `jobsMixin()`, which runs the background jobs and timers that a service's transactions schedule. */

import type { Service, ServiceSchema } from "moleculer";
import { normalizeServiceName } from "./base/contracts/schema/checked-action.ts";
import { rejectUnknownOptions } from "./base/util/errors/unknown-options.ts";
import { asMixin } from "./base/util/process/moleculer.ts";
import { recordService } from "./installation/databases.ts";
import type { AnyJobKind } from "./jobs/job.ts";
import type { InlineJobKind } from "./jobs/job-kind.ts";
import { validateAndComplete } from "./jobs/kinds.ts";
import type { PoolOptions } from "./jobs/pool.ts";
import { JobRunner } from "./jobs/runner.ts";
import { outboxMixin } from "./outbox.mixin.ts";
import { createTools, getBackbone } from "./service/backbone-of-service.ts";
import { jobActions, keepApplicationActions } from "./service/job-actions.ts";
import { sampleSchedules } from "./service/metrics.ts";
import { createPendingCheck } from "./service/pending-events.ts";
import type { BackboneService } from "./service/schema-types.ts";
import { startStep } from "./service/start-step.ts";
import { stopBeforeService } from "./service/stop-work.ts";

interface ServiceWithJobs extends Service {
  jobs: JobRunner<string>;
  stopScheduleMetrics?: (() => void) | undefined;
}

export interface JobsOptions<K = AnyJobKind<never>> {
  /** The types of job that the service runs. */
  kinds: readonly K[];
  /**
   * Returns pools in addition to the default pool. A pool is a set of job queues (lanes) that share a concurrency or
   * rate limit.
   */
  pools?: ((deps: never) => readonly PoolOptions[]) | undefined;
}

/**
 * Lets a service run the background jobs that its transactions create with `tx.schedule`. This mixin includes
 * `outboxMixin()`.
 */
export function jobsMixin(
  options: JobsOptions<InlineJobKind & ThisType<BackboneService>>,
): Partial<ServiceSchema> {
  rejectUnknownOptions("jobsMixin()", options, ["kinds", "pools"]);
  const { kinds, pools } = options;
  return asMixin({
    mixins: [outboxMixin()],
    actions: jobActions,
    merged: keepApplicationActions,
    events: {
      // Jobs start only when the broker is ready, because they may call other services.
      "$broker.started"(this: ServiceWithJobs) {
        return this.jobs.start();
      },
    },
    created(this: ServiceWithJobs) {
      const tools = createTools(this);
      // The runner is created only once, because the service may include this mixin several times, with different job
      // types.
      if (!(this.jobs instanceof JobRunner))
        this.jobs = new JobRunner({
          service: normalizeServiceName(this),
          backbone: getBackbone(this),
          tools,
          isEventPending: createPendingCheck(
            getBackbone(this),
            normalizeServiceName(this),
          ),
        });
      stopBeforeService(this, this.jobs);
      for (const pool of pools?.(tools.deps) ?? []) this.jobs.addPool(pool);
      for (const kind of kinds) this.jobs.add(validateAndComplete(kind));
    },
    async started(this: ServiceWithJobs) {
      const [backbone, service] = [getBackbone(this), normalizeServiceName(this)];
      // These steps run here and not in the `$broker.started` handler, because Moleculer would only log an error of
      // that handler.
      await startStep(this.broker, () => this.jobs.makeIndexes());
      await startStep(this.broker, () => backbone.pauses.follow());
      await startStep(this.broker, () => this.jobs.beginSchedules());
      const pauseEffects = this.jobs.listPauseEffects();
      await startStep(this.broker, () =>
        recordService(backbone, service, { pauseEffects }),
      );
      if (kinds.some(({ repeat }) => repeat))
        this.stopScheduleMetrics ??= backbone.metrics.sampleForReaders(() =>
          sampleSchedules(backbone, service),
        );
      if (this.broker.started) await this.jobs.start();
    },
    stopped(this: ServiceWithJobs) {
      this.stopScheduleMetrics?.();
      this.stopScheduleMetrics = undefined;
    },
  });
}
