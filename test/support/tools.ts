/** Builds the dependencies that tests pass to a job runner. */
import type { ServiceBroker } from "moleculer";
import type { Logger, Tools } from "#backbone";
import { createCall } from "#backbone/support";

export const toolsFor = (broker: ServiceBroker, logger: Logger): Tools<"tickets"> => ({
  call: createCall(broker),
  registry: broker.backbone.registry,
  logger,
  deps: undefined,
});
