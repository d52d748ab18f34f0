/** The dependencies that the booking service's actions receive as `deps`. */

import type { ServiceBroker } from "moleculer";
import { getServerUrl } from "#shared/settings/addresses";

export interface BookingDeps {
  /** The public URL of this server, from which the links to calendar feeds are built. */
  baseUrl: string;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    booking: BookingDeps;
  }
}

export const createDeps = ({ backbone: { env } }: ServiceBroker): BookingDeps => ({
  baseUrl: getServerUrl(env),
});
