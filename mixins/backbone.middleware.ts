/**
 * Defines the middleware `backbone()`, which connects to MongoDB and RabbitMQ before the first service starts, and
 * disconnects after the last service has stopped.
 */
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
import { flushFinishedMarks } from "./idempotency/mark-finished.ts";
import { withIdempotency } from "./idempotency.mixin.ts";
import { abortOrphanedTransactions } from "./mongo/orphans.ts";
import { waitForMongo } from "./mongo/wait-for-mongo.ts";
import type { BackboneOptions } from "./options.ts";
import { transaction } from "./outbox.mixin.ts";
import { relayMixin } from "./relay.mixin.ts";
import { type Call, guardCalls, wrapAction, wrapListener } from "./service/calls.ts";
import { checkClient, checkMongoose } from "./service/data-layers.ts";
import { joinInstallation } from "./service/join-installation.ts";
import { scopeIdempotencyKeys } from "./service/key-scope.ts";
import { abortStart, beginStart, startStep } from "./service/start-step.ts";
import { resolveSettings } from "./settings.ts";
import { SetupError } from "./util/errors/setup-error.ts";
import { asMiddleware, asServiceSchema } from "./util/process/moleculer.ts";
import { getField } from "./util/values/get-field.ts";

type Handler = (ctx: Context) => Promise<unknown>;

const DEFAULTS_ADVICE =
  'backbone() uses the defaults of 1.7, with which an import that meets a duplicate key can lose rows and report success. We recommend defaults: "1.8"; docs/existing-code.md has the steps.';

/**
 * Creates the Moleculer middleware that the library's mixins need. It connects to MongoDB and RabbitMQ, declares the
 * exchange and the queues, and runs the relay, which publishes stored events. `broker.start()` waits until both servers
 * respond.
 * @example new ServiceBroker({ middlewares: [backbone({ defaults: "1.8", mongoUrl, amqpUrl })] })
 * @throws SetupError that names every invalid option
 */
export function backbone(options: BackboneOptions): Middleware {
  const settings = resolveSettings(options);
  const restorer = createInputRestorer(settings);
  const watchInput = (next: Handler, { schema }: Service): Handler =>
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
      if (!options.defaults) broker.getLogger("EVENTS").info(DEFAULTS_ADVICE);
      try {
        if (options.mongoClient) checkClient(broker, options.mongoClient);
        checkMongoose(broker);
        restorer?.start(broker);
        await connect(broker, beginStart(broker));
      } catch (error) {
        // The connections are closed, because open sockets would keep the process alive after its start has failed.
        await stop(broker);
        throw error;
      }
    },
    started: warnOfUnknownOrderedServices,
    stopping: abortStart,
    stopped: stop,
    serviceStarting: registerWithFirstService,
    serviceCreated(service: Service) {
      if (service.name !== "$node")
        service.broker.backbone.declarations.hasServices = true;
      const consumedPatterns = Object.keys(getField(service.schema, "consumes") ?? {});
      if (consumedPatterns.length > 0 && !("consumer" in service))
        throw new SetupError(
          `${service.name} has \`consumes\`, but no queue`,
          "add consumerMixin() to its mixins",
        );
    },
    call: (next: Call): Call =>
      guardCalls(scopeIdempotencyKeys(restorer?.wrapCall(next) ?? next)),
    localAction(next: Handler, action: ActionSchema & { service: Service }): Handler {
      return wrapAction(withIdempotency(watchInput(next, action.service), action));
    },
    localEvent: (next: Handler, { service }: { service: Service }): Handler =>
      wrapListener(watchInput(next, service)),
  });
}

/**
 * Runs the start checks and declares the node's queues when a service starts. This does something only if the broker
 * had no services at its own start, because `connect` has then skipped the queues.
 */
async function registerWithFirstService({ broker }: Service): Promise<void> {
  const { declarations, connection, settings } = broker.backbone;
  if (!settings.hasAmqp || !declarations.hasServices || declarations.hasBegun) return;
  await startStep(broker, async () => {
    await joinInstallation(broker.backbone);
    await declarations.catchUp(connection);
  });
}

/**
 * Logs a warning for each service in the option `ordered` (services that handle their events in order) that is not a
 * known consumer. It does not throw, because all nodes have the same list, and the service may start later on another
 * node.
 */
function warnOfUnknownOrderedServices(broker: ServiceBroker): void {
  const { settings, record: installationRecord, services } = broker.backbone;
  const consumerNames = [...services(), ...installationRecord.subscribers].flatMap(
    ({ service, consumes }) => (consumes.length > 0 ? service : []),
  );
  for (const name of settings.hasAmqp ? settings.ordered : [])
    if (!consumerNames.includes(name))
      broker
        .getLogger("EVENTS")
        .warn(
          `The option ordered names ${name}, but no consumer of that name has started, so it orders nothing; remedy: name one of ${[...new Set(consumerNames)].join(", ") || "the consumers"}, without its version.`,
        );
}

async function connect(broker: ServiceBroker, signal: AbortSignal): Promise<void> {
  const {
    client,
    connection,
    consuming: consumerConnection,
    metrics,
    record: installationRecord,
    settings,
  } = broker.backbone;
  await waitForMongo(client, broker.getLogger("MONGO"), signal);
  await startStep(broker, () => joinInstallation(broker.backbone));
  // Aborts the transactions that a crashed process has left open, because they would block jobs and requests.
  await abortOrphanedTransactions(client, broker.getLogger("MONGO"));
  if (settings.hasAmqp) {
    for (const amqpConnection of [connection, consumerConnection]) {
      signal.throwIfAborted();
      await amqpConnection.start();
    }
  }
  signal.throwIfAborted();
  if (settings.hasAmqp) installationRecord.start();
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
  await flushFinishedMarks();
  await backbone.client.close();
}
