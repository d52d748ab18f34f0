/**
 * Enforces the setting OPTIONAL_SERVICES. A node can't call or run a service that the setting leaves out. The node also
 * fails to start if the setting leaves out a service that has run in this installation before.
 */
import type { Middleware, Service, ServiceBroker } from "moleculer";
import { SetupError } from "#backbone";
import { hasEverStarted, removeIfUnused } from "#backbone/operations";
import { asMiddleware, messageOfError } from "#backbone/support";
import { SettingsError } from "#shared/settings/env";
import { ServiceNotInstalledError } from "./errors.ts";

type Call = (action: string, ...rest: unknown[]) => Promise<unknown>;

export function omittedServicesMiddleware(
  omittedServices: readonly string[],
): Middleware {
  let retryTimer: NodeJS.Timeout | undefined;
  return asMiddleware({
    name: "OmittedServices",
    created({ backbone }: ServiceBroker) {
      backbone.startChecks.push(async () => {
        const usedServices: string[] = [];
        for (const name of omittedServices)
          if (await hasEverStarted(backbone, name)) usedServices.push(name);
        if (usedServices.length > 0)
          throw new SetupError(
            `OPTIONAL_SERVICES leaves out ${usedServices.join(", ")}, which this installation has had, so their events would pile up and their data would outlive deleted accounts`,
            "name them again; only a new installation can begin without them",
          );
      });
    },
    // Removes the queues of omitted services that have never run. An installation that has run release 1.3.0 can have
    // such queues. Nobody consumes them, so they would keep filling up.
    async started(broker: ServiceBroker) {
      const { declarations, settings } = broker.backbone;
      if (!declarations.hasServices || !settings.hasAmqp) return;
      const logger = broker.getLogger("EVENTS");
      const removeUnusedQueues = async (): Promise<void> => {
        for (const name of omittedServices)
          if (await removeIfUnused(broker.backbone, name))
            logger.info(`Removed the queues of ${name}, which has never run here.`);
      };
      const tryToRemove = () =>
        removeUnusedQueues().catch((error: unknown) =>
          logger.warn(
            `Unused queues stay until the next start (${messageOfError(error)}).`,
          ),
        );
      await tryToRemove();
      // A service's queues are not removed while a node that declares that service seems to be running. A node that has
      // just stopped still seems to run for 8 × `leaseMs`, so the removal is tried once more after 9 × `leaseMs`.
      retryTimer = setTimeout(tryToRemove, 9 * settings.relay.leaseMs).unref();
    },
    stopping: () => clearTimeout(retryTimer),
    serviceCreated({ name }: Service) {
      if (omittedServices.includes(name))
        throw new SettingsError([
          `OPTIONAL_SERVICES must name ${name}, because this node runs it`,
        ]);
    },
    call:
      (next: Call): Call =>
      (action, ...rest) => {
        const service = omittedServices.find((name) =>
          String(action).startsWith(`${name}.`),
        );
        return service
          ? Promise.reject(new ServiceNotInstalledError(service))
          : next(action, ...rest);
      },
  });
}
