/**
 * Tests bulk replay, discard and restore of dead letters. An operation fixes its selection at the start, and background
 * jobs then process it in steps.
 */

import { describe, expect, it } from "@jest/globals";
import type { DeadLetterResult } from "../../../mixins/dead-letters/action-schemas.ts";
import {
  type BulkDoc,
  CHUNKS,
  type ChunkDoc,
  OPERATIONS,
} from "../../../mixins/extras/operations/bulk/repository.ts";
import type { BulkView } from "../../../mixins/extras/operations/bulk/schemas.ts";
import { filterOf, setUpBulk } from "../../support/fixtures/bulk.ts";
import { insertDeadLetters, waitUntilResolved } from "./steps.ts";

const { lab, start, shown, ended, stepsOf, ops, lettersOf, runStep } = await setUpBulk();

describe("bulk replay", () => {
  it("replays the one valid dead letter among 1,500 invalid ones, and groups the rejections by reason", async () => {
    const broken = await insertDeadLetters(lab, 1_500, "HOPELESS", { size: "x" });
    const replayable = await lab.dead({ size: 1 }, "HOPELESS");
    const filter = filterOf("HOPELESS");
    const counted = await lab.ask("ops.countDeadLetters", filter);
    expect(counted).toMatchObject({
      count: 1_501,
      services: [{ service: "lab", count: 1_501 }],
      unavailable: [],
    });

    const { id, ...startedOperation } = await start("Replay", { filter });
    expect(startedOperation).toMatchObject({
      status: "selecting",
      expected: 1_501,
      startedBy: "ann",
      verb: "replay",
    });
    expect(await ended(id)).toMatchObject({
      selected: 1_501,
      done: 1,
      refused: 1_500,
      left: 0,
      refusals: [
        {
          code: "DEAD_LETTER_NOT_REPLAYABLE",
          count: 1_500,
          examples: [{ message: expect.stringContaining("CONTRACT_VIOLATED") }],
        },
      ],
      services: [{ service: "lab", selected: 1_501, away: null }],
    });
    await waitUntilResolved(lab, replayable.id);
    expect(await lab.effects(replayable.eventId)).toBe(1);
    expect((await shown(id)).became).toEqual({
      open: 0,
      replaying: 0,
      resolved: 1,
      discarded: 0,
    });

    const entries = await lettersOf(id);
    expect(entries.map((letter) => letter.id).sort()).toEqual(
      [...broken, replayable.id].sort(),
    );
    expect(await lettersOf(id, { outcome: "done" })).toEqual([
      {
        id: replayable.id,
        consumer: "lab",
        outcome: "done",
        code: null,
        message: null,
        status: "resolved",
      },
    ]);
    const chunks = await ops()
      .collection<ChunkDoc>(CHUNKS)
      .find({ operationId: id })
      .toArray();
    expect(Math.max(...chunks.map(({ letters }) => letters.length))).toBe(100);
  });

  it("replays the oldest dead letters up to the limit, or exactly the given ids", async () => {
    const first = await lab.dead({ size: 1 }, "PICKED");
    const second = await lab.dead({ size: 1 }, "PICKED");
    const limited = await start("Replay", { filter: filterOf("PICKED"), limit: 1 });
    expect(await ended(limited.id)).toMatchObject({ expected: 1, selected: 1, done: 1 });
    expect((await lettersOf(limited.id)).map(({ id }) => id)).toEqual([first.id]);
    const named = await start("Replay", {
      ids: [second.id, "lab:0198c0de-0000-7000-8000-00000000dead"],
    });
    expect(await ended(named.id)).toMatchObject({
      named: 2,
      done: 1,
      refused: 1,
      refusals: [{ code: "DEAD_LETTER_NOT_FOUND", count: 1 }],
    });
    await waitUntilResolved(lab, second.id);
  });

  it("excludes dead letters that were archived after the `until` time", async () => {
    const early = await lab.dead({ size: 1 }, "TIMELY");
    const filter = filterOf("TIMELY");
    const { until } = await lab.ask<{ until: string }>("ops.countDeadLetters", filter);
    const late = await lab.dead({ size: 1 }, "TIMELY");
    const { id } = await start("Replay", { filter, until });
    expect(await ended(id)).toMatchObject({ selected: 1, done: 1 });
    await waitUntilResolved(lab, early.id);
    expect(await lab.letter(late.id)).toMatchObject({ status: "open" });
  });

  it("a batch that runs again after a crash does not replay its dead letters a second time", async () => {
    const { id: letter, eventId } = await lab.dead({ size: 1 }, "CRASHED");
    const { id } = await start("Replay", { ids: [letter] });
    await ended(id);
    await waitUntilResolved(lab, letter);
    // Reopens the dead letter as if the replay had failed, so that only the record of the operation prevents a second
    // replay.
    await lab.db
      .collection("dead_letters")
      .updateOne({ _id: letter as never }, { $set: { status: "open" } });
    await lab.db.collection("inbox").deleteMany({ eventId });
    const chunk = await ops().collection<ChunkDoc>(CHUNKS).findOne({ operationId: id });
    const waiting = chunk?.letters.map((entry) => ({
      ...entry,
      outcome: "waiting" as const,
    }));
    await ops()
      .collection<ChunkDoc>(CHUNKS)
      .updateOne(
        { _id: chunk?._id as string },
        { $set: { state: "begun", letters: waiting as never } },
      );
    const fresh = { status: "running" as const, "shares.0.done": 0, endedAt: null };
    await ops().collection<BulkDoc>(OPERATIONS).updateOne({ _id: id }, { $set: fresh });
    await runStep(id);
    expect(await ended(id)).toMatchObject({ done: 1, refused: 0 });
    expect(await stepsOf(letter)).toEqual(["archived", "replayed", "resolved"]);
    expect(await lab.db.collection("outbox").countDocuments({ eventId })).toBe(1);
  });

  it("two concurrent replays of the same selection replay each dead letter once", async () => {
    const letters = await Promise.all(
      Array.from({ length: 20 }, () => lab.dead({ size: 1 }, "TWICE")),
    );
    const filter = filterOf("TWICE");
    const [firstOperation, secondOperation] = await Promise.all([
      start("Replay", { filter }),
      start("Replay", { filter }),
    ]);
    const [first, second] = [
      await ended(firstOperation.id),
      await ended(secondOperation.id),
    ];
    expect(first.done + second.done).toBe(20);
    for (const { id, eventId } of letters) {
      await waitUntilResolved(lab, id);
      expect(await lab.effects(eventId)).toBe(1);
      expect((await stepsOf(id)).filter((step) => step === "replayed")).toHaveLength(1);
    }
  });

  it("skips a selected dead letter that someone else has replayed in the meantime, even if that replay failed", async () => {
    const { id } = await lab.dead({ size: 1 }, "STALE");
    await lab.db
      .collection("dead_letters")
      .updateOne({ _id: id as never }, { $set: { episode: 2 } });
    const step = {
      operationId: "0198c0de-0000-7000-8000-000000000001",
      verb: "replay",
      letters: [{ id, episode: 1 }],
    };
    const { outcomes } = await lab.ask<DeadLetterResult<"bulk">>(
      "lab.deadLetters.bulk",
      step,
    );
    expect(outcomes).toMatchObject([
      { id, outcome: "refused", code: "DEAD_LETTER_SENT_MEANWHILE" },
    ]);
    expect(await stepsOf(id)).toEqual(["archived"]);
  });

  it("concurrent runs of the same batch replay each dead letter once, and all report the batch as done", async () => {
    const letters = await Promise.all(
      Array.from({ length: 10 }, () => lab.dead({ size: 1 }, "BESIDE")),
    );
    const step = {
      operationId: "0198c0de-0000-7000-8000-000000000002",
      verb: "replay",
      letters: letters.map(({ id }) => ({ id, episode: 1 })),
    };
    const runs = await Promise.all(
      [1, 2, 3].map(() =>
        lab.ask<DeadLetterResult<"bulk">>("lab.deadLetters.bulk", step),
      ),
    );
    for (const { outcomes } of runs)
      expect(outcomes.every(({ outcome }) => outcome === "done")).toBe(true);
    for (const { id, eventId } of letters) {
      expect(
        (await stepsOf(id)).filter((stepName) => stepName === "replayed"),
      ).toHaveLength(1);
      expect(await lab.db.collection("outbox").countDocuments({ eventId })).toBe(1);
    }
  });

  it("a dry run reports the outcomes and changes nothing", async () => {
    const replayable = await lab.dead({ size: 1 }, "TRIED");
    await lab.dead({ size: "x" }, "TRIED");
    const { id } = await start("Replay", { filter: filterOf("TRIED"), dryRun: true });
    expect(await ended(id)).toMatchObject({
      done: 1,
      refused: 1,
      became: null,
      refusals: [{ code: "DEAD_LETTER_NOT_REPLAYABLE" }],
    });
    expect(await stepsOf(replayable.id)).toEqual(["archived"]);
    expect(await lab.letter(replayable.id)).toMatchObject({ status: "open", version: 1 });
  });

  it("an operator can stop a replay before it has finished, and a second stop returns 409", async () => {
    await insertDeadLetters(lab, 2_000, "ENDLESS", { size: "x" });
    const { id } = await start("Replay", { filter: filterOf("ENDLESS") });
    expect(await lab.ask("ops.stopBulk", { id }, "zoe")).toMatchObject({
      status: "stopping",
      stoppedBy: "zoe",
    });
    const stopped = await ended(id, "stopped");
    expect(stopped.refused).toBeLessThan(2_000);
    expect(stopped.endedAt).not.toBeNull();
    await expect(lab.ask("ops.stopBulk", { id })).rejects.toMatchObject({
      status: 409,
      code: "BULK_STATE",
      message: expect.stringContaining("already stopped by zoe"),
    });
    await expect(
      lab.ask("ops.stopBulk", { id: "0198c0de-0000-7000-8000-00000000dead" }),
    ).rejects.toMatchObject({
      status: 404,
      code: "BULK_NOT_FOUND",
    });
  });

  it("rejects a filter that matches nothing with 422, and an unknown consumer with 404", async () => {
    const filter = { consumer: "lab", eventType: "thing.never" };
    await expect(start("Replay", { filter })).rejects.toMatchObject({
      status: 422,
      code: "NOTHING_SELECTED",
      message: expect.stringContaining("eventType thing.never"),
    });
    await expect(
      start("Replay", { filter: { consumer: "nobody" } }),
    ).rejects.toMatchObject({ status: 404 });
  });

  it.each([
    [{}],
    [{ filter: {} }],
    [{ filter: { status: "open" } }],
    [{ ids: ["lab:x"], filter: { consumer: "lab" } }],
    [{ ids: ["lab:x"], limit: 1 }],
    [{ filter: { consumer: "lab" }, limit: 0 }],
    [{ filter: { consumer: "lab" }, until: "2999-01-01T00:00:00.000Z" }],
  ])("rejects an empty, ambiguous or invalid selection with 422: %j", async (params) => {
    await expect(start("Replay", params)).rejects.toMatchObject({ status: 422 });
  });
});

