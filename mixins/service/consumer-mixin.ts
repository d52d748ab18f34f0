/** `consumerMixin()`: the queue of a service, with inbox, retries and dead letters. */
import type { Service, ServiceSchema } from "moleculer";
import { Consumer } from "../consumer/consumer.ts";
import { listExtraDelays } from "../consumer/handler-options.ts";
import { listHandled } from "../consumer/skipped.ts";
import { nameOf } from "../contracts/schema/checked-action.ts";
import { deadLetterActions } from "../dead-letters/actions.ts";
import { DeadLetterArchiver } from "../dead-letters/archiver.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { mixinOf } from "../util/process/moleculer.ts";
import { handlersOf } from "./consumes.ts";
import { backboneOf, toolsOf } from "./member.ts";
import { outboxMixin } from "./outbox-mixin.ts";
import { startStep } from "./start-step.ts";

export interface ConsumingService extends Service {
  consumer: Consumer;
  archiver: DeadLetterArchiver;
}

/** Handles the events of the service's `consumes`. It includes `outboxMixin()`, because handlers and replays publish. */
export function consumerMixin(...options: never[]): Partial<ServiceSchema> {
  if (options.length > 0)
    throw new SetupError(
      "consumerMixin() has no options",
      "put the handlers into the service's `consumes`, and delays into backbone()",
    );
  return mixinOf({
    mixins: [outboxMixin()],
    actions: deadLetterActions,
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
      this.consumer = new Consumer({ service, backbone, handlers, tools: toolsOf(this) });
      this.archiver = new DeadLetterArchiver({ service, backbone, logger: this.logger });
    },
    async started(this: ConsumingService) {
      const { declarations, connection } = backboneOf(this);
      await startStep(this.broker, () => declarations.catchUp(connection));
      if (this.broker.started) await begin(this);
    },
    async stopped(this: ConsumingService) {
      backboneOf(this).declarations.leave(nameOf(this));
      await Promise.all([this.consumer.stop(), this.archiver.stop()]);
    },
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

async function begin({ broker, consumer, archiver }: ConsumingService): Promise<void> {
  if (broker.backbone.settings.hasAmqp)
    await Promise.all([consumer.start(), archiver.start()]);
}
