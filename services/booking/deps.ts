/** Dependencies of the service's parts. */
import type { ServiceBroker } from "moleculer";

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
  home: (env.PUBLIC_URL || `http://127.0.0.1:${env.PORT}`).replace(/\/+$/, ""),
});
