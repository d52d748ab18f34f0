/** Reads and controls the background jobs of all services in the cluster, including the permanently failed jobs. */

import { NotFoundError } from "../../base/util/errors/errors.ts";
import type { FailedJob, ListJobs } from "../../jobs/action-schemas.ts";
import type { JobsOfKind } from "../../jobs/state.ts";
import { gatherFrom } from "./gather.ts";
import { type AskService, toIsoTime } from "./outboxes.ts";

interface JobRef {
  service: string;
  id: string;
}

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

  async listFailed({ service, ...params }: ListJobs & { service?: string }) {
    const { answers: responses, unavailable } = await gatherFrom(
      service === undefined ? this.#services : [service],
      (serviceName) =>
        this.#callService<{ items: FailedJob[] }>(serviceName, "failedJobs.list", params),
    );
    return { items: responses.flatMap(({ items }) => items), unavailable };
  }

  runNow({
    service,
    ...params
  }: Record<"service" | "kind", string>): Promise<
    Record<"service" | "kind" | "dueAt", string>
  > {
    return this.#callService(service, "jobsRunNow", params);
  }

  retryFailed({ service, ...params }: JobRef): Promise<FailedJob> {
    return this.#callService(service, "failedJobs.retry", params);
  }

  discardFailed({ service, ...params }: JobRef & { reason: string }): Promise<FailedJob> {
    return this.#callService(service, "failedJobs.discard", params);
  }

  async #callService<R>(service: string, action: string, params: object): Promise<R> {
    if (!this.#services.includes(service))
      throw new NotFoundError(`A service with jobs named ${service}`);
    return (await this.#ask(service, action, params)) as R;
  }
}
