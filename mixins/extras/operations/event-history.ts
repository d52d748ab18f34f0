/** Builds the history of one event for operators, from each service's outbox, inbox and dead letters. */

import type { EventMeta } from "../../base/amqp/envelope.ts";
import { NotFoundError, UnavailableError } from "../../base/util/errors/errors.ts";
import { parseIdTime } from "../../base/util/values/ids.ts";
import type { DeadLetterStatus } from "../../dead-letters/dead-letter.ts";
import type { TracedRow } from "../../outbox/find-rows.ts";
import type { EventTrace, Outcome } from "../../service/trace-actions.ts";
import { toIsoTime } from "./outboxes.ts";

export type EventHistory = ReturnType<typeof buildEventHistory>;

export interface EventRecords {
  eventId: string;
  traces: readonly EventTrace[];
  /** The names of the services that did not respond when they were asked about the event. */
  unavailable: readonly string[];
  /** The event's type, if the caller knows it from elsewhere, such as an event log. */
  eventType?: string | undefined;
  /** Returns the services that subscribe to an event type. Default: those that the traces name. */
  listSubscribers?: (eventType: string) => string[];
}

/**
 * Returns the history of an event: its commit, its publication, and how each consumer has handled it.
 * @throws NotFoundError if nobody knows the event, or UnavailableError if a service that did not respond may know it
 */
export function buildEventHistory(records: EventRecords) {
  const { eventId, traces, unavailable } = records;
  const original = findOriginal(traces);
  const row = original?.row;
  const eventType = records.eventType ?? traces.map(findEventType).find(Boolean);
  if (eventType === undefined)
    throw unavailable.length > 0
      ? new UnavailableError(
          `The event is unknown, but ${unavailable.join(", ")} did not answer.`,
        )
      : new NotFoundError("The event");
  const subscribers =
    records.listSubscribers?.(eventType) ??
    traces.flatMap(({ subscribers }) => subscribers?.[eventType] ?? []);
  const timestamp = new Date(row?.timestamp ?? parseIdTime(eventId)).toISOString();
  const outcomes = new Map(traces.map((trace) => [trace.service, trace]));
  return {
    eventId,
    eventType,
    version: String(row?.version ?? ""),
    timestamp,
    ...describeMeta(row?.meta),
    payload: row?.body ? (JSON.parse(row.body) as { payload: unknown }).payload : null,
    committed: original
      ? {
          service: original.service,
          // The timestamp of a delayed event is its due time.
          at: row?.dueAt ? parseIdTime(eventId).toISOString() : timestamp,
        }
      : null,
    published: describePublication(row),
    consumers: listConsumers(subscribers, outcomes).map((service) =>
      describeConsumer(service, outcomes.get(service)),
    ),
    // Services that share a database all see the row of a replay, but only one of them has the dead letter.
    replays: traces.flatMap(({ service, outbox, deadLetter }) =>
      outbox
        .filter(({ target }) => target && deadLetter)
        .map(({ publishedAt }) => ({ service, publishedAt: toIsoTime(publishedAt) })),
    ),
    history: listInterventions(traces),
    unavailable: [...unavailable],
  };
}

const describeMeta = (meta: EventMeta = {}) => ({
  producer: meta.producer ?? null,
  correlationId: meta.correlationId ?? null,
  causationId: meta.causationId ?? null,
  actorId: meta.actorId ?? null,
  aggregateId: meta.aggregateId ?? null,
  aggregateVersion: meta.aggregateVersion ?? null,
});

/**
 * Finds the outbox row with which the event was first published, and its service. If services share a database, only
 * the publisher's response has the payload, because another node may lack the contract that marks a field confidential.
 */
function findOriginal(
  traces: readonly EventTrace[],
): { service: string; row: TracedRow } | undefined {
  const copies = traces.flatMap(({ service: reader, outbox }) =>
    outbox
      .filter(({ target }) => !target)
      .map((row) => {
        const service = row.meta.producer ?? reader;
        return { service, row: service === reader ? row : { ...row, body: "" } };
      }),
  );
  return copies.find(({ row }) => row.body) ?? copies[0];
}

const findEventType = ({ outbox, inbox, deadLetter }: EventTrace): string | undefined =>
  outbox[0]?.eventType ?? inbox?.eventType ?? deadLetter?.eventType;

