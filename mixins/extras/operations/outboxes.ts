/**
 * Reads the outboxes of all services in the cluster, retries or discards their failed rows, and republishes their
 * events.
 */

import { NotFoundError } from "../../base/util/errors/errors.ts";
import type {
  DiscardFailedRequest,
  FailedRow,
  ListFailedRequest,
  OutboxState,
  Republished,
  RepublishRequest,
  RetryFailedRequest,
} from "../../outbox/action-schemas.ts";
import { type Gathered, gatherFrom } from "./gather.ts";

/** Calls an action of a service. */
export type AskService = (
  service: string,
  action: string,
  params: object,
) => Promise<unknown>;

export const toIsoTime = (date: Date | string | null): string | null =>
  date === null ? null : new Date(date).toISOString();

/**
 * Calls the outbox actions of the cluster's services. A method throws NotFoundError if it is given a service that has
 * no outbox.
 */
export class ClusterOutboxes {
  readonly #services: readonly string[];
  readonly #ask: AskService;

  constructor(services: readonly string[], ask: AskService) {
    this.#services = services;
    this.#ask = ask;
  }

  /**
   * Returns the state of each outbox and of the relay. The type parameter `S` is the result of the action
   * `relay.status`.
   */
  async states<S>() {
    const { outboxes, unavailable } = await this.#findOutboxes();
    const items = outboxes.map(([{ database: _, ...state }, ...otherStates]) => ({
      ...state,
      service: [state, ...otherStates].map(({ service }) => service).join(", "),
      oldestPendingAt: toIsoTime(state.oldestPendingAt),
      lastPublishedAt: toIsoTime(state.lastPublishedAt),
    }));
    const relay = await gatherFrom(["relay"], (serviceName) =>
      this.#ask(serviceName, "status", {}),
    );
    return {
      relay: (relay.answers[0] ?? null) as S | null,
      items,
      unavailable: [...unavailable, ...relay.unavailable],
    };
  }

  async republish(
    params: Omit<RepublishRequest, "to"> & { to?: string; service?: string },
    now: Date,
  ) {
    const { service, to = now.toISOString(), ...rest } = params;
    const { answers: responses, unavailable } = await this.#gather<Republished>(
      service,
      "republishOutbox",
      { ...rest, to },
    );
    const sum = (field: keyof Omit<Republished, "service">): number =>
      responses.reduce((total, result) => total + result[field], 0);
    if (sum("republished") > 0) await this.#requestSweep();
    return {
      items: responses,
      to,
      remaining: rest.dryRun ? 0 : sum("found") - sum("republished"),
      unavailable,
    };
  }

  async listFailed({ service, ...rest }: ListFailedRequest & { service?: string }) {
    const { answers: responses, unavailable } = await this.#gather<{
      items: FailedRow[];
    }>(service, "failedRows.list", rest);
    return { items: responses.flatMap(({ items }) => items), unavailable };
  }

  async retryFailed({
    service,
    ...rest
  }: RetryFailedRequest & { service: string }): Promise<FailedRow> {
    const row = await this.#callService<FailedRow>(service, "failedRows.retry", rest);
    await this.#requestSweep();
    return row;
  }

  discardFailed({
    service,
    ...rest
  }: DiscardFailedRequest & { service: string }): Promise<FailedRow> {
    return this.#callService(service, "failedRows.discard", rest);
  }

  async #callService<R>(service: string, action: string, params: object): Promise<R> {
    if (!this.#services.includes(service))
      throw new NotFoundError(`A service with an outbox named ${service}`);
    return (await this.#ask(service, action, params)) as R;
  }

  /**
   * Fetches each service's outbox state, and groups the states by database. Services with the same database share one
   * outbox, whose rows must be counted only once.
   */
  async #findOutboxes() {
    const { answers: responses, unavailable } = await gatherFrom(
      [...this.#services],
      (service) => this.#callService<OutboxState>(service, "outboxState", {}),
    );
    const groups = Map.groupBy(responses, ({ database }) => database);
    return {
      outboxes: [...groups.values()] as [OutboxState, ...OutboxState[]][],
      unavailable,
    };
  }

  async #gather<R>(
    onlyService: string | undefined,
    action: string,
    params: object,
  ): Promise<Gathered<R>> {
    const ask = (service: string) => this.#callService<R>(service, action, params);
    if (onlyService !== undefined) return gatherFrom([onlyService], ask);
    const outboxList = await this.#findOutboxes();
    const { answers: responses, unavailable } = await gatherFrom(
      outboxList.outboxes.map(([first]) => first.service),
      ask,
    );
    return {
      answers: responses,
      unavailable: [...outboxList.unavailable, ...unavailable],
    };
  }

  /**
   * Asks the relay to look for unpublished rows now. A failure is ignored, because the relay's next regular sweep sends
   * the rows anyway.
   */
  async #requestSweep(): Promise<void> {
    await this.#ask("relay", "sweep", {}).catch(() => {});
  }
}
