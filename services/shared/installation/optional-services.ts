/** Lists the optional services. An installation may start without them, and add them later. */

import { getField } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import { ServiceNotInstalledError } from "./errors.ts";

export const OPTIONAL_SERVICES = ["marketplace", "billing", "ai"] as const;
type OptionalService = (typeof OPTIONAL_SERVICES)[number];

/** Returns the optional services that the setting OPTIONAL_SERVICES leaves out. */
export const listOmitted = (env: { OPTIONAL_SERVICES: readonly string[] }): string[] =>
  OPTIONAL_SERVICES.filter((service) => !env.OPTIONAL_SERVICES.includes(service));

export const isInstalled = (registry: Registry, service: OptionalService): boolean =>
  !registry.omitted.some((contract) => contract.service === service);

/**
 * Checks that the billing service is installed. Call it before publishing an event that billing must handle, because
 * publishing would succeed even if no billing service ever received the event.
 * @param feature the subject of the error message, such as "A booking with a price"
 * @throws ServiceNotInstalledError
 */
export function requireBilling(registry: Registry, feature: string): void {
  if (!isInstalled(registry, "billing"))
    throw new ServiceNotInstalledError("billing", feature);
}

export const isNotInstalled = (error: unknown): boolean =>
  getField(error, "code") === ServiceNotInstalledError.code;
