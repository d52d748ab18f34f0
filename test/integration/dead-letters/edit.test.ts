/** Tests how operators edit, discard and restore a single dead letter, and who may do so. */
import { describe, expect, it } from "@jest/globals";
import { setUp } from "../../support/fixtures/set-up.ts";
import { type DeadLetterDetails, envelope, startLab } from "./lab.ts";
import { listAuditSteps, replay, waitUntilResolved } from "./steps.ts";

const lab = await setUp(async (defer) => {
  const lab = await startLab();
  defer(() => lab.dispose());
  return lab;
});

describe("editing a dead letter", () => {
  it("an edited dead letter is replayed once with the new payload, and the audit records the diff", async () => {
    const body = envelope({ size: "huge", buildingId: "b1" });
    await lab.put("lab.q", body);
    const { _id: id } = await lab.letter(`lab:${body.eventId}`);
    const edited = await lab.ask<DeadLetterDetails>(
      "ops.editDeadLetter",
      { id, payload: { size: 9, buildingId: "b1" } },
      "eve",
    );
    expect(edited).toMatchObject({
      edited: true,
      status: "open",
      version: 2,
      contract: { ok: true },
      payload: { size: 9, buildingId: "b1" },
    });
    await replay(lab, id);
    await waitUntilResolved(lab, id);
    const effect = await lab.db.collection("effects").findOne({ eventId: body.eventId });
    expect(effect?.payload).toEqual({ size: 9, buildingId: "b1" });
    expect(await lab.effects(body.eventId)).toBe(1);
    const [, audit] = await lab.audit(id);
    expect(audit).toMatchObject({
      step: "edited",
      actorId: "eve",
      detail: { diff: [{ path: "/payload/size", from: "huge", to: 9 }] },
    });
  });

  it("an operator can replace a body that is no valid event, and replay it", async () => {
    await lab.put("lab.q", Buffer.from([0xff, 0xfe, 0x01]));
    const letter = await lab.world.whenSettled(
      async () => (await lab.letters()).find(({ bytes }) => bytes === 3),
      "the letter",
    );
    const body = envelope({ size: 11 });
    await lab.ask("ops.editDeadLetter", { id: letter._id, body });
    await replay(lab, letter._id);
    await waitUntilResolved(lab, letter._id);
    expect(await lab.effects(body.eventId)).toBe(1);
  });

  it.each([
    ["a broken payload", { payload: { size: -1 } }, "/payload"],
    [
      "another building",
      { payload: { size: 1, buildingId: "b2" } },
      "/payload/buildingId",
    ],
    ["another event", { body: envelope({ size: 1, buildingId: "b1" }) }, "/body/eventId"],
    ["nothing", {}, ""],
  ])("rejects an edit with %s, and names the field", async (_, change, path) => {
    const { id } = await lab.dead({ size: 1, buildingId: "b1" });
    const before = await lab.letter(id);
    const refusal = lab.ask("ops.editDeadLetter", { id, ...change });
    await expect(refusal).rejects.toMatchObject({
      status: 422,
      code: "DEAD_LETTER_EDIT_REFUSED",
      data: { errors: [{ path }] },
    });
    expect(await lab.letter(id)).toEqual(before);
    expect(await lab.audit(id)).toHaveLength(1);
  });
});

describe("discarding and restoring a dead letter", () => {
  it("a discard records its reason and operator, and the dead letter can't be replayed until it is restored", async () => {
    const { id } = await lab.dead();
    expect(
      await lab.ask("ops.discardDeadLetter", { id, reason: "test data" }, "dan"),
    ).toMatchObject({
      status: "discarded",
      reason: "test data",
    });
    await expect(replay(lab, id)).rejects.toMatchObject({
      status: 409,
      data: { status: "discarded", legal: ["restore"] },
    });
    expect(await lab.ask("ops.restoreDeadLetter", { id }, "rob")).toMatchObject({
      status: "open",
      reason: null,
    });
    await replay(lab, id);
    await waitUntilResolved(lab, id);
    expect(await listAuditSteps(lab, id)).toEqual([
      "archived by system:lab",
      "discarded by dan",
      "restored by rob",
      "replayed by ann",
      "resolved by system:lab",
    ]);
  });

  it("rejects a discard without a reason", async () => {
    const { id } = await lab.dead();
    await expect(lab.ask("ops.discardDeadLetter", { id })).rejects.toMatchObject({
      status: 422,
      data: { errors: [{ path: "/reason" }] },
    });
  });
});

describe("access to dead letters", () => {
  it.each(["lab:0198c0de-0000-7000-8000-00000000dead", "nobody:1", "rubbish"])(
    "returns 404 for the unknown id %s",
    async (id) => {
      for (const action of ["showDeadLetter", "restoreDeadLetter", "replayDeadLetter"]) {
        await expect(lab.ask(`ops.${action}`, { id })).rejects.toMatchObject({
          status: 404,
          code: "DEAD_LETTER_NOT_FOUND",
        });
      }
    },
  );

  it("only administrators have access: a manager gets 403, and an anonymous caller 401", async () => {
    const { id } = await lab.dead();
    const manager = {
      actor: {
        userId: "m",
        sessionId: "s",
        roles: [{ role: "manager", buildingId: "b1" }],
        memberships: [],
      },
    };
    await expect(
      lab.broker.call("ops.showDeadLetter", { id }, { meta: manager }),
    ).rejects.toMatchObject({
      status: 403,
    });
    await expect(lab.broker.call("ops.replayDeadLetter", { id })).rejects.toMatchObject({
      status: 401,
    });
    await expect(lab.broker.call("lab.deadLetters.replay", { id })).rejects.toMatchObject(
      { status: 401 },
    );
  });
});
