import type { ServiceBroker } from "moleculer";

export interface ResidencyDeps {
  /** Beginning of links on printed sheets: the app, or this server's own pages. */
  home: string;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    residency: ResidencyDeps;
  }
}

export function createDeps({ backbone: { env } }: ServiceBroker): ResidencyDeps {
  const home = env.APP_URL || env.PUBLIC_URL || `http://127.0.0.1:${env.PORT}`;
  return { home: home.replace(/\/+$/, "") };
}
