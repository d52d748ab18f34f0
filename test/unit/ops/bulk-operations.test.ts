/** Tests the decisions of bulk operations on dead letters. */
import { describe, expect, it } from "@jest/globals";
import {
  addRefusals,
  checkSelection,
  checkStop,
  decideNextAction,
  decideWaitOrEnd,
  MAX_UNAVAILABLE_MS,
  markUnavailable,
  UNAVAILABLE_RETRY_MS,
} from "../../../mixins/extras/operations/bulk/model.ts";
import {
  buildChunks,
  type ServiceProgress,
} from "../../../mixins/extras/operations/bulk/repository.ts";

const now = new Date("2026-12-01T12:00:00.000Z");
const later = (ms: number) => new Date(now.getTime() + ms);
const share = (
  service: string,
  fields: Partial<ServiceProgress> = {},
): ServiceProgress => ({
  service,
  ids: null,
  expected: 1,
  selected: 0,
  done: 0,
  refused: 0,
  selecting: false,
  after: null,
  away: null,
  ...fields,
});
const refused = (id: string, code: string, message: string) => ({
  id,
  outcome: "refused" as const,
  code,
  message,
});

describe("next action of a bulk operation", () => {
  it("first selects the dead letters of each service, then processes the chunks", () => {
    const [lab, annex] = [share("lab", { selecting: true }), share("annex")];
    expect(decideNextAction({ status: "selecting", shares: [lab, annex] }, now)).toEqual({
      kind: "select",
      share: lab,
    });
    expect(
      decideNextAction({ status: "running", shares: [share("lab"), annex] }, now),
    ).toEqual({
      kind: "step",
      services: ["lab", "annex"],
      onlyBegunChunks: false,
    });
  });

  it("skips an unavailable service, and retries it shortly afterwards", () => {
    const unavailable = markUnavailable(
      share("lab", { selecting: true }),
      "no answer",
      now,
    );
    const operation = {
      status: "running" as const,
      shares: [unavailable, share("annex")],
    };
    expect(decideNextAction(operation, now)).toMatchObject({
      kind: "step",
      services: ["annex"],
    });
    expect(decideWaitOrEnd(operation, 0, now)).toEqual({
      kind: "wait",
      until: later(UNAVAILABLE_RETRY_MS),
    });
    expect(decideNextAction({ ...operation, shares: [unavailable] }, now)).toEqual({
      kind: "wait",
      until: later(UNAVAILABLE_RETRY_MS),
    });
    expect(decideNextAction(operation, later(UNAVAILABLE_RETRY_MS))).toMatchObject({
      kind: "select",
    });
  });

  it("stops with a reason once a service has been unavailable for an hour", () => {
    const firstFailure = markUnavailable(share("lab"), "no answer", now);
    const secondFailure = markUnavailable(firstFailure, "still none", later(1_000));
    expect(secondFailure.away?.since).toEqual(now);
    expect(
      decideNextAction(
        { status: "running", shares: [secondFailure] },
        later(MAX_UNAVAILABLE_MS + 1),
      ),
    ).toEqual({
      kind: "end",
      status: "stopped",
      note: expect.stringContaining("lab has not answered for an hour"),
    });
  });

  it("after a stop request, finishes only the chunks that have begun", () => {
    const shares = [share("lab", { selecting: true })];
    expect(decideNextAction({ status: "stopping", shares }, now)).toEqual({
      kind: "step",
      services: ["lab"],
      onlyBegunChunks: true,
    });
    expect(decideWaitOrEnd({ status: "stopping", shares }, 0, now)).toMatchObject({
      kind: "end",
      status: "stopped",
    });
  });

  it("ends as done when nothing is left", () => {
    const operation = { status: "running" as const, shares: [share("lab")] };
    expect(decideWaitOrEnd(operation, 0, now)).toMatchObject({
      kind: "end",
      status: "done",
    });
  });
});

describe("summary of rejections", () => {
  it("counts rejections by code, most frequent first, with a few distinct example messages", () => {
    const initialReasons = addRefusals(
      [],
      [refused("lab:1", "A", "one"), refused("lab:2", "B", "two")],
    );
    const laterRefusals = [3, 4, 5, 6, 7].map((n) =>
      refused(`lab:${n}`, "B", n === 3 ? "two" : `message ${n}`),
    );
    expect(
      addRefusals(initialReasons, [
        ...laterRefusals,
        { id: "lab:8", outcome: "done", code: null, message: null },
      ]),
    ).toEqual([
      {
        code: "B",
        count: 6,
        examples: [
          { id: "lab:2", message: "two" },
          { id: "lab:4", message: "message 4" },
          { id: "lab:5", message: "message 5" },
        ],
      },
      { code: "A", count: 1, examples: [{ id: "lab:1", message: "one" }] },
    ]);
  });

  it("limits the number of codes, while still counting every rejection", () => {
    const reasons = addRefusals(
      [],
      Array.from({ length: 1_000 }, (_, n) => refused(`lab:${n}`, `CODE_${n}`, "no")),
    );
    expect(reasons.length).toBeLessThanOrEqual(51);
    expect(reasons[0]).toMatchObject({ code: "OTHERS" });
    expect(reasons.reduce((sum, { count }) => sum + count, 0)).toBe(1_000);
  });
});

describe("selection of dead letters", () => {
  it.each([
    [{}, "/filter"],
    [{ filter: { status: "open" as const } }, "/filter"],
    [{ ids: ["lab:1"], filter: { consumer: "lab" } }, "/filter"],
    [{ ids: ["lab:1"], limit: 3 }, "/limit"],
    [{ filter: { consumer: "lab" }, until: "2026-12-01T12:00:00.001Z" }, "/until"],
  ])("rejects the selection %j with an error at %s", (selection, path) => {
    expect(() => checkSelection(selection, now)).toThrow(
      expect.objectContaining({
        code: "SELECTION_INVALID",
        data: { errors: [expect.objectContaining({ path })] },
      }),
    );
  });

  it("splits a selection into chunks of at most 100, continuing the numbering", () => {
    const deadLetters = Array.from({ length: 250 }, (_, n) => ({
      id: `lab:${n}`,
      episode: 1,
    }));
    const chunks = buildChunks({ _id: "op", chunks: 7 }, "lab", deadLetters, now);
    expect(
      chunks.map(({ _id, letters: chunkItems }) => [_id, chunkItems.length]),
    ).toEqual([
      ["op/00000007", 100],
      ["op/00000008", 100],
      ["op/00000009", 50],
    ]);
  });
});

describe("stopping a bulk operation", () => {
  it.each([
    ["done", /already ended at 2026-12-01T12:00:00.000Z/],
    ["stopped", /already stopped by zoe/],
    ["stopping", /already being stopped by zoe/],
  ] as const)("rejects stopping an operation that is already %s", (status, message) => {
    expect(() => checkStop({ status, stoppedBy: "zoe", endedAt: now })).toThrow(message);
  });
});
