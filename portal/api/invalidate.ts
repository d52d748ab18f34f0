import type { InvalidateQueryFilters, QueryClient } from "@tanstack/preact-query";

/**
 * Marks the matching queries as stale after a change, and refetches those that are on screen. TanStack Query does not
 * restart a query's first request, although the server may have answered it before the change. So such a query is
 * fetched once more afterwards.
 */
export async function invalidate(
  client: QueryClient,
  filters: InvalidateQueryFilters = {},
): Promise<void> {
  const loading = client
    .getQueryCache()
    .findAll({ ...filters, fetchStatus: "fetching" })
    .filter(({ state }) => state.data === undefined);
  await client.invalidateQueries(filters);
  await client.invalidateQueries({
    ...filters,
    predicate: (query) => loading.includes(query),
  });
}
