/**
 * The hooks with which views read and change data. All displayed data is refetched after each user action. Most of it
 * is also refetched when the server's live stream reports a change.
 */
import {
  keepPreviousData,
  onlineManager,
  QueryClient,
  type UseQueryResult,
  useInfiniteQuery,
  useQuery,
} from "@tanstack/preact-query";
import { useRef, useState } from "preact/hooks";
import { api, type Input, type Path, type ResponseBody } from "./api.ts";
import { runUserAction } from "./idempotency-keys.ts";
import { invalidate } from "./invalidate.ts";

// TanStack Query assumes that it starts online. If the page is opened offline, it would miss the reconnection, so we
// set the real state.
onlineManager.setOnline(navigator.onLine);

export const queryClient: QueryClient = new QueryClient({
  // TanStack Query's retries and offline mode are off, because `api` retries requests and reports a lost connection
  // itself.
  defaultOptions: {
    queries: {
      retry: false,
      staleTime: 5_000,
      // Keep the cache for long, so that the Back button finds all pages that a list had loaded.
      gcTime: 30 * 60_000,
      networkMode: "always",
      refetchOnReconnect: true,
    },
  },
});

/** Marks all cached queries as stale, and refetches those that are on screen. */
export const refetchAll = (): Promise<void> => invalidate(queryClient);

export interface QueryOptions<T> {
  /** Set it to false to postpone the request. */
  enabled?: boolean;
  /**
   * Refetches every second while this function returns true, or at the interval in milliseconds that it returns. Use it
   * for changes that the server's live stream doesn't report.
   */
  pollWhile?: (response: T) => boolean | number;
  /**
   * Keeps showing the previous response while the response for a new input loads, so that the view doesn't lose the
   * focus.
   */
  keepsPrevious?: boolean;
}

export function useApi<P extends Path<"get">>(
  path: P,
  input: Input<"get", P> = {},
  { enabled = true, pollWhile, keepsPrevious }: QueryOptions<ResponseBody<"get", P>> = {},
): UseQueryResult<ResponseBody<"get", P>> {
  return useQuery({
    queryKey: [path, input],
    queryFn: () => api.get(path, input),
    enabled,
    ...(keepsPrevious && { placeholderData: keepPreviousData }),
    refetchInterval: ({ state }) => {
      const interval = state.data && pollWhile?.(state.data);
      return interval === true ? 1_000 : Number(interval) || false;
    },
  }) as UseQueryResult<ResponseBody<"get", P>>;
}

export interface Loadable<T> {
  data: T | undefined;
  error: Error | null;
  refetch(): unknown;
}
export interface Paged<T> extends Loadable<T[]> {
  /** Loads the next page. It is undefined if there are no more pages. */
  loadMore: (() => Promise<unknown>) | undefined;
}
type PageItem<T> = T extends { items: (infer Item)[] } ? Item : never;
type AnyPage = { items: unknown[]; nextCursor?: string | null };

/** Reads a paginated list. `data` holds the items of all pages that have been loaded so far. */
export function useList<P extends Path<"get">>(
  path: P,
  input: Input<"get", P> = {},
  { enabled = true }: Pick<QueryOptions<never>, "enabled"> = {},
): Paged<PageItem<ResponseBody<"get", P>>> {
  const { data, error, refetch, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: [path, input, "pages"],
    queryFn: ({ pageParam }) => loadPage(path, input, pageParam),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor,
    enabled,
  });
  const items = data?.pages.flatMap((page) => page.items);
  return {
    data: items as never,
    error,
    refetch,
    loadMore: hasNextPage ? fetchNextPage : undefined,
  };
}

/** Reads all pages of a list. Use it only for short lists, such as the options of a select field. */
export function useAllPages<P extends Path<"get">>(
  path: P,
  input: Input<"get", P> = {},
  { enabled = true }: Pick<QueryOptions<never>, "enabled"> = {},
): Loadable<PageItem<ResponseBody<"get", P>>[]> {
  return useQuery({
    queryKey: [path, input, "all"],
    queryFn: () => loadAllPages(path, input),
    enabled,
  });
}

export async function loadAllPages<P extends Path<"get">>(
  path: P,
  input: Input<"get", P>,
): Promise<PageItem<ResponseBody<"get", P>>[]> {
  const largePageInput = { ...input, query: { limit: 100, ...(input.query as object) } };
  const pages = [await loadPage(path, largePageInput, undefined)];
  for (let cursor = pages[0]?.nextCursor; cursor; cursor = pages.at(-1)?.nextCursor)
    pages.push(await loadPage(path, largePageInput, cursor));
  return pages.flatMap((page) => page.items) as PageItem<ResponseBody<"get", P>>[];
}

const loadPage = (
  path: Path<"get">,
  input: { query?: unknown },
  cursor: string | undefined,
): Promise<AnyPage> =>
  api.get(path, {
    ...input,
    query: { ...(input.query as object), cursor },
  } as never) as Promise<AnyPage>;

export interface Action {
  /**
   * Runs `work`, and then refetches the displayed data. The call is ignored while an earlier call is still running.
   * @returns whether `work` has succeeded
   */
  run(work: () => unknown): Promise<boolean>;
  isBusy: boolean;
  error: unknown;
}

/** Runs an operation that the user starts with a click, and tracks whether it is running or has failed. */
export function useAction(): Action {
  const [state, setState] = useState({ isBusy: false, error: undefined as unknown });
  // A ref, because the state is updated too late to block the second click of a double click.
  const isRunning = useRef(false);
  async function run(work: () => unknown): Promise<boolean> {
    if (isRunning.current) return false;
    isRunning.current = true;
    setState({ isBusy: true, error: undefined });
    const failure = await runUserAction(async () => work()).then(
      () => undefined,
      (error: unknown) => ({ error }),
    );
    // Refetch after a failure too, because a rejected request often means that the view is out of date.
    const refetching = refetchAll();
    if (!failure) await refetching;
    isRunning.current = false;
    setState({ isBusy: false, error: failure?.error });
    return !failure;
  }
  return { run, ...state };
}
