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

  it("replays the oldest matching dead letters before responding, and counts the remaining ones", async () => {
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

  it("continues after a rejected dead letter, and reports it", async () => {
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

  it("rejects an empty or ambiguous selection, and callers who are not administrators", async () => {
    const filter = { consumer: "lab" };
    for (const params of [{}, { filter: {} }, { filter, ids: ["lab:1"] }])
      await expect(replay(params)).rejects.toMatchObject({ status: 422 });
    await expect(
      call("ops.replaySelection", { filter }, { ...admin("bob"), roles: [] }),
    ).rejects.toMatchObject({ status: 403 });
  });
});

describe("ops.startReplay", () => {
  it("reports how many dead letters it will replay, and how many exceed the limit", async () => {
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
