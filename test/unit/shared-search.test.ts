/** What a long search for pending events costs the jobs that wait for it. */
import { afterEach, expect, it, jest } from "@jest/globals";
import { shareSearch } from "../../mixins/jobs/shared-search.ts";

afterEach(() => jest.useRealTimers());

/** Each search takes two seconds, and returns when it began. */
function openSearch() {
  jest.useFakeTimers({ now: 10_000 });
  const run = jest.fn(() => {
    const begunAt = Date.now();
    return new Promise((resolve) => setTimeout(resolve, 2_000, begunAt));
  });
  return { run, search: shareSearch(run, () => new Date()) };
}

it("serves all jobs that were due with one search, however long it takes", async () => {
  const { run, search } = openSearch();
  const all = Array.fromAsync({ length: 100 }, (_, dueAt) => search(new Date(dueAt)));
  await jest.advanceTimersByTimeAsync(2_000);
  expect(new Set(await all)).toEqual(new Set([10_000]));
  expect(run).toHaveBeenCalledTimes(1);
});

it("gives a job no result from before it was due, and rests between searches", async () => {
  const { run, search } = openSearch();
  const asked = [];
  for (let second = 0; second < 24; second++) {
    const dueAt = new Date();
    asked.push(search(dueAt).then((begunAt) => begunAt >= dueAt.getTime()));
    await jest.advanceTimersByTimeAsync(1_000);
  }
  await jest.advanceTimersByTimeAsync(10_000);
  expect(new Set(await Promise.all(asked))).toEqual(new Set([true]));
  expect(run).toHaveBeenCalledTimes(4);
});

it("searches again after a failure", async () => {
  const { run, search } = openSearch();
  run.mockRejectedValueOnce(new Error("MongoDB is away."));
  await expect(search(new Date(0))).rejects.toThrow("away");
  const again = search(new Date(0));
  await jest.advanceTimersByTimeAsync(2_000);
  expect(await again).toBe(10_000);
});
