/**
 * The checker compares the writes that a test sent with the outbox rows, inboxes, effects, dead letters, queues and
 * jobs. It reports violations of the invariants I1 to I10 and L1, which docs/contributors/testing.md lists. It works
 * only on a snapshot that was taken after the faults had stopped.
 */
import { matches } from "#backbone/support";
import type { Write } from "./write-log.ts";

/** What the checker needs to know about one outbox row. */
export interface RowFacts {
  id: string;
  eventId: string;
  eventType: string;
  owner: string;
  published: boolean;
  unroutable: boolean;
  failed: boolean;
  /** The queue that a replayed dead letter is sent to. It is null for an ordinary event, which goes to the exchange. */
  target: string | null;
  aggregateId: string | null;
  causationId: string | null;
  /** The sequence number that the test put into the payload, to match the row with its write. */
  n: number | null;
  buildingId: string | null;
}

/** An effect is something that a consumer has stored because of an event. */
export interface EffectFacts {
  eventId: string;
  /** Distinguishes the effects of one event. For example, each notification has its user and channel here. */
  part: string;
  buildingId: string | null;
}

export interface DeadLetterFacts {
  id: string;
  eventId: string | null;
  replayedAs: string[];
  status: string;
  code: string;
  attempts: number;
  version: number;
  buildingId: string | null;
  auditEntries: number;
}

export interface ConsumerFacts {
  name: string;
  /** The patterns of the event types that the consumer subscribes to, such as `ticket.*`. */
  patterns: readonly string[];
  inbox: { key: string; eventId: string; handled: boolean }[];
  /** What the consumer's handlers have stored for the event types for which `hasEffect` is true. */
  effects: EffectFacts[];
  /** Returns whether handling an event of this type must add an entry to `effects`. */
  hasEffect: (eventType: string) => boolean;
  deadLetters: DeadLetterFacts[];
  /** The number of failed attempts for each event and retry cycle (`episode`). */
  attempts: { eventId: string; episode: number; count: number }[];
}

export interface Snapshot {
  writes: readonly Write[];
  rows: RowFacts[];
  consumers: ConsumerFacts[];
  /** The number of messages in each queue. */
  queues: { name: string; messages: number }[];
  /** The background jobs that are due but have not finished. */
  jobs: { service: string; id: string }[];
  /** The number of copies of each event in an extra queue that is bound to all events. It is null without that queue. */
  wire: ReadonlyMap<string, number> | null;
  /** The problems with the relay's saved resume token that were found during the faults. */
  tokens: Finding[];
  /** A description of each inconsistency in the product's bookkeeping. */
  books: readonly string[];
}

export type FindingKind = "lost" | "doubled" | "phantom" | "pending" | "broken";
export type Invariant =
  "I1" | "I2" | "I3" | "I4" | "I5" | "I6" | "I7" | "I8" | "I9" | "I10" | "L1";

export interface Finding {
  kind: FindingKind;
  invariant: Invariant;
  /** The id of the event, or of the dead letter, queue or job that the finding is about. */
  id: string;
  consumer: string | null;
  text: string;
}

export interface Verdict {
  lost: number;
  doubled: number;
  phantom: number;
  pending: number;
  /** The number of findings that fit none of the four kinds above, such as a missing audit entry. */
  broken: number;
  findings: Finding[];
  /**
   * Describes the work that was still in progress when the wait timed out. If it is set, the snapshot may be
   * inconsistent, because an effect can be newer than the outbox rows that were read.
   */
  moving?: string;
  /** The number of accepted writes. With `events` and `effects`, it shows how much was checked. */
  accepted: number;
  events: number;
  effects: number;
}

export function checkSnapshot(snapshot: Snapshot): Verdict {
  const findings = [
    ...checkWrites(snapshot),
    ...checkRows(snapshot),
    ...snapshot.consumers.flatMap((consumer) => checkConsumer(consumer, snapshot)),
    ...checkQuiet(snapshot),
    ...snapshot.tokens,
    ...snapshot.books.map((text) => createFinding("broken", "L1", "the books", text)),
  ];
  const count = (kind: FindingKind): number =>
    findings.filter((finding) => finding.kind === kind).length;
  return {
    lost: count("lost"),
    doubled: count("doubled"),
    phantom: count("phantom"),
    pending: count("pending"),
    broken: count("broken"),
    findings,
    accepted: snapshot.writes.filter(({ state }) => state === "accepted").length,
    events: snapshot.rows.filter(({ target }) => target === null).length,
    effects: snapshot.consumers.reduce((sum, { effects }) => sum + effects.length, 0),
  };
}

