/**
 * The checker: compares the ledger with outbox rows, inboxes, effects, dead letters, queues and jobs by the invariants
 * I1 to I10 and L1, one by one. Pure: it gets a snapshot that was taken after the faults had stopped.
 */
import { matches } from "#backbone/support";
import type { Write } from "./ledger.ts";

export interface RowFacts {
  id: string;
  eventId: string;
  eventType: string;
  owner: string;
  published: boolean;
  unroutable: boolean;
  failed: boolean;
  /** The target queue of a replay; null for app.events. */
  target: string | null;
  aggregateId: string | null;
  causationId: string | null;
  /** The number in the payload. */
  n: number | null;
  buildingId: string | null;
}

export interface EffectFacts {
  eventId: string;
  /** Tells several effects of one event apart (a notification for each user and channel). */
  part: string;
  buildingId: string | null;
}

export interface LetterFacts {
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
  /** Binding patterns. */
  patterns: readonly string[];
  inbox: { key: string; eventId: string; handled: boolean }[];
  /** Effects of the event types for which `leaves` is true. */
  effects: EffectFacts[];
  /** Does a handled event of this type leave an effect that is counted? */
  leaves: (eventType: string) => boolean;
  letters: LetterFacts[];
  /** Failed attempts on record. */
  attempts: { eventId: string; episode: number; count: number }[];
}

export interface Snapshot {
  writes: readonly Write[];
  rows: RowFacts[];
  consumers: ConsumerFacts[];
  /** The depth of each queue. */
  queues: { name: string; messages: number }[];
  /** Jobs that are due and not done. */
  jobs: { service: string; id: string }[];
  /** How many copies of each event the wire tap saw; null without a tap. */
  wire: ReadonlyMap<string, number> | null;
  /** Findings on saved resume tokens, gathered while faults were going on. */
  tokens: Finding[];
  /** Accounting inconsistencies (`bookFaults`). */
  books: readonly string[];
}

export type Kind = "lost" | "doubled" | "phantom" | "pending" | "broken";
export type Invariant =
  | "I1"
  | "I2"
  | "I3"
  | "I4"
  | "I5"
  | "I6"
  | "I7"
  | "I8"
  | "I9"
  | "I10"
  | "L1";

export interface Finding {
  kind: Kind;
  invariant: Invariant;
  /** The eventId, or another identifier. */
  id: string;
  consumer: string | null;
  text: string;
}

export interface Verdict {
  lost: number;
  doubled: number;
  phantom: number;
  pending: number;
  /** Findings of the other invariants (I4 to I9, L1). */
  broken: number;
  findings: Finding[];
  /**
   * Work still in progress at the deadline. If set, the snapshot may be inconsistent: an effect can be newer than the
   * rows.
   */
  moving?: string;
  /** The numbers of writes, events and effects checked. */
  accepted: number;
  events: number;
  effects: number;
}

export function check(snapshot: Snapshot): Verdict {
  const findings = [
    ...checkWrites(snapshot),
    ...checkRows(snapshot),
    ...snapshot.consumers.flatMap((consumer) => checkConsumer(consumer, snapshot)),
    ...checkQuiet(snapshot),
    ...snapshot.tokens,
    ...snapshot.books.map((text) => finding("broken", "L1", "the books", text)),
  ];
  const count = (kind: Kind): number =>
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

/** Formats `lost 0, doubled 0, phantom 0, pending 0`, followed by any findings. */
export function told(verdict: Verdict, most = 20): string {
  const { lost, doubled, phantom, pending, broken, findings, moving } = verdict;
  const sum = `lost ${lost}, doubled ${doubled}, phantom ${phantom}, pending ${pending}${broken > 0 ? `, otherwise broken ${broken}` : ""}`;
  const lines = findings.slice(0, most).map(line);
  const more = findings.length > most ? [`... and ${findings.length - most} more`] : [];
  const unrest = moving === undefined ? [] : [`  read while it still moved: ${moving}`];
  return [sum, ...unrest, ...lines, ...more].join("\n");
}

const line = ({ kind, invariant, id, consumer, text }: Finding): string =>
  `  ${invariant} ${kind}: ${consumer ? `${consumer}, ` : ""}${id}: ${text}`;

const finding = (
  kind: Kind,
  invariant: Invariant,
  id: string,
  text: string,
  consumer: string | null = null,
) => ({ kind, invariant, id, consumer, text }) satisfies Finding;

/** Checks that each accepted write is in the outbox once, and that no refused write is. */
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
  const rowsOf = ({ owner, eventType, eventId, aggregateId, n }: Write) => {
    if (eventId) return byEvent.get(eventId);
    if (aggregateId) return byAggregate.get(`${eventType}/${aggregateId}`);
    return byNumber.get(`${owner}/${eventType}/${n}`);
  };
  const found: Finding[] = [];
  for (const write of writes) {
    const { state, eventId, aggregateId, n } = write;
    const id = eventId ?? aggregateId ?? `n=${n}`;
    const count = rowsOf(write)?.length ?? 0;
    if (state === "accepted" && count === 0)
      found.push(finding("lost", "I1", id, "accepted, but not in the outbox"));
    if (state === "refused" && count > 0)
      found.push(finding("phantom", "I3", id, "refused, but in the outbox"));
    if (count > 1)
      found.push(finding("doubled", "I2", id, `one write, ${count} outbox rows`));
  }
  return [...found, ...unasked(writes, events)];
}

