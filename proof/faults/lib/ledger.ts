/** Records every write that a scenario requested, in a file of the runner outside the system under test. */
import { appendFileSync } from "node:fs";

/** `accepted`: HTTP 2xx, or a committed transaction. `uncertain`: no response, or 5xx. `refused`: 4xx. */
export type WriteState = "accepted" | "uncertain" | "refused";

export interface Write {
  /** Service that owns the outbox. */
  owner: string;
  eventType: string;
  state: WriteState;
  /** Set for an accepted write. */
  eventId?: string;
  /** The aggregate's id, for responses that don't include the eventId. */
  aggregateId?: string;
  /** The `n` of a probe's payload, used to find the row of an uncertain write. */
  n?: number;
}

export class Ledger {
  readonly #file: string;
  readonly #writes: Write[] = [];
  #next = 1;

  constructor(file: string) {
    this.#file = file;
  }

  /** A number that no other write of this world has. */
  nextNumber(): number {
    return this.#next++;
  }

  record(write: Write): void {
    this.#writes.push(write);
    appendFileSync(this.#file, `${JSON.stringify(write)}\n`);
  }

  /**
   * Records a restore. `begun` and `ended` are the write counts at the start and end of the backup: writes between them
   * become uncertain, and later ones must be gone.
   */
  restored({ begun, ended }: { begun: number; ended: number }): void {
    const taken = (place: number): WriteState =>
      place < ended ? "uncertain" : "refused";
    for (const [place, write] of this.#writes.entries())
      if (place >= begun && write.state !== "refused") write.state = taken(place);
    appendFileSync(this.#file, `${JSON.stringify({ restored: { begun, ended } })}\n`);
  }

  get writes(): readonly Write[] {
    return this.#writes;
  }

  count(state: WriteState): number {
    return this.#writes.filter((write) => write.state === state).length;
  }
}