describe("bulk discard and restore", () => {
  it("a bulk restore undoes a bulk discard, and the audit names the operator and the operation", async () => {
    const letters = await Promise.all(
      [1, 2, 3].map((size) => lab.dead({ size }, "GIVEN_UP")),
    );
    const filter = filterOf("GIVEN_UP");
    await expect(start("Discard", { filter })).rejects.toMatchObject({ status: 422 });
    const discard = await start("Discard", { filter, reason: "of a test" });
    expect(await ended(discard.id)).toMatchObject({
      verb: "discard",
      reason: "of a test",
      done: 3,
      refused: 0,
    });
    for (const { id } of letters)
      expect(await lab.letter(id)).toMatchObject({
        status: "discarded",
        reason: "of a test",
      });
    expect((await shown(discard.id)).became).toMatchObject({ discarded: 3 });
    const restore = await start("Restore", { filter });
    expect(await ended(restore.id)).toMatchObject({ verb: "restore", done: 3 });
    for (const { id } of letters) {
      const [, discarded, restored] = await lab.audit(id);
      expect(discarded).toMatchObject({
        step: "discarded",
        actorId: "ann",
        detail: { operationId: discard.id },
      });
      expect(restored).toMatchObject({
        step: "restored",
        actorId: "ann",
        detail: { operationId: restore.id },
      });
    }
    const { items } = await lab.ask<{ items: BulkView[] }>("ops.listBulk", {
      verb: "discard",
    });
    expect(items.map(({ id }) => id)).toEqual([discard.id]);
  });
});
