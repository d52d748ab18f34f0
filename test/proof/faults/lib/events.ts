/**
 * Generates the test's load. `EventWriter` writes events directly to an outbox, and `Load` repeats a write at a fixed
 * rate.
 */
import type { MongoClient } from "mongodb";
import type { Registry } from "#backbone/contracts";
import { inTransaction } from "#backbone/operations";
import type { LooseTx } from "#harness/probe-domain";
import { type FaultPayload, PROBE_EVENT } from "../probe/contracts.ts";
import type { WriteLog } from "./write-log.ts";

export type Payload = Omit<FaultPayload, "n">;

export class EventWriter {
  readonly #client: MongoClient;
  readonly #prefix: string;
  readonly #registry: Registry;
  readonly #writeLog: WriteLog;

  constructor(
    client: MongoClient,
    prefix: string,
    registry: Registry,
    writeLog: WriteLog,
  ) {
    this.#client = client;
    this.#prefix = prefix;
    this.#registry = registry;
    this.#writeLog = writeLog;
  }

  /**
   * Commits one event in a transaction, in the same way as the product's services.
   * @returns the event's id, or undefined if the transaction failed
   */
  async write(payload: Payload = {}): Promise<string | undefined> {
    const [id] = await this.writeMany(1, payload);
    return id;
  }

  /** Writes `count` events in one transaction. */
  async writeMany(
    count: number,
    payload: Payload = {},
    eventType: string = PROBE_EVENT,
  ): Promise<string[]> {
    const numbers = Array.from({ length: count }, () => this.#writeLog.nextNumber());
    const write = { owner: eventType.split(".")[0] as string, eventType };
    try {
      const ids = await this.#commit(write, numbers, payload);
      ids.forEach((eventId, index) => {
        this.#writeLog.record({
          ...write,
          state: "accepted",
          eventId,
          n: numbers[index] as number,
        });
      });
      return ids;
    } catch {
      for (const n of numbers) this.#writeLog.record({ ...write, state: "uncertain", n });
      return [];
    }
  }

  #commit(
    { owner, eventType }: { owner: string; eventType: string },
    numbers: readonly number[],
    payload: Payload,
  ): Promise<string[]> {
    const options = {
      client: this.#client,
      db: this.#client.db(`${this.#prefix}_${owner}`),
      service: owner,
      registry: this.#registry,
      now: new Date(),
      cause: { actorId: `system:${owner}` },
    };
    return inTransaction(options, async (tx) =>
      numbers.map((n) =>
        (tx as unknown as LooseTx).publish(
          eventType,
          { ...payload, n },
          { aggregateId: String(n), aggregateVersion: 1 },
        ),
      ),
    );
  }
}

/** Calls `write` at a fixed rate until `stop` is called, without waiting for earlier calls to finish. */
export class Load {
  readonly #timer: NodeJS.Timeout;
  readonly #inFlight = new Set<Promise<unknown>>();

  /**
   * Starts the load.
   * @param maxInFlight a call is skipped if this many calls are still running
   */
  constructor(perSecond: number, write: () => Promise<unknown>, maxInFlight: number) {
    const startedAt = performance.now();
    let startedCount = 0;
    this.#timer = setInterval(() => {
      const dueCount = Math.floor(((performance.now() - startedAt) * perSecond) / 1_000);
      for (; startedCount < dueCount; startedCount++) {
        if (this.#inFlight.size >= maxInFlight) continue;
        const call = write().finally(() => this.#inFlight.delete(call));
        this.#inFlight.add(call);
      }
    }, 10);
  }

  /** Stops the load and waits for writes in flight. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#inFlight);
  }
}
