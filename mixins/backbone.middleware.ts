/** `backbone()`: the middleware that connects before the first service starts, and disconnects after the last has stopped. */
import type {
  ActionSchema,
  Context,
  Middleware,
  Service,
  ServiceBroker,
} from "moleculer";
import { type Backbone, createBackbone } from "./backbone.ts";
import { createInputRestorer } from "./compat/restore-input/input-restorer.ts";
import { sampleProblems } from "./health/health.ts";
import { flushFinished } from "./idempotency/finished.ts";
import { withIdempotency } from "./idempotency.mixin.ts";
import { endOrphans } from "./mongo/orphans.ts";
import { waitForMongo } from "./mongo/wait-for-mongo.ts";
import type { BackboneOptions } from "./options.ts";
import { transaction } from "./outbox.mixin.ts";
import { relayMixin } from "./relay.mixin.ts";
import { type Call, guardCalls, scopeAction, scopeListener } from "./service/calls.ts";
import { checkClient, checkMongoose } from "./service/data-layers.ts";
import { enterInstallation } from "./service/enter-installation.ts";
import { scopeKeys } from "./service/key-scope.ts";
import { beginStart, endStart, startStep } from "./service/start-step.ts";
import { settingsOf } from "./settings.ts";
import { SetupError } from "./util/errors/setup-error.ts";
import { asMiddleware, asServiceSchema } from "./util/process/moleculer.ts";
import { getField } from "./util/values/part-of.ts";

type Handler = (ctx: Context) => Promise<unknown>;

/**
 * Connections, topology and relay of a broker. `broker.start()` waits until MongoDB and RabbitMQ answer.
 * @example new ServiceBroker({ middlewares: [backbone({ mongoUrl, amqpUrl })] })
 * @throws SetupError that names every wrong option
 */
export function backbone(options: BackboneOptions): Middleware {
  const settings = settingsOf(options);
  const restorer = createInputRestorer(settings);
  const prepareInput = (next: Handler, { schema }: Service): Handler =>
    restorer?.wrapHandler(next, schema.methods?.transaction === transaction) ?? next;
  const stop = (broker: ServiceBroker): Promise<void> =>
    disconnect(broker).finally(() => restorer?.stop(broker));
  return asMiddleware({
    name: "Backbone",
    created(broker: ServiceBroker) {
      if (broker.backbone)
        throw new SetupError(
          "The broker has two backbones",
          "list backbone() once in its middlewares",
        );
      broker.backbone = createBackbone(options, settings, broker) as Backbone;
      sampleProblems(broker);
      if (options.relay ?? settings.hasAmqp)
        broker.createService(asServiceSchema("relay", { mixins: [relayMixin()] }));
    },
    async starting(broker: ServiceBroker) {
      try {
        if (options.mongoClient) checkClient(broker, options.mongoClient);
        checkMongoose(broker);
        restorer?.start(broker);
        await connect(broker, beginStart(broker));
      } catch (error) {
        // Open sockets would keep a process alive whose start has failed.
        await stop(broker);
        throw error;
      }
    },
    started: warnOfUnknownOrdered,
    stopping: endStart,
    stopped: stop,
    serviceStarting: enterLate,
    serviceCreated(service: Service) {
      if (service.name !== "$node")
        service.broker.backbone.declarations.hasServices = true;
      const handlers = Object.keys(getField(service.schema, "consumes") ?? {});
      if (handlers.length > 0 && !("consumer" in service))
        throw new SetupError(
          `${service.name} has \`consumes\`, but no queue`,
          "add consumerMixin() to its mixins",
        );
    },
    call: (next: Call): Call => guardCalls(scopeKeys(restorer?.wrapCall(next) ?? next)),
    localAction(next: Handler, action: ActionSchema & { service: Service }): Handler {
      return scopeAction(withIdempotency(prepareInput(next, action.service), action));
    },
    localEvent: (next: Handler, { service }: { service: Service }): Handler =>
      scopeListener(prepareInput(next, service)),
  });
}

/** For the first service of a node that has started without any. */
async function enterLate({ broker }: Service): Promise<void> {
  const { declarations, connection, settings } = broker.backbone;
  if (!settings.hasAmqp || !declarations.hasServices || declarations.hasBegun) return;
  await startStep(broker, async () => {
    await enterInstallation(broker.backbone);
    await declarations.catchUp(connection);
  });
}

/** No error, because the list is the same on all nodes, and the service may start later on another one. */
function warnOfUnknownOrdered(broker: ServiceBroker): void {
  const { settings, record, services } = broker.backbone;
  const known = [...services(), ...record.subscribers].flatMap(({ service, consumes }) =>
    consumes.length > 0 ? service : [],
  );
  for (const name of settings.hasAmqp ? settings.ordered : [])
    if (!known.includes(name))
      broker
        .getLogger("EVENTS")
        .warn(
          `The option ordered names ${name}, but no consumer of that name has started, so it orders nothing; remedy: name one of ${[...new Set(known)].join(", ") || "the consumers"}, without its version.`,
        );
}

async function connect(broker: ServiceBroker, signal: AbortSignal): Promise<void> {
  const { client, connection, consuming, metrics, record, settings } = broker.backbone;
  await waitForMongo(client, broker.getLogger("MONGO"), signal);
  await startStep(broker, () => enterInstallation(broker.backbone));
  // Transactions left open by an earlier process of this node would block jobs and requests.
  await endOrphans(client);
  if (settings.hasAmqp) {
    for (const one of [connection, consuming]) {
      signal.throwIfAborted();
      await one.start();
    }
  }
  signal.throwIfAborted();
  if (settings.hasAmqp) record.start();
  broker.backbone.reports.start();
  metrics.start();
}

async function disconnect({ backbone }: ServiceBroker): Promise<void> {
  backbone.metrics.stop();
  backbone.record.stop();
  backbone.reports.stop();
  backbone.pauses.stop();
  await backbone.consuming.stop();
  await backbone.connection.stop();
  await flushFinished();
  await backbone.client.close();
}
