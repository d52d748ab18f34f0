/**
 * Tests the safeguards of a bulk replay: a few trial messages first (the canary), a rate limit, and a pause after
 * failures.
 */
import { beforeEach, describe, expect, it } from "@jest/globals";
import type { Static } from "typebox";
import { waitFor } from "#harness/waits";
import { DEAD_LETTER_AUDIT } from "../../../mixins/dead-letters/dead-letter.ts";
import type {
  BulkDetail,
  BulkView,
} from "../../../mixins/extras/operations/bulk/schemas.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { startLab } from "./lab.ts";
import { insertDeadLetters } from "./steps.ts";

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
const showOperation = (id: string) => lab.ask<Detail>("ops.showBulk", { id });
function waitForOperation(
  id: string,
  description: string,
  condition: (operation: Detail) => boolean,
) {
  let last: Detail | undefined;
  return waitFor(
    async () => {
      // A 503 is ignored, because it only asks the client to retry, and an overloaded machine can cause one.
      last = await showOperation(id).catch((error) =>
        error.status === 503 ? last : Promise.reject(error),
      );
      return last && condition(last) ? last : undefined;
    },
    // On a busy machine, hundreds of dead letters take longer than the default deadline.
    {
      deadlineMs: 120_000,
      message: () => `${description}, but the operation is ${JSON.stringify(last)}`,
    },
  );
}
const waitForStatus = (id: string, status: string) =>
  waitForOperation(id, status, (operation) => operation.status === status);

describe("staged bulk replay", () => {
  it("a trial dead letter is replayed first; if it fails, the rest wait until the operator resumes", async () => {
    await insertDeadLetters(lab, 250, "CANARY", { size: "x" });
    await insertDeadLetters(lab, 30, "CANARY", { size: 1 });
    lab.fail.code = "STILL_BROKEN";
    const { id } = await start("CANARY", { canary: 2, stopAfterFailures: 5 });
    const paused = await waitForStatus(id, "paused");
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
    await waitForOperation(id, "both canaries back", ({ became }) => became?.open === 2);
    lab.fail.code = null;
    expect(await lab.ask("ops.resumeBulk", { id })).toMatchObject({
      pausedBy: null,
      note: null,
    });
    await expect(lab.ask("ops.resumeBulk", { id })).rejects.toMatchObject({
      status: 409,
      message: expect.stringContaining("already running"),
    });
    expect(await waitForStatus(id, "done")).toMatchObject({
      selected: 280,
      done: 30,
      refused: 250,
    });
    const ended = await waitForOperation(
      id,
      "28 handled",
      ({ became }) => became?.resolved === 28,
    );
    expect(ended.became).toMatchObject({ replaying: 0, resolved: 28 });
  });

  it("replays small dead letters in batches, and a large one in its own transaction", async () => {
    await insertDeadLetters(lab, 500, "MANY", { size: 1 });
    await insertDeadLetters(lab, 1, "MANY", { size: 1, note: "x".repeat(20_000) });
    const { id } = await start("MANY", { stopAfterFailures: 1 });
    await waitForOperation(id, "all handled", ({ became }) => became?.resolved === 501);
    const audit = lab.db.collection(DEAD_LETTER_AUDIT);
    const sent = { "detail.operationId": id };
    expect(await audit.countDocuments(sent)).toBe(501);
    expect(await audit.distinct("at", sent)).toHaveLength(6);
  });

  it("respects the rate limit", async () => {
    await insertDeadLetters(lab, 12, "SLOWLY", { size: 1 });
    const startedAt = performance.now();
    const { id } = await start("SLOWLY", { rate: 4 });
    expect(await waitForStatus(id, "done")).toMatchObject({ done: 12, rate: 4 });
    // The rate lets four through at once, and the last four two seconds later.
    expect(performance.now() - startedAt).toBeGreaterThan(2_000);
  });

  it("a paused replay can be stopped, and can't be resumed afterwards", async () => {
    await insertDeadLetters(lab, 5, "HELD", { size: 1 });
    const { id } = await start("HELD", { rate: 0.1 });
    await waitForOperation(id, "one sent", ({ done }) => done === 1);
    expect(await lab.ask("ops.pauseBulk", { id }, "zoe")).toMatchObject({
      status: "paused",
      pausedBy: "zoe",
    });
    await lab.ask("ops.stopBulk", { id });
    expect(await waitForStatus(id, "stopped")).toMatchObject({
      done: 1,
      left: 4,
      pausedBy: null,
    });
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
  ])("rejects the invalid options %j", async (params) => {
    await insertDeadLetters(lab, 1, "REFUSED", { size: 1 });
    await expect(start("REFUSED", params)).rejects.toMatchObject({ status: 422 });
  });
});
