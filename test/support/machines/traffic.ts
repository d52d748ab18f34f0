/** Reports tickets as a client should, and afterwards looks for each of them and for every event. */
import { setTimeout as delay } from "node:timers/promises";
import type { MongoClient } from "mongodb";
import { matches } from "#backbone/support";
import type { Rest } from "../../../proof/world/product.ts";
import { within } from "../../../proof/world/waits.ts";
import { contracts } from "../../../services/contracts.ts";
import { until } from "./servers.ts";

const CLIENTS = 2;
const PAUSE_MS = 2_000;
const ANSWER_MS = 30_000;
/** Of one client in one phase. */
const MOST_REQUESTS = 500;

export interface Phase {
  accepted: number;
  /** The status or error of each attempt that had to be repeated. */
  failures: string[];
  longestWaitSeconds: number;
}

export class Traffic {
  /** The ids of the tickets. */
  readonly accepted: string[] = [];
  readonly #unitId: string;

  constructor(unitId: string) {
    this.#unitId = unitId;
  }

  async waitForMore(count = 6): Promise<void> {
    const wanted = this.accepted.length + count;
    await until("accepted requests", () => this.accepted.length >= wanted);
  }

  /** The traffic is running when `work` begins. Each request is repeated with its key until it is accepted. */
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
      let open: { key: string; since: number } | undefined;
      for (let count = 0; count < MOST_REQUESTS && (open || !isOver); count++) {
        open ??= { key: crypto.randomUUID(), since: Date.now() };
        const { status, body } = await within(
          ANSWER_MS,
          rest.post("/tickets", ticket, { "idempotency-key": open.key }),
        ).catch((error: Error) => ({ status: error.message, body: undefined }));
        if (status === 201) {
          this.accepted.push(body.id);
          phase.accepted++;
          phase.longestWaitSeconds = Math.max(
            phase.longestWaitSeconds,
            (Date.now() - open.since) / 1_000,
          );
          open = undefined;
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

/** Compares all outboxes with the inboxes of the services that are bound for their events. */
export async function traceEvents(client: MongoClient) {
  // The barrier rows of the sweep are no events.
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
    const due = rows.filter(({ eventType }) =>
      consumes.some((pattern) => matches(pattern, eventType)),
    );
    deliveries += due.length;
    for (const { _id, eventType } of due)
      if (!handled.has(_id)) missing.push(`${service} lacks ${eventType} ${_id}`);
  }
  const announced = rows.filter(({ eventType }) => eventType === "ticket.created").length;
  return { events: rows.length, deliveries, announced, missing };
}
