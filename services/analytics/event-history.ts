/**
 * Builds the history of one event for operators, by combining the event log with each service's outbox, inbox and dead
 * letters.
 */

import type { EventTrace, TracedRow } from "#backbone/operations";
import { matches } from "#backbone/support";
import type { Contract, ResultOf } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";
import { toIso, viewLoggedEvent } from "./views.ts";

export type EventHistory = ResultOf<"analytics.showEvent">;
type ConsumerHistory = EventHistory["consumers"][number];
type State = ConsumerHistory["state"];

export interface EventRecords {
  eventId: string;
  /** The event's entry in the event log, or null if it has none. */
  logEntry: EventDoc | null;
  traces: readonly EventTrace[];
  /** The names of the services that did not respond when they were asked about the event. */
  unavailable: readonly string[];
}

/**
 * Returns the history of an event: its commit, its publication, and how each consumer has handled it. Returns null if
 * neither the event log nor any service knows the event.
 */
export function buildEventHistory(
  { eventId, logEntry, traces, unavailable }: EventRecords,
  contracts: readonly Contract[],
): EventHistory | null {
  const original = findOriginal(traces, eventId);
  const eventType =
    logEntry?.eventType ??
    original?.row.eventType ??
    traces.map(findEventType).find((type) => type !== undefined);
  if (eventType === undefined) return null;
  return {
    ...(logEntry
      ? viewLoggedEvent(logEntry)
      : buildFieldsFromRow(eventId, eventType, original?.row)),
    payload: parsePayload(logEntry, original?.row),
    committed: describeCommit(logEntry, original),
    published: describePublication(logEntry, original?.row),
    consumers: listConsumers(eventType, traces, unavailable, contracts),
    replays: traces.flatMap(({ service, outbox }) =>
      outbox
        .filter(isReplay)
        .map(({ publishedAt }) => ({ service, publishedAt: toIso(publishedAt) })),
    ),
    history: listInterventions(traces),
    unavailable: [...unavailable],
  };
}

interface ServiceOutboxRow {
  service: string;
  row: TracedRow;
}

const isReplay = ({ target }: TracedRow): boolean => target !== undefined;

/**
 * Finds the outbox row with which the event was first published, and the service that has this row. Rows that replay
 * the event to one consumer are skipped.
 */
function findOriginal(
  traces: readonly EventTrace[],
  eventId: string,
): ServiceOutboxRow | undefined {
  return traces
    .flatMap(({ service, outbox }) => outbox.map((row) => ({ service, row })))
    .find(({ row }) => !isReplay(row) && row.eventId === eventId);
}

const findEventType = ({ outbox, inbox, deadLetter }: EventTrace): string | undefined =>
  outbox[0]?.eventType ?? inbox?.eventType ?? deadLetter?.eventType;

/**
 * Builds the basic fields of an event that is not in the event log. They come from the event's outbox row, if there is
 * one.
 */
function buildFieldsFromRow(
  eventId: string,
  eventType: string,
  row: TracedRow | undefined,
): Omit<
  EventHistory,
  | "payload"
  | "committed"
  | "published"
  | "consumers"
  | "replays"
  | "history"
  | "unavailable"
> {
  const meta = row?.meta;
  return {
    eventId,
    eventType,
    version: row?.version ?? "",
    timestamp: toIso(row?.timestamp) ?? parseIdTime(eventId),
    receivedAt: null,
    producer: meta?.producer ?? null,
    correlationId: meta?.correlationId ?? null,
    causationId: meta?.causationId ?? null,
    actorId: meta?.actorId ?? null,
    aggregateId: meta?.aggregateId ?? null,
    aggregateVersion: meta?.aggregateVersion ?? null,
    buildingId: null,
  };
}

/** Returns the time at which an id was created. The first 12 hex digits of a UUIDv7 are that time in milliseconds. */
const parseIdTime = (id: string): string =>
  new Date(Number.parseInt(id.replaceAll("-", "").slice(0, 12), 16)).toISOString();

function parsePayload(logEntry: EventDoc | null, row: TracedRow | undefined): unknown {
  if (logEntry) return JSON.parse(logEntry.payload);
  return row?.body ? (JSON.parse(row.body) as { payload: unknown }).payload : null;
}

function describeCommit(
  logEntry: EventDoc | null,
  original: ServiceOutboxRow | undefined,
): EventHistory["committed"] {
  if (original)
    return { service: original.service, at: toIso(original.row.timestamp) ?? "" };
  // The outbox row has expired, so the producer and the time are taken from the event log.
  return logEntry?.producer
    ? { service: logEntry.producer, at: logEntry.timestamp.toISOString() }
    : null;
}

