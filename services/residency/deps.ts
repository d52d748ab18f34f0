import type { ServiceBroker } from "moleculer";
import { appUrl } from "#shared/settings/addresses";

export interface ResidencyDeps {
  /** Beginning of links on printed sheets. */
  home: string;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    residency: ResidencyDeps;
  }
}

export function createDeps({ backbone: { env } }: ServiceBroker): ResidencyDeps {
  return { home: appUrl(env) };
}
