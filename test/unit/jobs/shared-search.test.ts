/** Tests that jobs share one slow search for pending events instead of each running their own. */
import { afterEach, expect, it, jest } from "@jest/globals";
import { shareSearch } from "../../../mixins/jobs/shared-search.ts";

afterEach(() => jest.useRealTimers());

/** Creates a shared search in which each run takes two seconds and returns its start time. */
function createSharedSearch() {
  jest.useFakeTimers({ now: 10_000 });
  const run = jest.fn(() => {
    const startedAt = Date.now();
    return new Promise((resolve) => setTimeout(resolve, 2_000, startedAt));
  });
  return { run, search: shareSearch(run, () => new Date()) };
}

it("all jobs that are already due share one search for pending events, however long it takes", async () => {
  const { run, search } = createSharedSearch();
  const results = Array.fromAsync({ length: 100 }, (_, dueAt) => search(new Date(dueAt)));
  await jest.advanceTimersByTimeAsync(2_000);
  expect(new Set(await results)).toEqual(new Set([10_000]));
  expect(run).toHaveBeenCalledTimes(1);
});

it("a job never gets the result of a search that started before the job was due", async () => {
  const { run, search } = createSharedSearch();
  const freshnessChecks = [];
  for (let second = 0; second < 24; second++) {
    const dueAt = new Date();
    freshnessChecks.push(search(dueAt).then((startedAt) => startedAt >= dueAt.getTime()));
    await jest.advanceTimersByTimeAsync(1_000);
  }
  await jest.advanceTimersByTimeAsync(10_000);
  expect(new Set(await Promise.all(freshnessChecks))).toEqual(new Set([true]));
  expect(run).toHaveBeenCalledTimes(4);
});

it("searches again after a failure", async () => {
  const { run, search } = createSharedSearch();
  run.mockRejectedValueOnce(new Error("MongoDB is away."));
  await expect(search(new Date(0))).rejects.toThrow("away");
  const retry = search(new Date(0));
  await jest.advanceTimersByTimeAsync(2_000);
  expect(await retry).toBe(10_000);
});
