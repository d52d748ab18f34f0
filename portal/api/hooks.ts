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
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { api, type Input, type Path, type ResponseBody } from "./api.ts";
import { invalidate } from "./invalidate.ts";
import { SubmissionError } from "./problem.ts";
import { checkRelease } from "./release.ts";
import { type RunOptions, runSubmission } from "./runs.ts";
import {
  getState,
  openSubmission,
  type Submission,
  type SubmissionState,
  setSteps,
  submissionListeners,
} from "./submissions.ts";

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

interface ActionOptions extends Omit<RunOptions, "isWarned"> {
  /**
   * Called if the submission turns out to have arrived before.
   * @param isStopped true if `work` could not go on, because the server can't repeat its response
   */
  onArrivedBefore?: (isStopped: boolean) => void;
}

export interface Action {
  /**
   * Runs `work` as a submission, and then refetches the displayed data. The call is ignored while an earlier call is
   * still running.
   * @returns whether the submission has arrived
   */
  run(
    work: (isAfterSuccess: boolean) => unknown,
    options?: ActionOptions,
  ): Promise<boolean>;
  /** Ends the submission, so that the next one has new keys. */
  discard(): void;
  submission: Submission;
  state: SubmissionState;
  isBusy: boolean;
  error: unknown;
}

let runningCount = 0;

export const isActionRunning = (): boolean => runningCount > 0;

/** Returns the state of a submission, which a form that the user has left may still be sending. */
function useSubmissionState(submission: Submission): SubmissionState {
  const [, setState] = useState(getState(submission));
  useLayoutEffect(() => {
    const update = (): void => setState(getState(submission));
    submissionListeners.add(update);
    return () => void submissionListeners.delete(update);
  }, [submission]);
  return getState(submission);
}

/**
 * Runs an operation that the user starts with a click, and tracks whether it is running, has failed or may have arrived.
 * @param draft the name of the draft with which the submission is stored
 */
export function useAction(draft?: string): Action {
  const [progress, setProgress] = useState({
    isBusy: false,
    error: undefined as unknown,
  });
  const submission = useMemo(() => openSubmission(draft), [draft]);
  const state = useSubmissionState(submission);
  // A ref, because the state is updated too late to block the second click of a double click.
  const isRunning = useRef(false);
  const run: Action["run"] = async (work, { onArrivedBefore, ...options } = {}) => {
    if (isRunning.current) return false;
    isRunning.current = true;
    runningCount++;
    setProgress({ isBusy: true, error: undefined });
    const isWarned = state === "expired";
    const failure = await runSubmission(submission, work, { ...options, isWarned }).then(
      (hadArrived) => void (hadArrived && onArrivedBefore?.(false)),
      (error: unknown) => {
        if (!(error instanceof SubmissionError && error.reason === "arrived"))
          return { error };
        setSteps(submission, []);
        return void onArrivedBefore?.(true);
      },
    );
    // Refetch after a failure too, because the view is often out of date then, or the change has arrived after all.
    const refetching = refetchAll();
    if (failure) void checkRelease();
    else await refetching;
    isRunning.current = false;
    runningCount--;
    setProgress({ isBusy: false, error: failure?.error });
    return !failure;
  };
  function discard(): void {
    if (isRunning.current) return;
    setSteps(submission, []);
    setProgress({ isBusy: false, error: undefined });
  }
  return { run, discard, submission, state, ...progress };
}
