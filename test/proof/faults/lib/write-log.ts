/**
 * Records every write that a scenario has sent, in memory and in a file outside the system under test. The checker
 * later compares these records with the databases.
 */
import { appendFileSync } from "node:fs";

/**
 * A write is `accepted` after HTTP 2xx or a commit, and `refused` after 4xx. It is `uncertain` after 5xx or without a
 * response.
 */
export type WriteState = "accepted" | "uncertain" | "refused";

export interface Write {
  /** The service whose outbox gets the event. */
  owner: string;
  eventType: string;
  state: WriteState;
  /** The event's id, if the write was accepted and the writer has learned the id. */
  eventId?: string;
  /** The id of the created object, such as a ticket. It identifies the event if the response has no event id. */
  aggregateId?: string;
  /** The sequence number in the event's payload. It identifies the event if the write got no response. */
  n?: number;
}

export class WriteLog {
  readonly #file: string;
  readonly #writes: Write[] = [];
  #nextNumber = 1;

  constructor(file: string) {
    this.#file = file;
  }

  /** Returns a sequence number that no other write of this scenario has. */
  nextNumber(): number {
    return this.#nextNumber++;
  }

  record(write: Write): void {
    this.#writes.push(write);
    appendFileSync(this.#file, `${JSON.stringify(write)}\n`);
  }

  /**
   * Updates the writes' states after the databases were restored from a backup. Writes that were made during the backup
   * become `uncertain`. Later writes become `refused`, because they must be gone. `begun` and `ended` are the numbers
   * of recorded writes at the start and at the end of the backup.
   */
  recordRestore({ begun, ended }: { begun: number; ended: number }): void {
    const stateAfterRestore = (index: number): WriteState =>
      index < ended ? "uncertain" : "refused";
    for (const [index, write] of this.#writes.entries())
      if (index >= begun && write.state !== "refused")
        write.state = stateAfterRestore(index);
    appendFileSync(this.#file, `${JSON.stringify({ restored: { begun, ended } })}\n`);
  }

  get writes(): readonly Write[] {
    return this.#writes;
  }

  count(state: WriteState): number {
    return this.#writes.filter((write) => write.state === state).length;
  }
}
