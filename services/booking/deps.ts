/** Dependencies of the service's parts. */

import type { ServiceBroker } from "moleculer";
import { homeUrl } from "#shared/settings/addresses";

export interface BookingDeps {
  /** Address of this server, for links in calendars. */
  home: string;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    booking: BookingDeps;
  }
}

export const createDeps = ({ backbone: { env } }: ServiceBroker): BookingDeps => ({
  home: homeUrl(env),
});
