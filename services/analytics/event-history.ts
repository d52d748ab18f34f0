/** Combines what every service knows about an event into its history. */

import type { EventTrace, TracedRow } from "#backbone/operations";
import { matches } from "#backbone/support";
import type { Contract, ResultOf } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";
import { iso, loggedEvent } from "./views.ts";

export type EventHistory = ResultOf<"analytics.showEvent">;
type ConsumerHistory = EventHistory["consumers"][number];
type State = ConsumerHistory["state"];

export interface Known {
  eventId: string;
  /** The entry in the event log. */
  logged: EventDoc | null;
  traces: readonly EventTrace[];
  /** Services that did not answer. */
  unavailable: readonly string[];
}

/** @returns null if no service knows the event */
export function buildEventHistory(
  { eventId, logged, traces, unavailable }: Known,
  contracts: readonly Contract[],
): EventHistory | null {
  const original = findOriginal(traces, eventId);
  const eventType =
    logged?.eventType ??
    original?.row.eventType ??
    traces.map(typeIn).find((type) => type !== undefined);
  if (eventType === undefined) return null;
  return {
    ...(logged ? loggedEvent(logged) : headOf(eventId, eventType, original?.row)),
    payload: payloadOf(logged, original?.row),
    committed: committedOf(logged, original),
    published: publishedOf(logged, original?.row),
    consumers: consumersOf(eventType, traces, unavailable, contracts),
    replays: traces.flatMap(({ service, outbox }) =>
      outbox
        .filter(isReplay)
        .map(({ publishedAt }) => ({ service, publishedAt: iso(publishedAt) })),
    ),
    history: historyOf(traces),
    unavailable: [...unavailable],
  };
}

interface OwnedRow {
  service: string;
  row: TracedRow;
}

const isReplay = ({ target }: TracedRow): boolean => target !== undefined;

/** The owner's outbox row of the event itself, not of a replay. */
function findOriginal(
  traces: readonly EventTrace[],
  eventId: string,
): OwnedRow | undefined {
  return traces
    .flatMap(({ service, outbox }) => outbox.map((row) => ({ service, row })))
    .find(({ row }) => !isReplay(row) && row.eventId === eventId);
}

const typeIn = ({ outbox, inbox, deadLetter }: EventTrace): string | undefined =>
  outbox[0]?.eventType ?? inbox?.eventType ?? deadLetter?.eventType;

/** What is known without the event log. */
function headOf(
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
    timestamp: iso(row?.timestamp) ?? timeOfId(eventId),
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

/** A UUIDv7 begins with its time in milliseconds. */
const timeOfId = (id: string): string =>
  new Date(Number.parseInt(id.replaceAll("-", "").slice(0, 12), 16)).toISOString();

function payloadOf(logged: EventDoc | null, row: TracedRow | undefined): unknown {
  if (logged) return JSON.parse(logged.payload);
  return row ? (JSON.parse(row.body) as { payload: unknown }).payload : null;
}

function committedOf(
  logged: EventDoc | null,
  original: OwnedRow | undefined,
): EventHistory["committed"] {
  if (original)
    return { service: original.service, at: iso(original.row.timestamp) ?? "" };
  // The outbox row has expired, but the event is in the log.
  return logged?.producer
    ? { service: logged.producer, at: logged.timestamp.toISOString() }
    : null;
}

function publishedOf(
  logged: EventDoc | null,
  row: TracedRow | undefined,
): EventHistory["published"] {
  if (row?.publishedAt)
    return { state: "published", at: iso(row.publishedAt), reason: null };
  if (row?.failed) return { state: "failed", at: null, reason: row.failed.reason };
  if (row?.unroutable)
    return { state: "unroutable", at: null, reason: "No queue is bound for it." };
  if (row?.refused)
    return { state: "pending", at: null, reason: "A full queue refuses it." };
  // The event was received, so it was published. Its row has expired or is not marked yet.
  if (logged) return { state: "published", at: null, reason: null };
  return row
    ? { state: "pending", at: null, reason: null }
    : { state: "unknown", at: null, reason: null };
}

function consumersOf(
  eventType: string,
  traces: readonly EventTrace[],
  unavailable: readonly string[],
  contracts: readonly Contract[],
): ConsumerHistory[] {
  const bound = contracts
    .filter(({ consumes }) => consumes.some((pattern) => matches(pattern, eventType)))
    .map(({ service }) => service);
  // The binding may have been removed since, so recorded results count too.
  const onRecord = traces
    .filter(
      ({ inbox, failures, deadLetter }) => inbox || failures.length > 0 || deadLetter,
    )
    .map(({ service }) => service);
  return [...new Set([...bound, ...onRecord])].sort().map((service) => {
    const trace = traces.find((one) => one.service === service);
    return wayOf(service, trace, unavailable.includes(service) || !trace);
  });
}

function wayOf(
  service: string,
  trace: EventTrace | undefined,
  isUnavailable: boolean,
): ConsumerHistory {
  const { inbox = null, failures = [], deadLetter = null } = trace ?? {};
  return {
    service,
    state: isUnavailable ? "unknown" : stateOf(trace),
    handledAt: iso(inbox?.at),
    attempt: inbox?.attempt ?? null,
    episode: inbox?.episode ?? deadLetter?.episode ?? null,
    failures: failures.map(({ attempt, episode, at, code, message }) => ({
      attempt,
      episode,
      at: iso(at) ?? "",
      code,
      message,
    })),
    deadLetter: deadLetter && {
      id: deadLetter._id,
      status: deadLetter.status,
      code: deadLetter.code,
      edited: deadLetter.edited,
      deadAt: iso(deadLetter.deadAt) ?? "",
      replayedAs: [...deadLetter.replayedAs],
    },
  };
}

const LETTER_STATE: Readonly<Record<string, State>> = {
  open: "dead",
  replaying: "replaying",
  resolved: "done",
  discarded: "discarded",
};

function stateOf(trace: EventTrace | undefined): State {
  if (trace?.inbox) return trace.inbox.result === "ignored" ? "ignored" : "done";
  if (trace?.deadLetter) return LETTER_STATE[trace.deadLetter.status] ?? "unknown";
  return trace && trace.failures.length > 0 ? "retrying" : "waiting";
}

/** Audit ids are UUIDv7 and sort the steps of all services. */
const historyOf = (traces: readonly EventTrace[]): EventHistory["history"] =>
  [
    ...traces
      .flatMap(({ audit }) => audit)
      .sort((a, b) => (a._id < b._id ? -1 : 1))
      .map(({ at, consumer, step, actorId, detail }) => ({
        at: iso(at) ?? "",
        service: consumer,
        step,
        actorId,
        detail,
      })),
    ...traces.flatMap(({ service, outbox }) =>
      outbox.flatMap((row) => republishOf(service, row)),
    ),
  ].sort((a, b) => a.at.localeCompare(b.at));

/** The row only stores the latest republication. */
const republishOf = (
  service: string,
  { republish }: TracedRow,
): EventHistory["history"] =>
  republish
    ? [
        {
          at: iso(republish.at) ?? "",
          service,
          step: "republished",
          actorId: republish.by,
          detail: {},
        },
      ]
    : [];
