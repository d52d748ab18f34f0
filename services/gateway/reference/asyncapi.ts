/** The AsyncAPI document of the product's events: complete, or for one service. */
import { asyncApiOf, type JsonObject } from "#backbone/contracts";
import type { Contract } from "#shared/contract";

/** @param vhost default: that of `npm start` and of the files in deploy/ */
export const asyncApi = (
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
