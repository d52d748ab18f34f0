/**
 * Defines the service `operations`, for the tasks that concern all services. It stores the bulk operations in its own
 * database.
 */
import type { ActionSchema, Service, ServiceBroker, ServiceSchema } from "moleculer";
import Type from "typebox";
import {
  buildOperatorMeta,
  checkedAction,
  normalizeServiceName,
  requireOperator,
} from "../../base/contracts/schema/checked-action.ts";
import { closed } from "../../base/contracts/schema/fields.ts";
import { checkHealth } from "../../health/health.ts";
import { jobsMixin } from "../../jobs.mixin.ts";
import { getBackbone } from "../../service/backbone-of-service.ts";
import { startStep } from "../../service/start-step.ts";
import { createCall, createDeadLetterClient } from "./ask.ts";
import type { BulkCommand } from "./bulk/command.ts";
import * as commands from "./bulk/commands.ts";
import { ensureBulkIndexes } from "./bulk/repository.ts";
import { createBulkJob } from "./bulk/step.ts";
import { findStaleBindings } from "./stale-bindings.ts";

const toAction = ({ params, run }: BulkCommand<never, unknown>): ActionSchema =>
  checkedAction(Type.Object(params, closed), ({ self, service, params, ctx }) => {
    const { store, clock } = getBackbone(self);
    const actorId = requireOperator(ctx, "Bulk operations require an actor.");
    return run({
      params: params as never,
      deadLetterClient: createDeadLetterClient(
        self.broker,
        createCall(self.broker, buildOperatorMeta(actorId)),
      ),
      store: store(service, { actorId }),
      actorId,
      now: clock(),
      ifMatch: ctx.meta.ifMatch,
    });
  });

const bulkJob = createBulkJob<never>(({ deps }, { _id, startedBy }) => {
  const broker: ServiceBroker = deps;
  const call = createCall(broker, {
    ...buildOperatorMeta(startedBy),
    correlationId: _id,
  });
  return {
    deadLetterClient: createDeadLetterClient(broker, call),
    clock: broker.backbone.clock,
  };
});

/**
 * A mixin that passes the broker to the jobs as their `deps`. List it after `jobsMixin`, because Moleculer runs the
 * mixins' `created` hooks from right to left.
 */
const brokerAsDeps: Partial<ServiceSchema> = {
  created(this: Service) {
    Object.assign(this, { deps: this.broker });
  },
};

const createBindingsAction = (remove: boolean): ActionSchema =>
  checkedAction(Type.Object({}, closed), async ({ self, ctx }) => {
    const actorId = requireOperator(ctx, "Steps on bindings require an actor.");
    const items = await findStaleBindings(getBackbone(self), remove);
    for (const { queue, pattern } of remove ? items : [])
      self.logger.info(`${actorId} has removed the binding ${pattern} of ${queue}.`);
    return { items };
  });

/**
 * Returns the schema of the service `operations`, which runs bulk operations on dead letters, reports health, and
 * removes stale bindings. The web console needs this service.
 * @example broker.createService(operationsService())
 */
export const operationsService = (): ServiceSchema => ({
  name: "operations",
  mixins: [jobsMixin({ kinds: [bulkJob] }), brokerAsDeps],
  actions: {
    ...Object.fromEntries(
      Object.entries(commands).map(([name, command]) => [name, toAction(command)]),
    ),
    health: checkedAction(Type.Object({}), ({ self }) => checkHealth(self.broker)),
    listStaleBindings: createBindingsAction(false),
    removeStaleBindings: createBindingsAction(true),
  },
  started(this: Service) {
    return startStep(this.broker, () =>
      ensureBulkIndexes(getBackbone(this).database(normalizeServiceName(this))),
    );
  },
});
