/** Builds the AsyncAPI document that describes the product's events. */
import { asyncApiOf, type JsonObject } from "#backbone/contracts";
import type { Contract } from "#shared/contract";

/**
 * Returns the AsyncAPI document for one service, or for all services if none is given.
 * @param vhost the RabbitMQ virtual host. The default is the one that `npm start` and the files in deploy/ use.
 */
export const buildAsyncApiDocument = (
  contracts: readonly Contract[],
  service?: string,
  vhost = "events",
): JsonObject =>
  asyncApiOf(contracts, {
    service,
    vhost,
    title: service === undefined ? "Events of Residents" : undefined,
    description: contracts.find((contract) => contract.service === service)?.summary,
  });