/** Finds numbered events of a type that the ledger tracks, but for which it has no write. */
function unasked(writes: readonly Write[], events: readonly RowFacts[]): Finding[] {
  const asked = new Set(
    writes.flatMap(({ owner, eventType, n }) =>
      n === undefined ? [] : `${owner}/${eventType}/${n}`,
    ),
  );
  const kinds = new Set(
    writes.flatMap(({ owner, eventType, n }) =>
      n === undefined ? [] : `${owner}/${eventType}`,
    ),
  );
  return events
    .filter(
      ({ owner, eventType, n }) =>
        n !== null &&
        kinds.has(`${owner}/${eventType}`) &&
        !asked.has(`${owner}/${eventType}/${n}`),
    )
    .map(({ eventId }) =>
      finding("phantom", "I3", eventId, "in the outbox, but nobody wrote it"),
    );
}

/** Checks that published rows reached the broker, and reports unpublished ones as pending. */
function checkRows({ rows, wire }: Snapshot): Finding[] {
  return rows.flatMap(({ eventId, eventType, published, unroutable, failed, target }) => {
    if (failed)
      return finding(
        "lost",
        "I1",
        eventId,
        `${eventType} is marked as never publishable`,
      );
    if (!published)
      return finding(
        "pending",
        "I10",
        eventId,
        `${eventType} is not published${unroutable ? " (unroutable)" : ""}`,
      );
    if (wire && target === null && !wire.has(eventId))
      return finding(
        "broken",
        "I4",
        eventId,
        `${eventType} is marked as published, and no queue has ever had it`,
      );
    return [];
  });
}

/** The rows destined for a consumer. Patterns are matched once for each type: a long run has many rows. */
export function rowsFor(
  { name, patterns }: ConsumerFacts,
  rows: readonly RowFacts[],
): RowFacts[] {
  const types = [...new Set(rows.map(({ eventType }) => eventType))];
  const bound = new Set(
    types.filter((type) => patterns.some((pattern) => matches(pattern, type))),
  );
  return rows.filter(({ eventType, target }) =>
    target === null ? bound.has(eventType) : target === `${name}.q`,
  );
}

/** Checks that a consumer has either one effect or one dead letter for every event. */
function checkConsumer(consumer: ConsumerFacts, { rows, queues }: Snapshot): Finding[] {
  const { name, inbox, letters } = consumer;
  const owed = rowsFor(consumer, rows).filter(({ published }) => published);
  const written = new Map(rows.map((row) => [row.eventId, row]));
  const done = new Map(inbox.map((entry) => [entry.eventId, entry]));
  const dead = Map.groupBy(letters, ({ eventId }) => eventId ?? "");
  const letterOf = (id: string) =>
    letters.find(({ eventId, replayedAs }) => eventId === id || replayedAs.includes(id));
  const found: Finding[] = [];
  const add = (kind: Kind, invariant: Invariant, id: string, text: string): void =>
    void found.push(finding(kind, invariant, id, text, name));

  const missing = [...new Map(owed.map((row) => [row.eventId, row])).values()].filter(
    ({ eventId }) => !done.has(eventId) && !letterOf(eventId),
  );
  // Missing events up to the queue depth count as pending; which ones are queued is unknown.
  const waiting = queues
    .filter((queue) => queue.name.startsWith(`${name}.`))
    .reduce((sum, { messages }) => sum + messages, 0);
  for (const [place, { eventId, eventType }] of missing.entries())
    add(
      place < missing.length - waiting ? "lost" : "pending",
      "I1",
      eventId,
      `${eventType} has neither inbox entry nor dead letter`,
    );
  for (const { key, eventId } of inbox) {
    if (key !== inboxKeyOf(name, eventId))
      add("broken", "I6", eventId, `its inbox key is ${key}`);
    if (!written.has(eventId))
      add("phantom", "I3", eventId, "handled, but no outbox has it");
  }
  for (const [eventId, copies] of Map.groupBy(inbox, (entry) => entry.eventId))
    if (copies.length > 1)
      add("doubled", "I2", eventId, `${copies.length} inbox entries`);
  for (const [eventId, copies] of dead)
    if (eventId !== "" && copies.length > 1)
      add("doubled", "I6", eventId, `${copies.length} dead letters`);
  found.push(...checkEffects(consumer, written, done));
  found.push(...checkLetters(consumer, written, done));
  return found;
}

