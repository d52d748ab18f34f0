import type { ServiceBroker } from "moleculer";
import { getAppUrl } from "#shared/settings/addresses";

export interface ResidencyDeps {
  /** The app's base URL, with which the links on printed code sheets begin. */
  home: string;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    residency: ResidencyDeps;
  }
}

export function createDeps({ backbone: { env } }: ServiceBroker): ResidencyDeps {
  return { home: getAppUrl(env) };
}
