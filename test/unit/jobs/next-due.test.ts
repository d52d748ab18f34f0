/** Tests the cached time of the next due job, which spares MongoDB needless polls without missing a job. */
import { expect, it } from "@jest/globals";
import { MAX_CACHE_AGE_MS, NextDueCache } from "../../../mixins/jobs/next-due.ts";

const at = (ms: number): Date => new Date(1_000_000 + ms);

function createNextDue(read: () => Promise<Date | undefined>) {
  const state = { reads: 0, ms: 0 };
  const next = new NextDueCache(
    () => {
      state.reads++;
      return read();
    },
    () => state.ms,
  );
  const poll = (ms: number): Promise<boolean> => {
    state.ms = ms;
    return next.isReached(at(ms));
  };
  return { next, state, poll };
}

it("concurrent polls share one database read, and don't read again before the next job is due", async () => {
  const { state, poll } = createNextDue(async () => at(5_000));
  expect(await Promise.all([poll(0), poll(0), poll(0)])).toEqual([false, false, false]);
  expect(await poll(4_000)).toBe(false);
  expect(state.reads).toBe(1);
  expect(await poll(5_000)).toBe(true);
});

it("finds a job created by another node once the cache has expired", async () => {
  const stored: Date[] = [];
  const { poll } = createNextDue(async () => stored[0]);
  await poll(0);
  stored.push(at(1));
  expect([await poll(MAX_CACHE_AGE_MS - 1), await poll(MAX_CACHE_AGE_MS)]).toEqual([
    false,
    true,
  ]);
});

it("a job created by this node is known immediately, even if a database read in progress misses it", async () => {
  const answers = [Promise.withResolvers<Date | undefined>()];
  const { next, poll } = createNextDue(async () => answers.pop()?.promise ?? at(2_000));
  const [first] = answers;
  const polling = poll(0);
  next.noteDueTime(at(2_000));
  first?.resolve(undefined);
  expect([await polling, await poll(1_000), await poll(2_000)]).toEqual([
    false,
    false,
    true,
  ]);
});

it("does not keep querying the database after an expected job turns out to be gone", async () => {
  const { next, state, poll } = createNextDue(async () => undefined);
  await poll(0);
  next.noteDueTime(at(500));
  expect([await poll(1_000), await poll(2_000)]).toEqual([false, false]);
  expect(state.reads).toBe(2);
});

it("reads again at the next poll after a failed read", async () => {
  const failures = [new Error("away")];
  const { poll } = createNextDue(async () => {
    const failure = failures.pop();
    if (failure) throw failure;
    return at(0);
  });
  await expect(poll(0)).rejects.toThrow("away");
  expect(await poll(1_000)).toBe(true);
});
