/** All jobs that were due when a search began use its result, so that a long search is not repeated for each of them. */

/** A result is kept at least this many milliseconds. */
const KEPT_MS = 1_000;
/** After a search, the next one waits this many times as long as it took. So searching takes at most a quarter of the time. */
const REST = 3;
/** A search may also have taken long because MongoDB was away. */
const LONGEST_REST_MS = 10_000;

interface Search<R> {
  /** It is absent while the search waits for its turn. */
  begunAt?: Date;
  readonly result: Promise<R>;
}

/** @returns a function that gives the result of a search which has begun after `dueAt` */
export function shareSearch<R>(
  run: () => Promise<R>,
  clock: () => Date,
): (dueAt: Date) => Promise<R> {
  let latest: Search<R> | undefined;
  let turn: Promise<unknown> = Promise.resolve();

  function enqueue(): Search<R> {
    let since = 0;
    const search: Search<R> = {
      result: turn.then(() => {
        since = performance.now();
        search.begunAt = clock();
        return run();
      }),
    };
    const forget = (): void => {
      if (latest === search) latest = undefined;
    };
    const rest = (): Promise<unknown> => {
      const restMs = Math.min(REST * (performance.now() - since), LONGEST_REST_MS);
      setTimeout(forget, KEPT_MS + restMs).unref();
      return new Promise((resolve) => setTimeout(resolve, restMs).unref());
    };
    turn = search.result.then(rest, forget);
    return search;
  }

  return (dueAt) => {
    if (!latest || (latest.begunAt && latest.begunAt <= dueAt)) latest = enqueue();
    return latest.result;
  };
}
