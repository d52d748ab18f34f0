/**
 * Creates tickets continuously, with idempotent retries as a good client would, and afterwards checks that every event
 * has arrived.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { MongoClient } from "mongodb";
import { matches } from "#backbone/support";
import type { Rest } from "#harness/product";
import { withDeadline } from "#harness/waits";
import { contracts } from "../../../services/contracts.ts";
import { until } from "./servers.ts";

const CLIENTS = 2;
const PAUSE_MS = 2_000;
const RESPONSE_TIMEOUT_MS = 30_000;
/** The maximum number of requests that one client sends in one phase. */
const MAX_REQUESTS = 500;

export interface Phase {
  accepted: number;
  /** The status or error of each attempt that had to be repeated. */
  failures: string[];
  longestWaitSeconds: number;
}

export class Traffic {
  /** The ids of the tickets that the API has accepted. */
  readonly accepted: string[] = [];
  readonly #unitId: string;

  constructor(unitId: string) {
    this.#unitId = unitId;
  }

  async waitForMore(count = 6): Promise<void> {
    const targetCount = this.accepted.length + count;
    await until("accepted requests", () => this.accepted.length >= targetCount);
  }

  /**
   * Runs `work` while clients keep creating tickets. Each request is retried with the same idempotency key until it is
   * accepted.
   */
  async during(rest: Rest, work: () => Promise<unknown>): Promise<Phase> {
    const phase: Phase = { accepted: 0, failures: [], longestWaitSeconds: 0 };
    let isOver = false;
    const send = async (): Promise<void> => {
      const ticket = {
        unitId: this.#unitId,
        category: "other",
        title: "A tap",
        description: "It drips.",
      };
      let pendingRequest: { key: string; since: number } | undefined;
      for (let count = 0; count < MAX_REQUESTS && (pendingRequest || !isOver); count++) {
        pendingRequest ??= { key: crypto.randomUUID(), since: Date.now() };
        const { status, body } = await withDeadline(
          RESPONSE_TIMEOUT_MS,
          rest.post("/tickets", ticket, { "idempotency-key": pendingRequest.key }),
        ).catch((error: Error) => ({ status: error.message, body: undefined }));
        if (status === 201) {
          this.accepted.push(body.id);
          phase.accepted++;
          phase.longestWaitSeconds = Math.max(
            phase.longestWaitSeconds,
            (Date.now() - pendingRequest.since) / 1_000,
          );
          pendingRequest = undefined;
        } else phase.failures.push(`${status} ${body?.code ?? ""}`);
        await delay(PAUSE_MS);
      }
    };
    const clients = Array.from({ length: CLIENTS }, send);
    await this.waitForMore(2);
    await work();
    isOver = true;
    await Promise.all(clients);
    return phase;
  }
}

/** Checks that each event in an outbox is in the inbox of every service that consumes it, and lists the missing ones. */
export async function traceEvents(client: MongoClient) {
  // The filter skips the relay's barrier rows, which are markers in the outbox and have no event type.
  const read = (service: string, name: string) =>
    client
      .db(`app_${service}`)
      .collection(name)
      .find({ eventType: { $exists: true } })
      .toArray();
  const rows = (
    await Promise.all(contracts.map(({ service }) => read(service, "outbox")))
  ).flat();
  const missing: string[] = [];
  let deliveries = 0;
  for (const { service, consumes = [] } of contracts) {
    const handled = new Set((await read(service, "inbox")).map(({ eventId }) => eventId));
    const expectedRows = rows.filter(({ eventType }) =>
      consumes.some((pattern) => matches(pattern, eventType)),
    );
    deliveries += expectedRows.length;
    for (const { _id, eventType } of expectedRows)
      if (!handled.has(_id)) missing.push(`${service} lacks ${eventType} ${_id}`);
  }
  const announced = rows.filter(({ eventType }) => eventType === "ticket.created").length;
  return { events: rows.length, deliveries, announced, missing };
}