function describePublication(
  logEntry: EventDoc | null,
  row: TracedRow | undefined,
): EventHistory["published"] {
  if (row?.publishedAt)
    return { state: "published", at: toIso(row.publishedAt), reason: null };
  if (row?.failed) return { state: "failed", at: null, reason: row.failed.reason };
  if (row?.unroutable)
    return { state: "unroutable", at: null, reason: "No queue is bound for it." };
  if (row?.refused)
    return { state: "pending", at: null, reason: "A full queue refuses it." };
  // An event that is in the event log must have been published, even if its outbox row has expired or is not yet marked
  // as published.
  if (logEntry) return { state: "published", at: null, reason: null };
  return row
    ? { state: "pending", at: null, reason: null }
    : { state: "unknown", at: null, reason: null };
}

function listConsumers(
  eventType: string,
  traces: readonly EventTrace[],
  unavailable: readonly string[],
  contracts: readonly Contract[],
): ConsumerHistory[] {
  const subscribedServices = contracts
    .filter(({ consumes }) => consumes.some((pattern) => matches(pattern, eventType)))
    .map(({ service }) => service);
  // A service may have unsubscribed since it received the event, so every service with a record of the event is listed
  // too.
  const servicesWithRecords = traces
    .filter(
      ({ inbox, failures, deadLetter }) => inbox || failures.length > 0 || deadLetter,
    )
    .map(({ service }) => service);
  return [...new Set([...subscribedServices, ...servicesWithRecords])]
    .sort()
    .map((service) => {
      const trace = traces.find((candidate) => candidate.service === service);
      return describeConsumer(service, trace, unavailable.includes(service) || !trace);
    });
}

function describeConsumer(
  service: string,
  trace: EventTrace | undefined,
  isUnavailable: boolean,
): ConsumerHistory {
  const { inbox = null, failures = [], deadLetter = null } = trace ?? {};
  return {
    service,
    state: isUnavailable ? "unknown" : computeState(trace),
    handledAt: toIso(inbox?.at),
    attempt: inbox?.attempt ?? null,
    episode: inbox?.episode ?? deadLetter?.episode ?? null,
    failures: failures.map(({ attempt, episode, at, code, message }) => ({
      attempt,
      episode,
      at: toIso(at) ?? "",
      code,
      message,
    })),
    deadLetter: deadLetter && {
      id: deadLetter._id,
      status: deadLetter.status,
      code: deadLetter.code,
      edited: deadLetter.edited,
      deadAt: toIso(deadLetter.deadAt) ?? "",
      replayedAs: [...deadLetter.replayedAs],
    },
  };
}

const STATE_BY_DEAD_LETTER_STATUS: Readonly<Record<string, State>> = {
  open: "dead",
  replaying: "replaying",
  resolved: "done",
  discarded: "discarded",
};

function computeState(trace: EventTrace | undefined): State {
  if (trace?.inbox) return trace.inbox.result === "ignored" ? "ignored" : "done";
  if (trace?.deadLetter)
    return STATE_BY_DEAD_LETTER_STATUS[trace.deadLetter.status] ?? "unknown";
  return trace && trace.failures.length > 0 ? "retrying" : "waiting";
}

/**
 * Lists what has been done with the event and its dead letters in all services, oldest first. The audit entries are
 * first sorted by their UUIDv7 ids, which keeps entries with the same time in order.
 */
const listInterventions = (traces: readonly EventTrace[]): EventHistory["history"] =>
  [
    ...traces
      .flatMap(({ audit }) => audit)
      .sort((a, b) => (a._id < b._id ? -1 : 1))
      .map(({ at, consumer, step, actorId, detail }) => ({
        at: toIso(at) ?? "",
        service: consumer,
        step,
        actorId,
        detail,
      })),
    ...traces.flatMap(({ service, outbox }) =>
      outbox.flatMap((row) => describeRepublish(service, row)),
    ),
  ].sort((a, b) => a.at.localeCompare(b.at));

/**
 * Returns a history entry if an operator has republished the outbox row. There is at most one, because the row stores
 * only the latest republication.
 */
const describeRepublish = (
  service: string,
  { republish }: TracedRow,
): EventHistory["history"] =>
  republish
    ? [
        {
          at: toIso(republish.at) ?? "",
          service,
          step: "republished",
          actorId: republish.by,
          detail: {},
        },
      ]
    : [];
