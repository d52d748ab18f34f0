/**
 * Defines `consumerMixin()`, which gives a service its own queue, deduplicates its events, retries failures and stores
 * dead letters.
 */

import type { Service, ServiceSchema } from "moleculer";
import { normalizeServiceName } from "./base/contracts/schema/checked-action.ts";
import { SetupError } from "./base/util/errors/setup-error.ts";
import { asMixin } from "./base/util/process/moleculer.ts";
import { getField } from "./base/util/values/get-field.ts";
import { createCompensationJob, hasOnDeadLetterHook } from "./consumer/compensation.ts";
import { Consumer } from "./consumer/consumer.ts";
import { listExtraDelays } from "./consumer/handler-options.ts";
import { listHandledPatterns } from "./consumer/skipped-events.ts";
import { deadLetterActions } from "./dead-letters/actions.ts";
import { DeadLetterArchiver } from "./dead-letters/archiver.ts";
import { recordService } from "./installation/databases.ts";
import { checkWhilePaused } from "./installation/pauses.ts";
import { checkJobsCollection } from "./jobs/job.ts";
import { JobRunner } from "./jobs/runner.ts";
import { outboxMixin } from "./outbox.mixin.ts";
import { createTools, getBackbone } from "./service/backbone-of-service.ts";
import { buildHandlers } from "./service/consumes.ts";
import { jobActions, keepApplicationActions } from "./service/job-actions.ts";
import { startStep } from "./service/start-step.ts";
import { stopBeforeService } from "./service/stop-work.ts";

export interface ConsumingService extends Service {
  consumer: Consumer;
  archiver: DeadLetterArchiver;
}

/** For each service that has a handler with an `onDeadLetter` hook, the job runner that runs these hooks. */
const compensationRunners = new WeakMap<Service, JobRunner<string>>();

/**
 * Returns the mixin that runs the event handlers listed in a service's `consumes`. It includes `outboxMixin()`, because
 * handlers can publish events, and failed events are replayed through the outbox.
 */
export function consumerMixin(...options: never[]): Partial<ServiceSchema> {
  if (options.length > 0)
    throw new SetupError(
      "consumerMixin() has no options",
      "put the handlers into the service's `consumes`, and delays into backbone()",
    );
  return asMixin({
    mixins: [outboxMixin()],
    actions: { ...deadLetterActions, ...jobActions },
    merged: keepApplicationActions,
    events: {
      // Actions can't be called in started(), so consuming begins when the broker is ready.
      async "$broker.started"(this: ConsumingService) {
        await startConsuming(this);
      },
    },
    created(this: ConsumingService) {
      const backbone = getBackbone(this);
      const service = normalizeServiceName(this);
      const handlers = buildHandlers(this);
      rejectSharedQueue(this);
      const contract = backbone.registry.contract(service);
      const consumes = contract?.consumes ?? Object.keys(handlers);
      const extraDelays = listExtraDelays(handlers, backbone.settings.retryDelaysSeconds);
      const handles = listHandledPatterns(handlers, backbone.registry);
      const handlerKeys = Object.keys(handlers).sort();
      backbone.declarations.add({ service, consumes, extraDelays, handles, handlerKeys });
      const tools = createTools(this);
      this.consumer = new Consumer({ service, backbone, handlers, tools });
      const hasDeadLetterHook = (type: string): boolean =>
        hasOnDeadLetterHook(handlers, type);
      this.archiver = new DeadLetterArchiver({
        service,
        backbone,
        logger: this.logger,
        isCompensated: hasDeadLetterHook,
      });
      stopBeforeService(this, this.consumer);
      stopBeforeService(this, this.archiver);
      if (!Object.values(handlers).some((handler) => "onDeadLetter" in handler)) return;
      const db = backbone.database(service);
      const jobKind = createCompensationJob({ backbone, db, service }, handlers, tools);
      const runner = new JobRunner({ service, backbone, tools }).add(jobKind);
      compensationRunners.set(this, runner);
      stopBeforeService(this, runner);
      backbone.startChecks.push(() => checkJobsCollection(db));
    },
    async started(this: ConsumingService) {
      const { declarations, connection, pauses } = getBackbone(this);
      await startStep(this.broker, () => declarations.catchUp(connection));
      await startStep(this.broker, () => compensationRunners.get(this)?.makeIndexes());
      await startStep(this.broker, () => pauses.follow());
      await startStep(this.broker, () => recordPauseEffect(this));
      if (this.broker.started) await startConsuming(this);
    },
    stopped(this: ConsumingService) {
      getBackbone(this).declarations.leave(normalizeServiceName(this));
    },
  });
}

function recordPauseEffect(service: Service): Promise<void> {
  const pauseEffect = checkWhilePaused(
    service.name,
    getField(service.schema, "whilePaused"),
  );
  return recordService(getBackbone(service), normalizeServiceName(service), {
    whilePaused: pauseEffect ?? null,
  });
}

/**
 * Throws if another service on this broker would consume the same queue, such as `v1.posts` and `v2.posts`. Each would
 * take events that only the other can handle.
 */
function rejectSharedQueue(service: Service): void {
  const sharesQueue = (otherService: Service): boolean =>
    otherService !== service &&
    otherService.fullName !== service.fullName &&
    normalizeServiceName(otherService) === normalizeServiceName(service) &&
    "consumer" in otherService;
  const conflictingService = service.broker.services.find(sharesQueue);
  if (conflictingService)
    throw new SetupError(
      `${conflictingService.fullName} and ${service.fullName} would share the queue ${normalizeServiceName(service)}.q`,
      "give consumerMixin() and all handlers to one of them, or run them in separate brokers",
    );
}

async function startConsuming(service: ConsumingService): Promise<void> {
  const { broker, consumer, archiver } = service;
  if (broker.backbone.hasQueues)
    await Promise.all([
      consumer.start(),
      archiver.start(),
      compensationRunners.get(service)?.start(),
    ]);
}
