/** Tests that the fault suite's checker detects every kind of violated delivery invariant. */

import { describe, expect, it } from "@jest/globals";
import {
  type ConsumerFacts,
  checkSnapshot,
  type DeadLetterFacts,
  formatVerdict,
  isClean,
  type RowFacts,
  type Snapshot,
} from "../../proof/faults/lib/checker.ts";
import { toCountedEffects } from "../../proof/faults/lib/effects.ts";

const row = (eventId: string, fields: Partial<RowFacts> = {}): RowFacts => ({
  id: eventId,
  eventId,
  eventType: "probe.happened",
  owner: "probe",
  published: true,
  unroutable: false,
  failed: false,
  target: null,
  aggregateId: null,
  causationId: null,
  n: Number(eventId.slice(1)),
  buildingId: "b1",
  ...fields,
});

const deadLetter = (
  eventId: string,
  fields: Partial<DeadLetterFacts> = {},
): DeadLetterFacts => ({
  id: `alpha:${eventId}`,
  eventId,
  replayedAs: [],
  status: "open",
  code: "POISON",
  attempts: 6,
  version: 1,
  buildingId: "b1",
  auditEntries: 1,
  ...fields,
});

/**
 * Builds a snapshot in which the events `e1` and `e2` were written, published and handled once. Tests that need another
 * event add `e3`.
 */
function healthySnapshot(): Snapshot & { alpha: ConsumerFacts } {
  const eventIds = ["e1", "e2"];
  const alpha: ConsumerFacts = {
    name: "alpha",
    patterns: ["probe.*"],
    inbox: eventIds.map((eventId) => ({
      key: `alpha/${eventId}`,
      eventId,
      handled: true,
    })),
    effects: eventIds.map((eventId) => ({ eventId, part: "", buildingId: "b1" })),
    hasEffect: () => true,
    deadLetters: [],
    attempts: [],
  };
  return {
    writes: eventIds.map((eventId) => ({
      owner: "probe",
      eventType: "probe.happened",
      state: "accepted" as const,
      eventId,
      n: Number(eventId.slice(1)),
    })),
    rows: eventIds.map((eventId) => row(eventId)),
    consumers: [alpha],
    queues: [{ name: "alpha.q", messages: 0 }],
    jobs: [],
    wire: new Map(eventIds.map((eventId) => [eventId, 1])),
    tokens: [],
    books: [],
    alpha,
  };
}

/** Applies `corrupt` to a healthy snapshot, and returns the checker's findings as `invariant kind consumer id`. */
function findViolations(
  corrupt: (snapshot: ReturnType<typeof healthySnapshot>) => void,
): string[] {
  const snapshot = healthySnapshot();
  corrupt(snapshot);
  const { findings } = checkSnapshot(snapshot);
  return findings.map(
    ({ invariant, kind, consumer, id }) =>
      `${invariant} ${kind} ${consumer ?? "-"} ${id}`,
  );
}
const acceptedWrite = (n: number, eventId?: string) => ({
  owner: "probe",
  eventType: "probe.happened",
  state: "accepted" as const,
  n,
  ...(eventId !== undefined && { eventId }),
});

