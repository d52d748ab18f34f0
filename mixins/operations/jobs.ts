/** The jobs of a cluster: their state, and those that were given up. */
import type { FailedJob, ListJobs } from "../jobs/action-schemas.ts";
import type { JobsOfKind } from "../jobs/state.ts";
import { NotFoundError } from "../util/errors/errors.ts";
import { gatherFrom } from "./gather.ts";
import { type AskService, iso } from "./outboxes.ts";

interface OneJob {
  service: string;
  id: string;
}

/** Methods that are given a service without jobs throw NotFoundError. */
export class ClusterJobs {
  readonly #services: string[];
  readonly #ask: AskService;

  constructor(services: readonly string[], ask: AskService) {
    this.#services = [...services];
    this.#ask = ask;
  }

  async states() {
    const { answers, unavailable } = await gatherFrom(this.#services, async (service) =>
      (await this.#askOne<JobsOfKind[]>(service, "jobsState", {})).map(
        // Nodes of earlier releases keep no failed jobs.
        ({ nextAt, lastError, failed = 0, ...counts }) => ({
          service,
          ...counts,
          failed,
          nextAt: iso(nextAt),
          lastError: lastError && { ...lastError, at: iso(lastError.at) ?? "" },
        }),
      ),
    );
    return { items: answers.flat(), unavailable };
  }

  async listFailed({ service, ...params }: ListJobs & { service?: string }) {
    const { answers, unavailable } = await gatherFrom(
      service === undefined ? this.#services : [service],
      (one) => this.#askOne<{ items: FailedJob[] }>(one, "failedJobs.list", params),
    );
    return { items: answers.flatMap(({ items }) => items), unavailable };
  }

  runNow({
    service,
    ...params
  }: Record<"service" | "kind", string>): Promise<
    Record<"service" | "kind" | "dueAt", string>
  > {
    return this.#askOne(service, "jobsRunNow", params);
  }

  retryFailed({ service, ...params }: OneJob): Promise<FailedJob> {
    return this.#askOne(service, "failedJobs.retry", params);
  }

  discardFailed({ service, ...params }: OneJob & { reason: string }): Promise<FailedJob> {
    return this.#askOne(service, "failedJobs.discard", params);
  }

  async #askOne<R>(service: string, action: string, params: object): Promise<R> {
    if (!this.#services.includes(service))
      throw new NotFoundError(`A service with jobs named ${service}`);
    return (await this.#ask(service, action, params)) as R;
  }
}