export const isClean = ({ lost, doubled, phantom, pending, broken }: Verdict): boolean =>
  lost + doubled + phantom + pending + broken === 0;

/** Formats the totals, such as `lost 0, doubled 0, phantom 0, pending 0`, followed by the first findings. */
export function formatVerdict(verdict: Verdict, maxFindings = 20): string {
  const { lost, doubled, phantom, pending, broken, findings, moving } = verdict;
  const totals = `lost ${lost}, doubled ${doubled}, phantom ${phantom}, pending ${pending}${broken > 0 ? `, otherwise broken ${broken}` : ""}`;
  const lines = findings.slice(0, maxFindings).map(formatFinding);
  const truncationNote =
    findings.length > maxFindings
      ? [`... and ${findings.length - maxFindings} more`]
      : [];
  const busyNote = moving === undefined ? [] : [`  read while it still moved: ${moving}`];
  return [totals, ...busyNote, ...lines, ...truncationNote].join("\n");
}

const formatFinding = ({ kind, invariant, id, consumer, text }: Finding): string =>
  `  ${invariant} ${kind}: ${consumer ? `${consumer}, ` : ""}${id}: ${text}`;

const createFinding = (
  kind: FindingKind,
  invariant: Invariant,
  id: string,
  text: string,
  consumer: string | null = null,
) => ({ kind, invariant, id, consumer, text }) satisfies Finding;

/** Checks that each accepted write has exactly one outbox row, and that no rejected write has a row. */
function checkWrites({ writes, rows }: Snapshot): Finding[] {
  const events = rows.filter(({ target }) => target === null);
  const byEvent = Map.groupBy(events, ({ eventId }) => eventId);
  const byAggregate = Map.groupBy(
    events,
    ({ eventType, aggregateId }) => `${eventType}/${aggregateId}`,
  );
  const byNumber = Map.groupBy(
    events,
    ({ owner, eventType, n }) => `${owner}/${eventType}/${n}`,
  );
  const findRows = ({ owner, eventType, eventId, aggregateId, n }: Write) => {
    if (eventId) return byEvent.get(eventId);
    if (aggregateId) return byAggregate.get(`${eventType}/${aggregateId}`);
    return byNumber.get(`${owner}/${eventType}/${n}`);
  };
  const findings: Finding[] = [];
  for (const write of writes) {
    const { state, eventId, aggregateId, n } = write;
    const id = eventId ?? aggregateId ?? `n=${n}`;
    const count = findRows(write)?.length ?? 0;
    if (state === "accepted" && count === 0)
      findings.push(createFinding("lost", "I1", id, "accepted, but not in the outbox"));
    if (state === "refused" && count > 0)
      findings.push(createFinding("phantom", "I3", id, "refused, but in the outbox"));
    if (count > 1)
      findings.push(
        createFinding("doubled", "I2", id, `one write, ${count} outbox rows`),
      );
  }
  return [...findings, ...findUnrequestedEvents(writes, events)];
}

/**
 * Reports the events whose sequence number `n` matches no write of the test. It checks only the event types for which
 * the test has recorded numbered writes.
 */
function findUnrequestedEvents(
  writes: readonly Write[],
  events: readonly RowFacts[],
): Finding[] {
  const requestedKeys = new Set(
    writes.flatMap(({ owner, eventType, n }) =>
      n === undefined ? [] : `${owner}/${eventType}/${n}`,
    ),
  );
  const trackedTypes = new Set(
    writes.flatMap(({ owner, eventType, n }) =>
      n === undefined ? [] : `${owner}/${eventType}`,
    ),
  );
  return events
    .filter(
      ({ owner, eventType, n }) =>
        n !== null &&
        trackedTypes.has(`${owner}/${eventType}`) &&
        !requestedKeys.has(`${owner}/${eventType}/${n}`),
    )
    .map(({ eventId }) =>
      createFinding("phantom", "I3", eventId, "in the outbox, but nobody wrote it"),
    );
}