describe("invariant checker of the fault suite", () => {
  it("reports nothing for a healthy system", () => {
    const verdict = checkSnapshot(healthySnapshot());
    expect(isClean(verdict)).toBe(true);
    expect(formatVerdict(verdict)).toBe("lost 0, doubled 0, phantom 0, pending 0");
    expect(verdict).toMatchObject({ accepted: 2, events: 2, effects: 2 });
  });

  it("reports an inconsistent ledger", () => {
    expect(
      findViolations(({ books }) =>
        (books as string[]).push("The entry e adds up to 1."),
      ),
    ).toEqual(["L1 broken - the books"]);
  });

  it("reports an accepted write without an outbox row as lost", () => {
    expect(
      findViolations(({ writes }) => (writes as object[]).push(acceptedWrite(3, "e3"))),
    ).toEqual(["I1 lost - e3"]);
  });

  it("reports an event that was neither handled nor dead-lettered as lost", () => {
    const corrupt = ({ alpha }: ReturnType<typeof healthySnapshot>) => {
      alpha.inbox.pop();
      alpha.effects.pop();
    };
    expect(findViolations(corrupt)).toEqual(["I1 lost alpha e2"]);
  });

  it("reports a handled event without an effect as lost", () => {
    expect(findViolations(({ alpha }) => alpha.effects.pop())).toEqual([
      "I6 lost alpha e2",
    ]);
  });

  it("reports a duplicated effect of an event, but accepts an effect that consists of several distinct parts", () => {
    expect(
      findViolations(({ alpha }) =>
        alpha.effects.push({ eventId: "e1", part: "", buildingId: null }),
      ),
    ).toEqual(["I2 doubled alpha e1"]);
    expect(
      findViolations(({ alpha }) =>
        alpha.effects.push({ eventId: "e1", part: "ann/email", buildingId: null }),
      ),
    ).toEqual([]);
  });

  it("reports an event that a counting consumer has counted twice or not at all", () => {
    const checkWithCount = (count: number) =>
      findViolations(({ alpha }) => {
        alpha.effects = toCountedEffects(
          [{ _id: "e1" }, { _id: "e2" }],
          count,
          "2026-11-26||probe.happened",
        );
      });
    expect(checkWithCount(2)).toEqual([]);
    expect(checkWithCount(3)).toEqual(["I2 doubled alpha e2"]);
    expect(checkWithCount(1)).toEqual(["I6 lost alpha e2"]);
  });

  it("reports a write with two outbox rows as a duplicate", () => {
    expect(findViolations(({ rows }) => rows.push(row("e1", { id: "again" })))).toEqual([
      "I2 doubled - e1",
    ]);
  });

  it("reports effects and inbox entries of an event that was never committed", () => {
    const corrupt = ({ alpha }: ReturnType<typeof healthySnapshot>) => {
      alpha.inbox.push({ key: "alpha/e9", eventId: "e9", handled: true });
      alpha.effects.push({ eventId: "e9", part: "", buildingId: null });
    };
    expect(findViolations(corrupt)).toEqual([
      "I3 phantom alpha e9",
      "I3 phantom alpha e9",
    ]);
  });

  it("reports an outbox row for a rejected write, and a row without any write", () => {
    expect(
      findViolations(({ writes }) =>
        Object.assign(writes[0] as object, { state: "refused" }),
      ),
    ).toEqual(["I3 phantom - e1"]);
    expect(findViolations(({ writes }) => (writes as object[]).pop())).toEqual([
      "I3 phantom - e2",
    ]);
  });

  it("accepts a write with an unknown outcome, with or without an outbox row", () => {
    const makeWriteUncertain = ({ writes }: ReturnType<typeof healthySnapshot>) => {
      const { eventId: _, ...uncertain } = acceptedWrite(2, "e2");
      (writes as object[]).splice(1, 1, { ...uncertain, state: "uncertain" });
    };
    expect(findViolations(makeWriteUncertain)).toEqual([]);
    expect(
      findViolations(({ writes }) =>
        (writes as object[]).push({ ...acceptedWrite(7), state: "uncertain" }),
      ),
    ).toEqual([]);
  });

  it("reports a row marked as published that never reached RabbitMQ", () => {
    expect(
      findViolations((snapshot) =>
        Object.assign(snapshot, { wire: new Map([["e1", 1]]) }),
      ),
    ).toEqual(["I4 broken - e2"]);
  });

  it("includes violations found by the resume token check", () => {
    const finding = {
      kind: "broken",
      invariant: "I5",
      id: "e1",
      consumer: null,
      text: "passed",
    } as const;
    expect(findViolations(({ tokens }) => tokens.push(finding))).toEqual([
      "I5 broken - e1",
    ]);
  });

  it("reports an inbox key without the consumer's name, and an effect without an inbox entry", () => {
    expect(
      findViolations(({ alpha }) =>
        Object.assign(alpha.inbox[0] as object, { key: "e1" }),
      ),
    ).toEqual(["I6 broken alpha e1"]);
    const addEffectWithoutInbox = ({
      alpha,
      rows,
      writes,
      wire,
    }: ReturnType<typeof healthySnapshot>) => {
      rows.push(row("e3"));
      (writes as object[]).push(acceptedWrite(3, "e3"));
      (wire as Map<string, number>).set("e3", 1);
      alpha.deadLetters.push(deadLetter("e3"));
      alpha.effects.push({ eventId: "e3", part: "", buildingId: "b1" });
    };
    expect(findViolations(addEffectWithoutInbox)).toEqual(["I6 broken alpha e3"]);
  });

  it("reports an event that was attempted more than six times", () => {
    expect(
      findViolations(({ alpha }) =>
        alpha.attempts.push({ eventId: "e1", episode: 1, count: 7 }),
      ),
    ).toEqual(["I7 broken alpha e1"]);
  });

  it("reports a dead letter that is duplicated, lacks an audit entry, has the wrong building or has an unfinished replay", () => {
    const checkWithDeadLetters = (...deadLetters: DeadLetterFacts[]) =>
      findViolations(({ alpha, rows, writes, wire }) => {
        rows.push(row("e3"));
        (writes as object[]).push(acceptedWrite(3, "e3"));
        (wire as Map<string, number>).set("e3", 1);
        alpha.deadLetters.push(...deadLetters);
      });
    expect(checkWithDeadLetters(deadLetter("e3"))).toEqual([]);
    expect(
      checkWithDeadLetters(deadLetter("e3", { version: 3, auditEntries: 2 })),
    ).toEqual(["I8 broken alpha alpha:e3"]);
    expect(checkWithDeadLetters(deadLetter("e3", { buildingId: "b2" }))).toEqual([
      "I9 broken alpha alpha:e3",
    ]);
    expect(
      checkWithDeadLetters(deadLetter("e3"), deadLetter("e3", { id: "alpha:other" })),
    ).toEqual(["I6 doubled alpha e3"]);
    expect(checkWithDeadLetters(deadLetter("e3", { status: "replaying" }))).toEqual([
      "I10 pending alpha alpha:e3",
    ]);
    expect(checkWithDeadLetters(deadLetter("e3", { status: "resolved" }))).toEqual([
      "I6 lost alpha alpha:e3",
    ]);
  });

  it("reports an effect in a different building than its event", () => {
    expect(
      findViolations(({ alpha }) =>
        Object.assign(alpha.effects[0] as object, { buildingId: "b2" }),
      ),
    ).toEqual(["I9 broken alpha e1"]);
  });

  it("reports leftover outbox rows, queued messages and jobs as pending", () => {
    const corrupt = ({
      rows,
      queues,
      jobs,
      writes,
    }: ReturnType<typeof healthySnapshot>) => {
      rows.push(row("e3", { published: false }));
      (writes as object[]).push(acceptedWrite(3, "e3"));
      queues.push({ name: "alpha.retry.1s", messages: 2 });
      jobs.push({ service: "tickets", id: "sla/1" });
    };
    expect(findViolations(corrupt)).toEqual([
      "I10 pending - e3",
      "I10 pending - alpha.retry.1s",
      "I10 pending - sla/1",
    ]);
  });

  it("the formatted verdict lists each finding with its ids", () => {
    const snapshot = healthySnapshot();
    snapshot.alpha.effects.pop();
    expect(formatVerdict(checkSnapshot(snapshot))).toBe(
      "lost 1, doubled 0, phantom 0, pending 0\n  I6 lost: alpha, e2: probe.happened is in the inbox, its effect is missing",
    );
  });

  it("the formatted verdict warns if the system was still busy while its state was read", () => {
    const verdict = { ...checkSnapshot(healthySnapshot()), moving: "queues: alpha.q 3" };
    expect(formatVerdict(verdict)).toBe(
      "lost 0, doubled 0, phantom 0, pending 0\n  read while it still moved: queues: alpha.q 3",
    );
  });
});
