import type { ServiceBroker } from "moleculer";
import type { Logger } from "#backbone";
import { createCall } from "#backbone/support";
import { StreamHub } from "./hub.ts";

/**
 * Creates the hub that pushes live updates to this gateway's clients, and connects it to the `stream` and `iam`
 * services.
 */
export function createHub(broker: ServiceBroker, logger: Logger): StreamHub {
  const call = createCall(broker);
  return new StreamHub({
    readSince: (params) => call("stream.since", params),
    readMissed: (params, actor) =>
      broker.call("stream.missed", params, { meta: { actor } }),
    authenticate: (token) => call("iam.authenticate", { token, isFresh: true }),
    logger,
  });
}