/** Reports the outbox rows that are not published, or that are marked as published but never reached RabbitMQ. */
function checkRows({ rows, wire }: Snapshot): Finding[] {
  return rows.flatMap(({ eventId, eventType, published, unroutable, failed, target }) => {
    if (failed)
      return createFinding(
        "lost",
        "I1",
        eventId,
        `${eventType} is marked as never publishable`,
      );
    if (!published)
      return createFinding(
        "pending",
        "I10",
        eventId,
        `${eventType} is not published${unroutable ? " (unroutable)" : ""}`,
      );
    if (wire && target === null && !wire.has(eventId))
      return createFinding(
        "broken",
        "I4",
        eventId,
        `${eventType} is marked as published, and no queue has ever had it`,
      );
    return [];
  });
}

/**
 * Returns the outbox rows that a consumer must receive. The patterns are matched once per event type instead of once
 * per row, because a long run has many rows.
 */
export function selectConsumerRows(
  { name, patterns }: ConsumerFacts,
  rows: readonly RowFacts[],
): RowFacts[] {
  const types = [...new Set(rows.map(({ eventType }) => eventType))];
  const subscribedTypes = new Set(
    types.filter((type) => patterns.some((pattern) => matches(pattern, type))),
  );
  return rows.filter(({ eventType, target }) =>
    target === null ? subscribedTypes.has(eventType) : target === `${name}.q`,
  );
}

/** Checks that a consumer has either handled each of its events exactly once, or has one dead letter for it. */
function checkConsumer(consumer: ConsumerFacts, { rows, queues }: Snapshot): Finding[] {
  const { name, inbox, deadLetters } = consumer;
  const expectedRows = selectConsumerRows(consumer, rows).filter(
    ({ published }) => published,
  );
  const rowsByEventId = new Map(rows.map((row) => [row.eventId, row]));
  const inboxByEventId = new Map(inbox.map((entry) => [entry.eventId, entry]));
  const deadLettersByEventId = Map.groupBy(deadLetters, ({ eventId }) => eventId ?? "");
  const findDeadLetter = (id: string) =>
    deadLetters.find(
      ({ eventId, replayedAs }) => eventId === id || replayedAs.includes(id),
    );
  const findings: Finding[] = [];
  const report = (
    kind: FindingKind,
    invariant: Invariant,
    id: string,
    text: string,
  ): void => void findings.push(createFinding(kind, invariant, id, text, name));

  const missingRows = [
    ...new Map(expectedRows.map((row) => [row.eventId, row])).values(),
  ].filter(({ eventId }) => !inboxByEventId.has(eventId) && !findDeadLetter(eventId));
  // Missing events may still be in the consumer's queues, but only the number of queued messages is known. So that many
  // missing events are reported as pending, and the rest as lost.
  const queuedCount = queues
    .filter((queue) => queue.name.startsWith(`${name}.`))
    .reduce((sum, { messages }) => sum + messages, 0);
  for (const [index, { eventId, eventType }] of missingRows.entries())
    report(
      index < missingRows.length - queuedCount ? "lost" : "pending",
      "I1",
      eventId,
      `${eventType} has neither inbox entry nor dead letter`,
    );
  for (const { key, eventId } of inbox) {
    if (key !== buildInboxKey(name, eventId))
      report("broken", "I6", eventId, `its inbox key is ${key}`);
    if (!rowsByEventId.has(eventId))
      report("phantom", "I3", eventId, "handled, but no outbox has it");
  }
  for (const [eventId, copies] of Map.groupBy(inbox, (entry) => entry.eventId))
    if (copies.length > 1)
      report("doubled", "I2", eventId, `${copies.length} inbox entries`);
  for (const [eventId, copies] of deadLettersByEventId)
    if (eventId !== "" && copies.length > 1)
      report("doubled", "I6", eventId, `${copies.length} dead letters`);
  findings.push(...checkEffects(consumer, rowsByEventId, inboxByEventId));
  findings.push(...checkDeadLetters(consumer, rowsByEventId, inboxByEventId));
  return findings;
}

/**
 * Builds the expected key of an inbox entry. This repeats the library's code on purpose, so that a bug there is found.
 */
