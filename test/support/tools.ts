/** The tools that tests pass to a job runner. */
import type { ServiceBroker } from "moleculer";
import { callOf } from "../../mixins/kit/call.ts";
import type { Logger, Tools } from "../../mixins/kit/tools.ts";

export const toolsFor = (broker: ServiceBroker, logger: Logger): Tools<"tickets"> => ({
  call: callOf(broker),
  registry: broker.backbone.registry,
  logger,
  deps: undefined,
});
