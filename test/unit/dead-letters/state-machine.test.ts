/** Tests the state machine of dead letters and the conditions for a replay. */
import { describe, expect, it } from "@jest/globals";
import { type AppError, checkVersion } from "#backbone/basics";
import { type DeadLetter, parseConsumer } from "#backbone/operations";
import type { DeadLetterStatus } from "../../../mixins/dead-letters/dead-letter.ts";
import {
  DeadLetterStateError,
  InboxExpiredError,
  NotReplayableError,
  ReplayUnderWayError,
} from "../../../mixins/dead-letters/errors.ts";
import {
  decideReplay,
  listAllowedVerbs,
  nextStatus,
  type ReplayConditions,
  type Verb,
} from "../../../mixins/dead-letters/model.ts";

const now = new Date("2026-03-01T12:00:00Z");
const deadLetter = (status: DeadLetterStatus, firstFailedAt = now) =>
  ({ status, firstFailedAt, version: 3 }) as DeadLetter;
const validConditions: ReplayConditions = {
  contract: { ok: true, code: null, message: null },
  inboxRetentionDays: 30,
  force: false,
  newEventId: false,
  now,
};

const EXPECTED: Record<DeadLetterStatus, Partial<Record<Verb, DeadLetterStatus>>> = {
  open: { edit: "open", replay: "replaying", discard: "discarded" },
  replaying: {},
  discarded: { restore: "open" },
  resolved: {},
};
const VERBS: Verb[] = ["edit", "replay", "discard", "restore"];
const cases = (Object.keys(EXPECTED) as DeadLetterStatus[]).flatMap((status) =>
  VERBS.map((verb) => ({ status, verb, to: EXPECTED[status][verb] })),
);

describe("dead letter state machine", () => {
  it.each(cases.filter(({ to }) => to !== undefined))(
    "$verb changes the status from $status to $to",
    ({ status, verb, to }) => {
      expect(nextStatus(status, verb)).toBe(to);
    },
  );

  it.each(cases.filter(({ to }) => to === undefined))(
    "rejects $verb in the status $status with 409, and lists the allowed actions",
    ({ status, verb }) => {
      expect(() => nextStatus(status, verb)).toThrow(DeadLetterStateError);
      try {
        nextStatus(status, verb);
      } catch (error) {
        const { data, message, status: http } = error as AppError;
        expect(http).toBe(409);
        expect(data).toEqual({ status, legal: listAllowedVerbs(status) });
        for (const legal of listAllowedVerbs(status)) expect(message).toContain(legal);
      }
    },
  );
});

describe("replaying a dead letter", () => {
  it("rejects a body that the consumer would reject again, and gives the reason", () => {
    const contract = {
      ok: false,
      code: "NOT_JSON",
      message: "The body is not JSON.",
    } as const;
    expect(() =>
      decideReplay(deadLetter("open"), { ...validConditions, contract }),
    ).toThrow(NotReplayableError);
    expect(() =>
      decideReplay(deadLetter("open"), { ...validConditions, contract }),
    ).toThrow(/NOT_JSON.*Edit it first/);
  });

  it("rejects a dead letter older than the inbox retention, unless forced", () => {
    const old = deadLetter("open", new Date("2026-01-29T11:00:00Z"));
    expect(() => decideReplay(old, validConditions)).toThrow(InboxExpiredError);
    expect(decideReplay(old, { ...validConditions, force: true })).toBe("replaying");
    expect(
      decideReplay(deadLetter("open", new Date("2026-01-31T12:00:00Z")), validConditions),
    ).toBe("replaying");
  });

  it("restarting a replay that is in progress requires `force`, and can't use a new event id", () => {
    expect(() => decideReplay(deadLetter("replaying"), validConditions)).toThrow(
      DeadLetterStateError,
    );
    expect(
      decideReplay(deadLetter("replaying"), { ...validConditions, force: true }),
    ).toBe("replaying");
    expect(() =>
      decideReplay(deadLetter("replaying"), {
        ...validConditions,
        force: true,
        newEventId: true,
      }),
    ).toThrow(ReplayUnderWayError);
  });

  it.each(["resolved", "discarded"] as const)(
    "rejects even a forced replay of a %s dead letter",
    (status) => {
      expect(() =>
        decideReplay(deadLetter(status), { ...validConditions, force: true }),
      ).toThrow(DeadLetterStateError);
    },
  );
});

describe("optimistic locking of dead letters", () => {
  it("rejects an outdated version, and skips the check if no version is given", () => {
    expect(() => checkVersion({ version: 3 }, 2)).toThrow(/version 3, not 2/);
    expect(() => checkVersion({ version: 3 }, 3)).not.toThrow();
    expect(() => checkVersion({ version: 3 }, undefined)).not.toThrow();
  });
});

describe("dead letter ids", () => {
  it.each([
    ["search:0198c0de-0000-7000-8000-000000000001", "search"],
    ["ai:sha256-00ff", "ai"],
    ["search/0198c0de", undefined],
    ["search:", undefined],
    [":x", undefined],
    ["search:../x", undefined],
    ["nonsense", undefined],
  ])("the id %s belongs to the consumer %s", (id, consumer) => {
    expect(parseConsumer(id)).toBe(consumer);
  });
});
