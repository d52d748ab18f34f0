/** Reads and controls the background jobs of all services in the cluster, including the permanently failed jobs. */

import { NotFoundError } from "../../base/util/errors/errors.ts";
import type {
  FailedJob,
  ListJobs,
  ListWaitingJobs,
  WaitingJob,
} from "../../jobs/action-schemas.ts";
import type { JobsOfKind } from "../../jobs/state.ts";
import { gatherFrom } from "./gather.ts";
import { type AskService, toIsoTime } from "./outboxes.ts";

interface JobRef {
  service: string;
  id: string;
}

type WaitingJobRef = Record<"service" | "kind" | "key", string> & { reason?: string };

/**
 * Calls the job actions of the cluster's services. A method throws NotFoundError if it is given a service that has no
 * such actions.
 */
export class ClusterJobs {
  readonly #services: string[];
  readonly #ask: AskService;

  constructor(services: readonly string[], ask: AskService) {
    this.#services = [...services];
    this.#ask = ask;
  }

  async states() {
    const { answers: responses, unavailable } = await gatherFrom(
      this.#services,
      async (service) =>
        (await this.#callService<JobsOfKind[]>(service, "jobsState", {})).map(
          ({ nextAt, lastError, ...counts }) => ({
            service,
            ...counts,
            nextAt: toIsoTime(nextAt),
            lastError: lastError && { ...lastError, at: toIsoTime(lastError.at) ?? "" },
          }),
        ),
    );
    return { items: responses.flat(), unavailable };
  }

  listFailed(params: ListJobs & { service?: string }) {
    return this.#list<FailedJob>("failedJobs.list", params);
  }

  listWaiting(params: ListWaitingJobs & { service?: string }) {
    return this.#list<WaitingJob>("waitingJobs.list", params);
  }

  runNow({
    service,
    ...params
  }: Record<"service" | "kind", string>): Promise<
    Record<"service" | "kind" | "dueAt", string>
  > {
    return this.#callService(service, "jobsRunNow", params);
  }

  runWaiting({ service, ...params }: WaitingJobRef): Promise<FailedJob> {
    return this.#callService(service, "waitingJobs.run", params);
  }

  cancelWaiting({ service, ...params }: WaitingJobRef): Promise<FailedJob> {
    return this.#callService(service, "waitingJobs.cancel", params);
  }

  retryFailed({ service, ...params }: JobRef): Promise<FailedJob> {
    return this.#callService(service, "failedJobs.retry", params);
  }

  discardFailed({ service, ...params }: JobRef & { reason: string }): Promise<FailedJob> {
    return this.#callService(service, "failedJobs.discard", params);
  }

  async #list<T>(action: string, { service, ...params }: { service?: string }) {
    const { answers: responses, unavailable } = await gatherFrom(
      service === undefined ? this.#services : [service],
      (serviceName) => this.#callService<{ items: T[] }>(serviceName, action, params),
    );
    return { items: responses.flatMap(({ items }) => items), unavailable };
  }

  async #callService<R>(service: string, action: string, params: object): Promise<R> {
    if (!this.#services.includes(service))
      throw new NotFoundError(`A service with jobs named ${service}`);
    return (await this.#ask(service, action, params)) as R;
  }
}
