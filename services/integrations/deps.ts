import type { ServiceBroker } from "moleculer";
import type { Clock } from "#backbone/basics";

export interface IntegrationsDeps {
  clock: Clock;
  /** Whether webhooks may be sent to addresses in private networks, and over plain HTTP. */
  isPrivateAllowed: boolean;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    integrations: IntegrationsDeps;
  }
}

export const createDeps = ({
  backbone: { clock, env },
}: ServiceBroker): IntegrationsDeps => ({
  clock,
  isPrivateAllowed: env.WEBHOOKS_TO_PRIVATE_NETWORKS,
});