/** Duplicated on purpose: the checker must not trust the code that it checks. */
const inboxKeyOf = (consumer: string, eventId: string): string =>
  `${consumer}/${eventId}`;

function checkEffects(
  { name, effects, leaves }: ConsumerFacts,
  written: ReadonlyMap<string, RowFacts>,
  done: ReadonlyMap<string, { handled: boolean }>,
): Finding[] {
  const found: Finding[] = [];
  const add = (kind: Kind, invariant: Invariant, id: string, text: string): void =>
    void found.push(finding(kind, invariant, id, text, name));
  const byEvent = Map.groupBy(effects, ({ eventId }) => eventId);
  for (const [eventId, { handled }] of done) {
    const row = written.get(eventId);
    if (row && handled && leaves(row.eventType) && !byEvent.has(eventId))
      add(
        "lost",
        "I6",
        eventId,
        `${row.eventType} is in the inbox, its effect is missing`,
      );
  }
  for (const [eventId, parts] of byEvent) {
    const row = written.get(eventId);
    if (!row) add("phantom", "I3", eventId, "an effect, but no outbox has its event");
    if (!done.has(eventId))
      add("broken", "I6", eventId, "an effect without an inbox entry");
    for (const text of doubledParts(parts)) add("doubled", "I2", eventId, text);
    for (const text of strayParts(parts, row)) add("broken", "I9", eventId, text);
  }
  return found;
}

type Effects = ConsumerFacts["effects"];

const doubledParts = (effects: Effects): string[] =>
  [...Map.groupBy(effects, ({ part }) => part)].flatMap(([part, copies]) =>
    copies.length > 1 ? [`${copies.length} effects${part ? ` for ${part}` : ""}`] : [],
  );

/** Finds effects in a different building from their event. */
const strayParts = (effects: Effects, row: RowFacts | undefined): string[] =>
  effects.flatMap(({ buildingId }) =>
    row && buildingId !== null && buildingId !== row.buildingId
      ? [`effect in building ${buildingId}, event in ${row.buildingId}`]
      : [],
  );

function checkLetters(
  { name, letters, attempts }: ConsumerFacts,
  written: ReadonlyMap<string, RowFacts>,
  done: ReadonlyMap<string, unknown>,
): Finding[] {
  const found: Finding[] = [];
  const add = (kind: Kind, invariant: Invariant, id: string, text: string): void =>
    void found.push(finding(kind, invariant, id, text, name));
  for (const { eventId, episode, count } of attempts.filter(
    ({ count }) => count > MOST_ATTEMPTS,
  ))
    add("broken", "I7", eventId, `${count} attempts in episode ${episode}`);
  for (const letter of letters) {
    const { id, eventId, replayedAs, status, version, auditEntries, buildingId } = letter;
    const row = written.get(eventId ?? "");
    const isDone = [...replayedAs, eventId].some((one) => one !== null && done.has(one));
    if (status === "resolved" && !isDone)
      add("lost", "I6", id, "resolved, but the inbox does not have it");
    if (status === "replaying" && !isDone)
      add("pending", "I10", id, "replayed, and without an end");
    if (auditEntries !== version)
      add("broken", "I8", id, `${version} changes, ${auditEntries} audit entries`);
    if (row && buildingId !== row.buildingId)
      add(
        "broken",
        "I9",
        id,
        `dead letter of building ${buildingId}, event of ${row.buildingId}`,
      );
  }
  return found;
}

const MOST_ATTEMPTS = 6;

function checkQuiet({ queues, jobs }: Snapshot): Finding[] {
  return [
    ...queues
      .filter(({ messages }) => messages > 0)
      .map(({ name, messages }) =>
        finding("pending", "I10", name, `${messages} messages`),
      ),
    ...jobs.map(({ service, id }) =>
      finding("pending", "I10", id, `a job of ${service} that is due`),
    ),
  ];
}
