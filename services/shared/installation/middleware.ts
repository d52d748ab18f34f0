/** Keeps a node from calling or running a service that the installation lacks, and from leaving out one that it has. */
import type { Middleware, Service, ServiceBroker } from "moleculer";
import { SetupError } from "#backbone";
import { hasEverStarted, removeIfUnused } from "#backbone/operations";
import { asMiddleware, messageOfError } from "#backbone/support";
import { SettingsError } from "#shared/settings/env";
import { ServiceNotInstalledError } from "./errors.ts";

type Call = (action: string, ...rest: unknown[]) => Promise<unknown>;

export function omittedServicesMiddleware(omitted: readonly string[]): Middleware {
  let again: NodeJS.Timeout | undefined;
  return asMiddleware({
    name: "OmittedServices",
    created({ backbone }: ServiceBroker) {
      backbone.startChecks.push(async () => {
        const had: string[] = [];
        for (const name of omitted)
          if (await hasEverStarted(backbone, name)) had.push(name);
        if (had.length > 0)
          throw new SetupError(
            `OPTIONAL_SERVICES leaves out ${had.join(", ")}, which this installation has had, so their events would pile up and their data would outlive deleted accounts`,
            "name them again; only a new installation can begin without them",
          );
      });
    },
    // The shell of 1.3.0 has recorded all contracts, and their queues have been filling since.
    async started(broker: ServiceBroker) {
      const { declarations, settings } = broker.backbone;
      if (!declarations.hasServices || !settings.hasAmqp) return;
      const logger = broker.getLogger("EVENTS");
      const remove = async (): Promise<void> => {
        for (const name of omitted)
          if (await removeIfUnused(broker.backbone, name))
            logger.info(`Removed the queues of ${name}, which has never run here.`);
      };
      const tryToRemove = () =>
        remove().catch((error: unknown) =>
          logger.warn(
            `Unused queues stay until the next start (${messageOfError(error)}).`,
          ),
        );
      await tryToRemove();
      // A node that has just stopped counts as running for eight leases.
      again = setTimeout(tryToRemove, 9 * settings.relay.leaseMs).unref();
    },
    stopping: () => clearTimeout(again),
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
}