export interface Publication {
  state: "published" | "delayed" | "pending" | "unroutable" | "failed" | "unknown";
  at: string | null;
  reason: string | null;
}

export function describePublication(row?: Omit<TracedRow, "body">): Publication {
  if (row?.publishedAt)
    return { state: "published", at: toIsoTime(row.publishedAt), reason: null };
  if (row?.dueAt)
    return {
      state: "delayed",
      at: null,
      reason: `It is due at ${toIsoTime(row.dueAt)}.`,
    };
  if (row?.failed) return { state: "failed", at: null, reason: row.failed.reason };
  if (row?.unroutable)
    return { state: "unroutable", at: null, reason: "No queue is bound for it." };
  if (row?.refused)
    return { state: "pending", at: null, reason: "A full queue refuses it." };
  return { state: row ? "pending" : "unknown", at: null, reason: null };
}

/** Returns the subscribers of an event, and the services that have a record of it, which may have unsubscribed since. */
export function listConsumers(
  subscribers: readonly string[],
  outcomes: ReadonlyMap<string, Outcome | undefined>,
): string[] {
  const servicesWithRecords = [...outcomes].flatMap(([service, outcome]) =>
    outcome && computeState(outcome) !== "waiting" ? service : [],
  );
  return [...new Set([...subscribers, ...servicesWithRecords])].sort();
}

function describeConsumer(service: string, trace: EventTrace | undefined) {
  const { inbox = null, failures = [], deadLetter = null } = trace ?? {};
  return {
    service,
    state: computeState(trace),
    handledAt: toIsoTime(inbox?.at ?? null),
    attempt: inbox?.attempt ?? null,
    episode: inbox?.episode ?? deadLetter?.episode ?? null,
    failures: failures.map(({ attempt, episode, at, code, message }) => ({
      attempt,
      episode,
      at: new Date(at).toISOString(),
      code,
      message,
    })),
    deadLetter: deadLetter && {
      id: deadLetter._id,
      status: deadLetter.status as string,
      code: deadLetter.code,
      edited: deadLetter.edited,
      deadAt: new Date(deadLetter.deadAt).toISOString(),
      compensatedAt: toIsoTime(deadLetter.compensatedAt ?? null),
      replayedAs: [...deadLetter.replayedAs],
    },
  };
}

type State =
  | "done"
  | "ignored"
  | "waiting"
  | "retrying"
  | "dead"
  | "replaying"
  | "discarded"
  | "unknown";

const STATE_BY_DEAD_LETTER_STATUS: Record<DeadLetterStatus, State> = {
  open: "dead",
  replaying: "replaying",
  resolved: "done",
  discarded: "discarded",
};

/** Returns how far a consumer has got with an event. `outcome` is undefined if the service did not respond. */
export function computeState(outcome: Outcome | undefined): State {
  if (!outcome) return "unknown";
  if (outcome.inbox) return outcome.inbox.result === "ignored" ? "ignored" : "done";
  if (outcome.deadLetter) return STATE_BY_DEAD_LETTER_STATUS[outcome.deadLetter.status];
  return outcome.failures.length > 0 ? "retrying" : "waiting";
}

interface Intervention {
  at: string;
  service: string;
  step: string;
  actorId: string;
  detail: Record<string, unknown>;
}

/**
 * Lists what has been done with the event and its dead letters in all services, oldest first. The audit entries are
 * first sorted by their UUIDv7 ids, which keeps entries with the same time in order. An outbox row stores only its
 * latest republication.
 */
function listInterventions(traces: readonly EventTrace[]): Intervention[] {
  const steps = traces
    .flatMap(({ audit }) => audit)
    .sort((a, b) => (a._id < b._id ? -1 : 1))
    .map(({ at, consumer, step, actorId, detail }) => ({
      at: new Date(at).toISOString(),
      service: consumer,
      step,
      actorId,
      detail,
    }));
  const republications = traces.flatMap(({ service, outbox }) =>
    outbox.flatMap(({ republish, target, meta }) =>
      republish && (target || (meta.producer ?? service) === service)
        ? {
            at: new Date(republish.at).toISOString(),
            service,
            step: "republished",
            actorId: republish.by,
            detail: {},
          }
        : [],
    ),
  );
  return [...steps, ...republications].sort((a, b) => a.at.localeCompare(b.at));
}
