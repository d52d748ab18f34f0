/** Tests the replay of a single dead letter to its consumer. */
import { beforeEach, describe, expect, it } from "@jest/globals";
import { waitFor } from "#harness/waits";
import type { DeadLetterResult } from "../../../mixins/dead-letters/action-schemas.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { envelope, startLab } from "./lab.ts";
import { listAuditSteps, replay, show, waitUntilResolved } from "./steps.ts";

const lab = await setUp(async (defer) => {
  const lab = await startLab();
  defer(() => lab.dispose());
  return lab;
});

beforeEach(() => {
  lab.fail.code = null;
});

const toOutcome = (promise: Promise<unknown>) =>
  promise.then(
    () => ({ status: 200 as unknown, code: "OK" as unknown }),
    ({ status, code }: { status: unknown; code: unknown }) => ({
      status,
      code,
    }),
  );

describe("replaying a dead letter", () => {
  it("a replay takes effect once, resolves the dead letter, and is audited", async () => {
    const { id, eventId } = await lab.dead();
    expect(await replay(lab, id)).toMatchObject({
      status: "replaying",
      episode: 2,
      legal: [],
    });
    await waitUntilResolved(lab, id);
    expect(await lab.effects(eventId)).toBe(1);
    expect(await listAuditSteps(lab, id)).toEqual([
      "archived by system:lab",
      "replayed by ann",
      "resolved by system:lab",
    ]);
    const [, replayed] = await lab.audit(id);
    expect(replayed?.detail).toMatchObject({
      queue: "lab.q",
      episode: 2,
      eventId,
    });
  });

  it("a replay reaches only the consumer that failed", async () => {
    const { id, eventId } = await lab.dead();
    await replay(lab, id);
    await waitUntilResolved(lab, id);
    const annex = lab.world.client.db(`${lab.world.env.DB_PREFIX}_annex`);
    expect(await annex.collection("inbox").countDocuments({ eventId })).toBe(0);
  });

  it("a failed replay reopens the same dead letter, with the errors of both retry cycles", async () => {
    lab.fail.code = "STILL_BROKEN";
    const body = envelope({ size: 1 });
    await lab.put("lab.q", body, { headers: { "x-attempt": 5 } });
    const { _id: id } = await lab.letter(`lab:${body.eventId}`);
    // Stores the original, valid body, so the replay reaches the failing handler and goes through all its retries.
    await lab.db
      .collection("dead_letters")
      .updateOne({ _id: id as never }, { $set: { body: JSON.stringify(body) } });
    await replay(lab, id);
    const reopened = await lab.world.whenSettled(
      async () => ((await lab.letter(id)).status === "open" ? lab.letter(id) : undefined),
      "the letter to be open again",
    );
    expect(reopened).toMatchObject({
      episode: 2,
      attempts: 6,
      code: "STILL_BROKEN",
      version: 3,
    });
    expect(
      await lab
        .letters()
        .then((deadLetters) =>
          deadLetters.filter(({ eventId }) => eventId === body.eventId),
        ),
    ).toHaveLength(1);
    expect(
      (await show(lab, id)).errors.map(({ episode, attempt }) => `${episode}.${attempt}`),
    ).toEqual(["1.6", "2.1", "2.2", "2.3", "2.4", "2.5", "2.6"]);
    lab.fail.code = null;
    await replay(lab, id);
    await waitUntilResolved(lab, id);
    expect(await lab.effects(body.eventId)).toBe(1);
    expect(await listAuditSteps(lab, id)).toEqual([
      "archived by system:lab",
      "replayed by ann",
      "archived by system:lab",
      "replayed by ann",
      "resolved by system:lab",
    ]);
  });

  it("of ten concurrent replays one succeeds, and the others get 409", async () => {
    const { id, eventId } = await lab.dead();
    const outcomes = await Promise.all(
      Array.from({ length: 10 }, (_, i) =>
        toOutcome(replay(lab, id, {}, `operator-${i}`)),
      ),
    );
    expect(outcomes.filter(({ status }) => status === 200)).toHaveLength(1);
    expect(
      outcomes.filter(
        ({ status, code }) => status === 409 && code === "DEAD_LETTER_STATE",
      ),
    ).toHaveLength(9);
    await waitUntilResolved(lab, id);
    expect(await lab.effects(eventId)).toBe(1);
    expect((await lab.audit(id)).filter(({ step }) => step === "replayed")).toHaveLength(
      1,
    );
  });

  it("rejects a replay after a late duplicate of the event has been handled", async () => {
    const { id, eventId } = await lab.dead();
    const [letter] = (await lab.letters()).filter(({ _id }) => _id === id);
    await lab.put("lab.q", Buffer.from(letter?.body ?? ""));
    await lab.world.whenSettled(() => lab.effects(eventId), "the duplicate's effect");
    await expect(replay(lab, id)).rejects.toMatchObject({
      status: 409,
      code: "DEAD_LETTER_STATE",
      message: expect.stringContaining("the consumer has handled the event"),
    });
    expect(await show(lab, id)).toMatchObject({ status: "resolved" });
    expect(await lab.effects(eventId)).toBe(1);
  });

  it("a redelivered copy of a discarded event is dropped, but the event can be replayed once its dead letter is restored", async () => {
    const { id, eventId } = await lab.dead();
    const [letter] = (await lab.letters()).filter(({ _id }) => _id === id);
    await lab.ask("ops.discardDeadLetter", { id, reason: "Refunded." }, "dan");
    const { counts } = lab.broker.getLocalService("lab").consumer;
    const before = counts.duplicates;
    await lab.put("lab.q", Buffer.from(letter?.body ?? ""));
    await lab.world.settled();
    expect(counts.duplicates).toBeGreaterThan(before);
    expect(await lab.effects(eventId)).toBe(0);
    await lab.ask("ops.restoreDeadLetter", { id }, "dan");
    await replay(lab, id);
    await waitUntilResolved(lab, id);
    expect(await lab.effects(eventId)).toBe(1);
  });

  it("a replay with the option `newEventId` is handled only under the new event id", async () => {
    const { id, eventId } = await lab.dead();
    const { replayedAs } = await replay(lab, id, { newEventId: true });
    expect(replayedAs).toHaveLength(1);
    await waitUntilResolved(lab, id);
    expect(await lab.effects(eventId)).toBe(0);
    expect(await lab.effects(replayedAs[0] as string)).toBe(1);
  });

  it("a failed replay under a new id reopens the original dead letter, and a later success resolves it", async () => {
    const { id, eventId } = await lab.dead();
    lab.fail.code = "BROKEN_FOR_NOW";
    const { replayedAs } = await replay(lab, id, { newEventId: true });
    const [newId] = replayedAs as [string];
    // Sends the failed replay straight to the dead-letter queue, to avoid waiting 15 s for its retries.
    const sent = await lab.letter(id);
    const row = await lab.db.collection("outbox").findOne({ eventId: newId });
    const headers = { ...row?.target.headers, "x-error-code": "AGAIN", "x-attempt": 6 };
    await lab.put("lab.dlq", Buffer.from(sent.body), { headers });
    // `settled()` would wait for all real retries of the replay, but one must remain to succeed at the end of the test.
    await waitFor(async () => (await lab.letter(id)).status === "open", {
      message: "the same letter to be open again",
    });
    expect(await lab.letter(id)).toMatchObject({
      eventId,
      code: "AGAIN",
      episode: 2,
      replayedAs: [newId],
    });
    expect((await lab.letters()).filter((letter) => letter._id.endsWith(newId))).toEqual(
      [],
    );
    lab.fail.code = null;
    await waitUntilResolved(lab, id);
    expect([await lab.effects(eventId), await lab.effects(newId)]).toEqual([0, 1]);
  });

  it("rejects the replay of an invalid body, with the reason", async () => {
    await lab.put("lab.q", Buffer.from("rubbish to replay"));
    const letter = await lab.world.whenSettled(
      async () => (await lab.letters()).find(({ body }) => body === "rubbish to replay"),
      "the letter",
    );
    await expect(replay(lab, letter._id)).rejects.toMatchObject({
      status: 422,
      code: "DEAD_LETTER_NOT_REPLAYABLE",
      message: expect.stringContaining("NOT_JSON"),
    });
  });

  it("rejects a replay older than the inbox retention period unless it is forced", async () => {
    const body = envelope({ size: 1 });
    const headers = {
      "x-attempt": 6,
      "x-error-code": "OLD",
      "x-first-failed-at": new Date(Date.now() - 31 * 24 * 3600_000).toISOString(),
    };
    await lab.put("lab.dlq", body, { headers });
    const { _id: id } = await lab.letter(`lab:${body.eventId}`);
    await expect(replay(lab, id)).rejects.toMatchObject({
      status: 409,
      code: "DEAD_LETTER_TOO_OLD",
    });
    await replay(lab, id, { force: true });
    await waitUntilResolved(lab, id);
  });

  it("rejects a replay with a stale If-Match version with 412", async () => {
    const { id } = await lab.dead();
    await expect(replay(lab, id, {}, "ann", { ifMatch: 7 })).rejects.toMatchObject({
      status: 412,
      code: "VERSION_MISMATCH",
    });
    await replay(lab, id, {}, "ann", { ifMatch: 1 });
  });

  it("a dry run reports whether a replay is allowed, and changes nothing", async () => {
    const { id, eventId } = await lab.dead();
    const before = await lab.letter(id);
    const run = await lab.ask<DeadLetterResult<"dryRun">>("ops.replayDeadLetter", {
      id,
      dryRun: true,
    });
    expect(run).toMatchObject({
      allowed: true,
      refusal: null,
      contract: { ok: true },
      inbox: { done: false, withinRetention: true },
      queue: "lab.q",
      episode: 2,
      eventId,
    });
    expect(await lab.letter(id)).toEqual(before);
    await replay(lab, id);
    await waitUntilResolved(lab, id);
    const after = await lab.ask<DeadLetterResult<"dryRun">>("ops.replayDeadLetter", {
      id,
      dryRun: true,
    });
    expect(after).toMatchObject({
      allowed: false,
      refusal: { code: "DEAD_LETTER_STATE" },
      inbox: { done: true },
    });
  });
});
