/** Gives a plain Moleculer service the operators' actions, and warns about its parts that have no effect in Residents. */
import {
  type Middleware,
  type Service,
  type ServiceBroker,
  type ServiceSchema,
  Utils,
} from "moleculer";
import { getField } from "#backbone/basics";
import { hasOutbox } from "#backbone/contracts";
import { asMiddleware } from "#backbone/support";
import { operatorActions } from "#shared/domain/operator-actions";

const RECIPE = "See docs/contributors/recipes.md";

/** A listener for all events is not meant for those of the outbox in particular. */
const CATCH_ALL = /^[*.]+$/;

export function plainServicesMiddleware(): Middleware {
  const emittedTypes = new Set<string>();
  function warnOfEmit(this: ServiceBroker, next: ServiceBroker["emit"]) {
    return (eventType: string, ...args: []): Promise<void> => {
      if (this.backbone?.registry.event(eventType) && !emittedTypes.has(eventType)) {
        emittedTypes.add(eventType);
        this.logger.warn(
          `No consumer gets ${eventType} from emit or broadcast, because it goes through the outbox; remedy: call tx.publish in a transaction.`,
        );
      }
      return next(eventType, ...args);
    };
  }
  return asMiddleware({
    name: "PlainServices",
    emit: warnOfEmit,
    broadcast: warnOfEmit,
    // The service `ops` calls these actions on every service whose contract publishes or consumes events.
    serviceCreating({ broker }: Service, schema: ServiceSchema) {
      const contract = broker.backbone?.registry.contract(schema.name);
      if (contract && hasOutbox(contract))
        schema.actions = { ...operatorActions, ...schema.actions };
    },
    serviceCreated({ name, schema, broker, logger }: Service) {
      if (name === "$node") return;
      const { registry } = broker.backbone;
      const routedActions = Object.entries(schema.actions ?? {})
        .filter(([, action]) => getField(action, "rest"))
        .map(([action]) => `${name}.${action}`);
      if (routedActions.length > 0)
        logger.warn(
          `The gateway ignores \`rest\` in ${routedActions.join(", ")}, because it would not know who may call; remedy: declare the action with its \`access\` and \`rest\` in a domain, which npm run new:domain creates. ${RECIPE}.`,
        );
      const outboxEvents = Object.entries(schema.events ?? {})
        .map(
          ([key, listener]) =>
            (typeof listener === "object" && getField(listener, "name")) || key,
        )
        .map(String)
        .filter(
          (pattern) =>
            !CATCH_ALL.test(pattern) &&
            registry.events().some(({ type }) => Utils.match(type, pattern)),
        );
      if (outboxEvents.length > 0)
        logger.warn(
          `${name} will not receive ${outboxEvents.join(", ")} under \`events\`, which is only for Moleculer's emit and broadcast; remedy: add consumerMixin(), and move the handler to \`consumes\`. ${RECIPE}.`,
        );
    },
  });
}
