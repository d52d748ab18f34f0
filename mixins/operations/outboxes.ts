/** The outboxes of a cluster: their state, their failed rows, and publishing again. */

import type {
  DiscardFailed,
  FailedRow,
  ListFailed,
  OneFailed,
  OutboxState,
  Republish,
  Republished,
} from "../outbox/action-schemas.ts";
import { NotFoundError } from "../util/errors/errors.ts";
import { groupBy } from "../util/values/tables.ts";
import { type Gathered, gatherFrom } from "./gather.ts";

/** Calls an action of a service. */
export type AskService = (
  service: string,
  action: string,
  params: object,
) => Promise<unknown>;

export const iso = (date: Date | string | null): string | null =>
  date === null ? null : new Date(date).toISOString();

/** Methods that are given a service without an outbox throw NotFoundError. */
export class ClusterOutboxes {
  readonly #services: readonly string[];
  readonly #ask: AskService;

  constructor(services: readonly string[], ask: AskService) {
    this.#services = services;
    this.#ask = ask;
  }

  /** `S`: the answer of `relay.status`. */
  async states<S>() {
    const { outboxes, unavailable } = await this.#findOutboxes();
    const items = outboxes.map(([{ database: _, ...state }, ...sharing]) => ({
      ...state,
      service: [state, ...sharing].map(({ service }) => service).join(", "),
      oldestPendingAt: iso(state.oldestPendingAt),
      lastPublishedAt: iso(state.lastPublishedAt),
    }));
    const relay = await gatherFrom(["relay"], (one) => this.#ask(one, "status", {}));
    return {
      relay: (relay.answers[0] ?? null) as S | null,
      items,
      unavailable: [...unavailable, ...relay.unavailable],
    };
  }

  async republish(
    params: Omit<Republish, "to"> & { to?: string; service?: string },
    now: Date,
  ) {
    const { service, to = now.toISOString(), ...rest } = params;
    const { answers, unavailable } = await this.#gather<Republished>(
      service,
      "republishOutbox",
      { ...rest, to },
    );
    const sum = (of: keyof Omit<Republished, "service">): number =>
      answers.reduce((all, one) => all + one[of], 0);
    if (sum("republished") > 0) await this.#sweep();
    return {
      items: answers,
      to,
      remaining: rest.dryRun ? 0 : sum("found") - sum("republished"),
      unavailable,
    };
  }

  async listFailed({ service, ...rest }: ListFailed & { service?: string }) {
    const { answers, unavailable } = await this.#gather<{ items: FailedRow[] }>(
      service,
      "failedRows.list",
      rest,
    );
    return { items: answers.flatMap(({ items }) => items), unavailable };
  }

  async retryFailed({
    service,
    ...rest
  }: OneFailed & { service: string }): Promise<FailedRow> {
    const row = await this.#askOne<FailedRow>(service, "failedRows.retry", rest);
    await this.#sweep();
    return row;
  }

  discardFailed({
    service,
    ...rest
  }: DiscardFailed & { service: string }): Promise<FailedRow> {
    return this.#askOne(service, "failedRows.discard", rest);
  }

  async #askOne<R>(service: string, action: string, params: object): Promise<R> {
    if (!this.#services.includes(service))
      throw new NotFoundError(`A service with an outbox named ${service}`);
    return (await this.#ask(service, action, params)) as R;
  }

  /** Services in one database share an outbox, whose rows must not be counted once for each. */
  async #findOutboxes() {
    const { answers, unavailable } = await gatherFrom([...this.#services], (service) =>
      this.#askOne<OutboxState>(service, "outboxState", {}),
    );
    const groups = groupBy(answers, ({ database, service }) => database ?? service);
    return {
      outboxes: [...groups.values()] as [OutboxState, ...OutboxState[]][],
      unavailable,
    };
  }

  async #gather<R>(
    only: string | undefined,
    action: string,
    params: object,
  ): Promise<Gathered<R>> {
    const ask = (service: string) => this.#askOne<R>(service, action, params);
    if (only !== undefined) return gatherFrom([only], ask);
    const found = await this.#findOutboxes();
    const { answers, unavailable } = await gatherFrom(
      found.outboxes.map(([first]) => first.service),
      ask,
    );
    return { answers, unavailable: [...found.unavailable, ...unavailable] };
  }

  /** Optional: the relay's next sweep sends the rows in any case. */
  async #sweep(): Promise<void> {
    await this.#ask("relay", "sweep", {}).catch(() => {});
  }
}