const buildInboxKey = (consumer: string, eventId: string): string =>
  `${consumer}/${eventId}`;

function checkEffects(
  { name, effects, hasEffect }: ConsumerFacts,
  rowsByEventId: ReadonlyMap<string, RowFacts>,
  inboxByEventId: ReadonlyMap<string, { handled: boolean }>,
): Finding[] {
  const findings: Finding[] = [];
  const report = (
    kind: FindingKind,
    invariant: Invariant,
    id: string,
    text: string,
  ): void => void findings.push(createFinding(kind, invariant, id, text, name));
  const byEvent = Map.groupBy(effects, ({ eventId }) => eventId);
  for (const [eventId, { handled }] of inboxByEventId) {
    const row = rowsByEventId.get(eventId);
    if (row && handled && hasEffect(row.eventType) && !byEvent.has(eventId))
      report(
        "lost",
        "I6",
        eventId,
        `${row.eventType} is in the inbox, its effect is missing`,
      );
  }
  for (const [eventId, eventEffects] of byEvent) {
    const row = rowsByEventId.get(eventId);
    if (!row) report("phantom", "I3", eventId, "an effect, but no outbox has its event");
    if (!inboxByEventId.has(eventId))
      report("broken", "I6", eventId, "an effect without an inbox entry");
    for (const text of findDuplicateEffects(eventEffects))
      report("doubled", "I2", eventId, text);
    for (const text of findMisplacedEffects(eventEffects, row))
      report("broken", "I9", eventId, text);
  }
  return findings;
}

type Effects = ConsumerFacts["effects"];

const findDuplicateEffects = (effects: Effects): string[] =>
  [...Map.groupBy(effects, ({ part }) => part)].flatMap(([part, copies]) =>
    copies.length > 1 ? [`${copies.length} effects${part ? ` for ${part}` : ""}`] : [],
  );

/** Describes each effect that is stored for a different building than its event. */
const findMisplacedEffects = (effects: Effects, row: RowFacts | undefined): string[] =>
  effects.flatMap(({ buildingId }) =>
    row && buildingId !== null && buildingId !== row.buildingId
      ? [`effect in building ${buildingId}, event in ${row.buildingId}`]
      : [],
  );

function checkDeadLetters(
  { name, deadLetters, attempts }: ConsumerFacts,
  rowsByEventId: ReadonlyMap<string, RowFacts>,
  inboxByEventId: ReadonlyMap<string, unknown>,
): Finding[] {
  const findings: Finding[] = [];
  const report = (
    kind: FindingKind,
    invariant: Invariant,
    id: string,
    text: string,
  ): void => void findings.push(createFinding(kind, invariant, id, text, name));
  for (const { eventId, episode, count } of attempts.filter(
    ({ count }) => count > MAX_ATTEMPTS,
  ))
    report("broken", "I7", eventId, `${count} attempts in episode ${episode}`);
  for (const deadLetter of deadLetters) {
    const { id, eventId, replayedAs, status, version, auditEntries, buildingId } =
      deadLetter;
    const row = rowsByEventId.get(eventId ?? "");
    const isDone = [...replayedAs, eventId].some(
      (candidateId) => candidateId !== null && inboxByEventId.has(candidateId),
    );
    if (status === "resolved" && !isDone)
      report("lost", "I6", id, "resolved, but the inbox does not have it");
    if (status === "replaying" && !isDone)
      report("pending", "I10", id, "replayed, and without an end");
    if (auditEntries !== version)
      report("broken", "I8", id, `${version} changes, ${auditEntries} audit entries`);
    if (row && buildingId !== row.buildingId)
      report(
        "broken",
        "I9",
        id,
        `dead letter of building ${buildingId}, event of ${row.buildingId}`,
      );
  }
  return findings;
}

const MAX_ATTEMPTS = 6;

function checkQuiet({ queues, jobs }: Snapshot): Finding[] {
  return [
    ...queues
      .filter(({ messages }) => messages > 0)
      .map(({ name, messages }) =>
        createFinding("pending", "I10", name, `${messages} messages`),
      ),
    ...jobs.map(({ service, id }) =>
      createFinding("pending", "I10", id, `a job of ${service} that is due`),
    ),
  ];
}
