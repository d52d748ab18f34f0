/** Keeps a node from calling or running a service that the installation does not have. */
import type { Middleware, Service } from "moleculer";
import { middlewareOf } from "#backbone/support";
import { SettingsError } from "#shared/settings/env";
import { ServiceNotInstalledError } from "./errors.ts";

type Call = (action: string, ...rest: unknown[]) => Promise<unknown>;

export const omittedServicesMiddleware = (omitted: readonly string[]): Middleware =>
  middlewareOf({
    name: "OmittedServices",
    serviceCreated({ name }: Service) {
      if (omitted.includes(name))
        throw new SettingsError([
          `OPTIONAL_SERVICES must name ${name}, because this node runs it`,
        ]);
    },
    call:
      (next: Call): Call =>
      (action, ...rest) => {
        const service = omitted.find((name) => String(action).startsWith(`${name}.`));
        return service
          ? Promise.reject(new ServiceNotInstalledError(service))
          : next(action, ...rest);
      },
  });
