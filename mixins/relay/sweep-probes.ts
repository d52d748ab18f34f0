/**
 * Lets the sweep (the search for unpublished rows) wait for RabbitMQ's response to one row, the probe, before it
 * retries similar rows. The promise resolves before that response is stored in MongoDB. Otherwise one database whose
 * writes fail would delay the sweep of all databases.
 */
import type { Outcome } from "../base/amqp/publisher.ts";

export class SweepProbes {
  readonly #resolvers = new Map<string, (outcome: Outcome) => void>();

  add(rowId: string): Promise<Outcome> {
    return new Promise((resolve) => this.#resolvers.set(rowId, resolve));
  }

  resolve(rowId: string, outcome: Outcome): void {
    this.#resolvers.get(rowId)?.(outcome);
    this.#resolvers.delete(rowId);
  }
}
