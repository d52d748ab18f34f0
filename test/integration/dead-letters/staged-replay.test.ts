/** Replays of many that go carefully: a canary first, a rate, a pause when failures return. */
import { beforeEach, describe, expect, it } from "@jest/globals";
import type { Static } from "typebox";
import { DEAD_LETTER_AUDIT } from "../../../mixins/dead-letters/dead-letter.ts";
import type { BulkDetail, BulkView } from "../../../mixins/operations/bulk/schemas.ts";
import { waitFor } from "../../../proof/world/waits.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { startLab } from "./lab.ts";
import { crowd } from "./steps.ts";

type Detail = Static<typeof BulkDetail>;

const lab = await setUp(async (defer) => {
  const lab = await startLab();
  defer(() => lab.dispose());
  return lab;
});

beforeEach(() => {
  lab.fail.code = null;
});

const start = (code: string, params: object) =>
  lab.ask<BulkView>("ops.startReplay", {
    filter: { fingerprint: `lab|${code}|thing.made` },
    ...params,
  });
const shown = (id: string) => lab.ask<Detail>("ops.showBulk", { id });
function until(id: string, what: string, holds: (operation: Detail) => boolean) {
  let last: Detail | undefined;
  return waitFor(
    async () => {
      // A 503 asks the client to try again, and a starved machine gives one.
      last = await shown(id).catch((error) =>
        error.status === 503 ? last : Promise.reject(error),
      );
      return last && holds(last) ? last : undefined;
    },
    // Hundreds of letters take a busy machine longer than the default allows.
    {
      deadlineMs: 120_000,
      message: () => `${what}, but the operation is ${JSON.stringify(last)}`,
    },
  );
}
const is = (id: string, status: string) =>
  until(id, status, (operation) => operation.status === status);

describe("a careful replay", () => {
  it("sends its canary alone, whatever is refused before it, pauses when that fails again, and goes on when it is resumed", async () => {
    await crowd(lab, 250, "CANARY", { size: "x" });
    await crowd(lab, 30, "CANARY", { size: 1 });
    lab.fail.code = "STILL_BROKEN";
    const { id } = await start("CANARY", { canary: 2, stopAfterFailures: 5 });
    const paused = await is(id, "paused");
    expect(paused).toMatchObject({
      done: 2,
      refused: 250,
      left: 28,
      canary: 2,
      pausedBy: "system:ops",
      endedAt: null,
    });
    expect(paused.note).toContain("failed again");
    await expect(lab.ask("ops.pauseBulk", { id })).rejects.toMatchObject({
      status: 409,
      code: "BULK_STATE",
    });

    // The first failure pauses the replay, while the other canary may still have an attempt left.
    await until(id, "both canaries back", ({ became }) => became?.open === 2);
    lab.fail.code = null;
    expect(await lab.ask("ops.resumeBulk", { id })).toMatchObject({
      pausedBy: null,
      note: null,
    });
    await expect(lab.ask("ops.resumeBulk", { id })).rejects.toMatchObject({
      status: 409,
      message: expect.stringContaining("already running"),
    });
    expect(await is(id, "done")).toMatchObject({ selected: 280, done: 30, refused: 250 });
    const ended = await until(id, "28 handled", ({ became }) => became?.resolved === 28);
    expect(ended.became).toMatchObject({ replaying: 0, resolved: 28 });
  });

  it("sends the small letters of a step in one transaction, and a large one alone", async () => {
    await crowd(lab, 500, "MANY", { size: 1 });
    await crowd(lab, 1, "MANY", { size: 1, note: "x".repeat(20_000) });
    const { id } = await start("MANY", { stopAfterFailures: 1 });
    await until(id, "all handled", ({ became }) => became?.resolved === 501);
    const audit = lab.db.collection(DEAD_LETTER_AUDIT);
    const sent = { "detail.operationId": id };
    expect(await audit.countDocuments(sent)).toBe(501);
    expect(await audit.distinct("at", sent)).toHaveLength(6);
  });

  it("keeps to its rate", async () => {
    await crowd(lab, 12, "SLOWLY", { size: 1 });
    const since = performance.now();
    const { id } = await start("SLOWLY", { rate: 4 });
    expect(await is(id, "done")).toMatchObject({ done: 12, rate: 4 });
    // The rate lets four through at once, and the last four two seconds later.
    expect(performance.now() - since).toBeGreaterThan(2_000);
  });

  it("is stopped while it is paused, and does not go on after that", async () => {
    await crowd(lab, 5, "HELD", { size: 1 });
    const { id } = await start("HELD", { rate: 0.1 });
    await until(id, "one sent", ({ done }) => done === 1);
    expect(await lab.ask("ops.pauseBulk", { id }, "zoe")).toMatchObject({
      status: "paused",
      pausedBy: "zoe",
    });
    await lab.ask("ops.stopBulk", { id });
    expect(await is(id, "stopped")).toMatchObject({ done: 1, left: 4, pausedBy: null });
    await expect(lab.ask("ops.resumeBulk", { id })).rejects.toMatchObject({
      status: 409,
      message: expect.stringContaining("Start another operation"),
    });
  });

  it.each([
    [{ rate: 0 }],
    [{ canary: 0 }],
    [{ stopAfterFailures: 0 }],
    [{ canary: 1, dryRun: true }],
  ])("%j is refused", async (params) => {
    await crowd(lab, 1, "REFUSED", { size: 1 });
    await expect(start("REFUSED", params)).rejects.toMatchObject({ status: 422 });
  });
});
