/**
 * The rows whose outcome the sweep waits for. It is told before their receipts are written: otherwise one database that refuses
 * writes would delay the sweep of all.
 */
import type { Outcome } from "../amqp/publisher.ts";

export class SweepProbes {
  readonly #waiting = new Map<string, (outcome: Outcome) => void>();

  add(rowId: string): Promise<Outcome> {
    return new Promise((resolve) => this.#waiting.set(rowId, resolve));
  }

  resolve(rowId: string, outcome: Outcome): void {
    this.#waiting.get(rowId)?.(outcome);
    this.#waiting.delete(rowId);
  }
}
