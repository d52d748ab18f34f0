import { unavailable } from "../util/errors/errors.ts";

/** The message is shown as it is, because operators need the reason. */
export const BrokerUnavailableError = unavailable(
  "BROKER_AWAY",
  (message: string) => message,
  {
    tellReason: true,
  },
);
