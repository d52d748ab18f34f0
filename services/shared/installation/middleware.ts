/** Keeps a node from calling or running a service that the installation lacks, and from leaving out one that it has. */
import type { Middleware, Service, ServiceBroker } from "moleculer";
import { SetupError } from "#backbone";
import { readReleases } from "#backbone/operations";
import { middlewareOf } from "#backbone/support";
import { SettingsError } from "#shared/settings/env";
import { ServiceNotInstalledError } from "./errors.ts";

type Call = (action: string, ...rest: unknown[]) => Promise<unknown>;

export const omittedServicesMiddleware = (omitted: readonly string[]): Middleware =>
  middlewareOf({
    name: "OmittedServices",
    created({ backbone }: ServiceBroker) {
      backbone.startChecks.push(async () => {
        const releases = await readReleases(backbone.database("relay"));
        const had = omitted.filter((name) =>
          releases.some((one) => one.service === name),
        );
        if (had.length > 0)
          throw new SetupError(
            `OPTIONAL_SERVICES leaves out ${had.join(", ")}, which this installation has had, so their events would pile up and their data would outlive deleted accounts`,
            "name them again; only a new installation can begin without them",
          );
      });
    },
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
