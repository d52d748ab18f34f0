/** An installation may begin without some services, and add them later. */

import { getField } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import { ServiceNotInstalledError } from "./errors.ts";

export const OPTIONAL_SERVICES = ["marketplace", "billing", "ai"] as const;
type OptionalService = (typeof OPTIONAL_SERVICES)[number];

/** The services that an installation with these settings does not have. */
export const listOmitted = (env: { OPTIONAL_SERVICES: readonly string[] }): string[] =>
  OPTIONAL_SERVICES.filter((service) => !env.OPTIONAL_SERVICES.includes(service));

export const isInstalled = (registry: Registry, service: OptionalService): boolean =>
  !registry.omitted.some((one) => one.service === service);

/** For work that reaches billing by an event, which nobody would refuse. @throws ServiceNotInstalledError */
export function requireBilling(registry: Registry, what: string): void {
  if (!isInstalled(registry, "billing"))
    throw new ServiceNotInstalledError("billing", what);
}

export const isNotInstalled = (error: unknown): boolean =>
  getField(error, "code") === ServiceNotInstalledError.code;
