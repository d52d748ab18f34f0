/**
 * Lets many jobs share one slow search, such as the search for events that the service has not handled yet. All jobs
 * that were already due when a search began use its result.
 */

/** The minimum time for which the result of a search is reused. */
const MIN_CACHE_MS = 1_000;
/**
 * After a search, the next search must wait this many times as long as the search took, up to `MAX_COOLDOWN_MS`. So
 * normally at most a quarter of the time is spent on searching.
 */
const COOLDOWN_FACTOR = 3;
/**
 * The longest pause after a search. It is limited, because a search may have been slow only because MongoDB was
 * unavailable.
 */
const MAX_COOLDOWN_MS = 10_000;

interface Search<R> {
  /** When the search began. It is absent while the search is waiting for the previous search and its pause to end. */
  begunAt?: Date;
  readonly result: Promise<R>;
}

/**
 * Wraps the search `run`, so that callers share its results.
 * @returns a function that gives the result of a search which began after `dueAt`, and starts a new search if there is
 * none
 */
export function shareSearch<R>(
  run: () => Promise<R>,
  clock: () => Date,
): (dueAt: Date) => Promise<R> {
  let latestSearch: Search<R> | undefined;
  let cooldownEnd: Promise<unknown> = Promise.resolve();

  function enqueue(): Search<R> {
    let startedAt = 0;
    const search: Search<R> = {
      result: cooldownEnd.then(() => {
        startedAt = performance.now();
        search.begunAt = clock();
        return run();
      }),
    };
    const forget = (): void => {
      if (latestSearch === search) latestSearch = undefined;
    };
    const coolDown = (): Promise<unknown> => {
      const cooldownMs = Math.min(
        COOLDOWN_FACTOR * (performance.now() - startedAt),
        MAX_COOLDOWN_MS,
      );
      setTimeout(forget, MIN_CACHE_MS + cooldownMs).unref();
      return new Promise((resolve) => setTimeout(resolve, cooldownMs).unref());
    };
    cooldownEnd = search.result.then(coolDown, forget);
    return search;
  }

  return (dueAt) => {
    if (!latestSearch || (latestSearch.begunAt && latestSearch.begunAt <= dueAt))
      latestSearch = enqueue();
    return latestSearch.result;
  };
}
