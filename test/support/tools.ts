/** Builds the dependencies that tests pass to a job runner. */
import { Service, type ServiceBroker } from "moleculer";
import type { Logger } from "#backbone";
import { createCall } from "#backbone/support";
import type { ServiceTools } from "../../mixins/base/contracts/tools.ts";

export const toolsFor = (
  broker: ServiceBroker,
  logger: Logger,
): ServiceTools<"tickets"> => ({
  self: new Service(broker),
  call: createCall(broker),
  registry: broker.backbone.registry,
  logger,
  deps: undefined,
});
