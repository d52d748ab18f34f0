import { unavailable } from "../util/errors/errors.ts";

/**
 * Thrown when RabbitMQ can't be reached or does not respond. Its message is passed on to the caller, because operators
 * need the reason.
 */
export const BrokerUnavailableError = unavailable(
  "BROKER_AWAY",
  (message: string) => message,
  {
    tellReason: true,
  },
);
