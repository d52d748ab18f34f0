/** Tests the replays of several dead letters that report their counts directly in the response. */
import { describe, expect, it } from "@jest/globals";
import { setUp } from "../../support/fixtures/set-up.ts";
import { admin, startLab } from "./lab.ts";

const { lab } = await setUp(async (defer) => {
  const lab = await startLab();
  defer(() => lab.dispose());
  return { lab };
});

const call = (action: string, params: object, actor = admin("ann")) =>
  lab.broker.call(action, params, { meta: { actor } });
const createThreeDeadLetters = async (code: string) => ({
  letters: [
    await lab.dead({ size: 1 }, code),
    await lab.dead({ size: 2 }, code),
    await lab.dead({ size: 3 }, code),
  ] as const,
  filter: { fingerprint: `lab|${code}|thing.made` },
});

describe("ops.replaySelection", () => {
  const replay = (params: object) => call("ops.replaySelection", params);

  it("sends the oldest letters of a filter before it answers, and counts the rest", async () => {
    const { letters, filter } = await createThreeDeadLetters("OLDEST");
    expect(await replay({ filter, limit: 2 })).toEqual({
      selected: 2,
      replayed: 2,
      refused: [],
      remaining: 1,
      unavailable: [],
    });
    const stored = await Promise.all(letters.map(({ id }) => lab.letter(id)));
    expect(stored.map(({ status }) => status === "open")).toEqual([false, false, true]);
    expect(await replay({ filter })).toMatchObject({ replayed: 1, remaining: 0 });
    expect(await replay({ filter })).toMatchObject({ selected: 0, remaining: 0 });
    for (const { eventId } of letters)
      await lab.world.whenSettled(
        async () => (await lab.effects(eventId)) === 1,
        "the effect of a replay",
      );
  });

  it("goes on after a refusal, and names it", async () => {
    const { id } = await lab.dead();
    expect(await replay({ ids: ["lab:missing", id], limit: 1 })).toMatchObject({
      selected: 2,
      replayed: 1,
      refused: [{ id: "lab:missing", code: "DEAD_LETTER_NOT_FOUND" }],
    });
    expect(await lab.audit(id)).toContainEqual(
      expect.objectContaining({ step: "replayed", actorId: "ann" }),
    );
  });

  it("refuses an empty or ambiguous selection, and everybody but administrators", async () => {
    const filter = { consumer: "lab" };
    for (const params of [{}, { filter: {} }, { filter, ids: ["lab:1"] }])
      await expect(replay(params)).rejects.toMatchObject({ status: 422 });
    await expect(
      call("ops.replaySelection", { filter }, { ...admin("bob"), roles: [] }),
    ).rejects.toMatchObject({ status: 403 });
  });
});

describe("the start of a bulk replay", () => {
  it("tells how many letters it takes on, and how many the limit leaves", async () => {
    const { filter } = await createThreeDeadLetters("STARTED");
    expect(await call("ops.startReplay", { filter, dryRun: true })).toMatchObject({
      replayed: 0,
      remaining: 0,
    });
    expect(await call("ops.startReplay", { filter, limit: 2 })).toMatchObject({
      status: "selecting",
      replayed: 2,
      remaining: 1,
    });
  });
});
