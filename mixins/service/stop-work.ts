/**
 * Ends a service's jobs and event handlers before its `stopped` hook runs. Moleculer runs the hook of a service before
 * those of its mixins, so the running work would otherwise meet the connections that the service has closed.
 */
import type { Service, ServiceBroker } from "moleculer";
import { messageOfError } from "../base/util/errors/failure.ts";

interface Stoppable {
  stop(): Promise<void>;
}

const workersByService = new WeakMap<Service, Set<Stoppable>>();
/** The services whose work has ended during the stop of their broker. */
const drainedServices = new WeakSet<Service>();

export function stopBeforeService(service: Service, worker: Stoppable): void {
  workersByService.set(service, (workersByService.get(service) ?? new Set()).add(worker));
}

/** Never rejects, because Moleculer would then skip the rest of the stop. */
export async function stopServiceWork(service: Service): Promise<void> {
  if (drainedServices.delete(service)) return;
  await Promise.all(
    [...(workersByService.get(service) ?? [])].map((worker) =>
      worker.stop().catch((error: unknown) => {
        service.logger.error(`Its work has not ended cleanly: ${messageOfError(error)}`);
      }),
    ),
  );
}

/** Ends the work of all services before any of them stops, because a job or a handler may call another service. */
export async function stopBrokerWork({ services }: ServiceBroker): Promise<void> {
  await Promise.all(services.map(stopServiceWork));
  for (const service of services) drainedServices.add(service);
}
