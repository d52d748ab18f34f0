/** `consumerMixin()`: the queue of a service, with inbox, retries and dead letters. */

import type { Service, ServiceSchema } from "moleculer";
import { createCompensation, hasCompensation } from "./consumer/compensation.ts";
import { Consumer } from "./consumer/consumer.ts";
import { listExtraDelays } from "./consumer/handler-options.ts";
import { listHandled } from "./consumer/skipped-events.ts";
import { nameOf } from "./contracts/schema/checked-action.ts";
import { deadLetterActions } from "./dead-letters/actions.ts";
import { DeadLetterArchiver } from "./dead-letters/archiver.ts";
import { recordService } from "./installation/databases.ts";
import { checkWhilePaused } from "./installation/pauses.ts";
import { checkJobsName } from "./jobs/job.ts";
import { JobRunner } from "./jobs/runner.ts";
import { outboxMixin } from "./outbox.mixin.ts";
import { backboneOf, toolsOf } from "./service/backbone-of-service.ts";
import { handlersOf } from "./service/consumes.ts";
import { jobActions, keepOwnActions } from "./service/job-actions.ts";
import { startStep } from "./service/start-step.ts";
import { SetupError } from "./util/errors/setup-error.ts";
import { mixinOf } from "./util/process/moleculer.ts";
import { partOf } from "./util/values/part-of.ts";

export interface ConsumingService extends Service {
  consumer: Consumer;
  archiver: DeadLetterArchiver;
}

/** Runs the `onDeadLetter` of a service's handlers, if one of them has it. */
const compensations = new WeakMap<Service, JobRunner<string>>();

/** Handles the events of the service's `consumes`. It includes `outboxMixin()`, because handlers and replays publish. */
export function consumerMixin(...options: never[]): Partial<ServiceSchema> {
  if (options.length > 0)
    throw new SetupError(
      "consumerMixin() has no options",
      "put the handlers into the service's `consumes`, and delays into backbone()",
    );
  return mixinOf({
    mixins: [outboxMixin()],
    actions: { ...deadLetterActions, ...jobActions },
    merged: keepOwnActions,
    events: {
      // Actions can't be called in started(), so consuming begins when the broker is ready.
      async "$broker.started"(this: ConsumingService) {
        await begin(this);
      },
    },
    created(this: ConsumingService) {
      const backbone = backboneOf(this);
      const service = nameOf(this);
      const handlers = handlersOf(this);
      refuseRival(this);
      const contract = backbone.registry.contract(service);
      const consumes = contract?.consumes ?? Object.keys(handlers);
      const extraDelays = listExtraDelays(handlers, backbone.settings.retryDelaysSeconds);
      const handles = listHandled(handlers, backbone.registry);
      const handlerKeys = Object.keys(handlers).sort();
      backbone.declarations.add({ service, consumes, extraDelays, handles, handlerKeys });
      const tools = toolsOf(this);
      this.consumer = new Consumer({ service, backbone, handlers, tools });
      const isCompensated = (type: string): boolean => hasCompensation(handlers, type);
      this.archiver = new DeadLetterArchiver({
        service,
        backbone,
        logger: this.logger,
        isCompensated,
      });
      if (!Object.values(handlers).some((one) => "onDeadLetter" in one)) return;
      const db = backbone.database(service);
      const kind = createCompensation({ backbone, db, service }, handlers);
      compensations.set(this, new JobRunner({ service, backbone, tools }).add(kind));
      backbone.startChecks.push(() => checkJobsName(db));
    },
    async started(this: ConsumingService) {
      const { declarations, connection, pauses } = backboneOf(this);
      await startStep(this.broker, () => declarations.catchUp(connection));
      await startStep(this.broker, () => compensations.get(this)?.makeIndexes());
      await startStep(this.broker, () => pauses.follow());
      await startStep(this.broker, () => recordPauseEffect(this));
      if (this.broker.started) await begin(this);
    },
    async stopped(this: ConsumingService) {
      backboneOf(this).declarations.leave(nameOf(this));
      await Promise.all([
        this.consumer.stop(),
        this.archiver.stop(),
        compensations.get(this)?.stop(),
      ]);
    },
  });
}

function recordPauseEffect(service: Service): Promise<void> {
  const sentence = checkWhilePaused(service.name, partOf(service.schema, "whilePaused"));
  return recordService(backboneOf(service), nameOf(service), {
    whilePaused: sentence ?? null,
  });
}

/** Each would take events that only the other handles. */
function refuseRival(service: Service): void {
  const isRival = (other: Service): boolean =>
    other !== service &&
    other.fullName !== service.fullName &&
    nameOf(other) === nameOf(service) &&
    "consumer" in other;
  const rival = service.broker.services.find(isRival);
  if (rival)
    throw new SetupError(
      `${rival.fullName} and ${service.fullName} would share the queue ${nameOf(service)}.q`,
      "give consumerMixin() and all handlers to one of them, or run them in separate brokers",
    );
}

async function begin(service: ConsumingService): Promise<void> {
  const { broker, consumer, archiver } = service;
  if (broker.backbone.settings.hasAmqp)
    await Promise.all([
      consumer.start(),
      archiver.start(),
      compensations.get(service)?.start(),
    ]);
}
