/** What views read and change. Everything that is shown is read again after an action, and after a change in the stream. */
import {
  keepPreviousData,
  onlineManager,
  QueryClient,
  type UseQueryResult,
  useInfiniteQuery,
  useQuery,
} from "@tanstack/preact-query";
import { useRef, useState } from "preact/hooks";
import { type Answer, api, type Input, type Path } from "./api.ts";
import { asOneAction } from "./keys.ts";

// The library assumes a connection at its start, and would not notice the first one.
onlineManager.setOnline(navigator.onLine);

export const queries: QueryClient = new QueryClient({
  // `api` tries again by itself, and says when there is no connection.
  defaultOptions: {
    queries: {
      retry: false,
      staleTime: 5_000,
      // Back needs all the pages that a list had loaded.
      gcTime: 30 * 60_000,
      networkMode: "always",
      refetchOnReconnect: true,
    },
  },
});

export const readAgain = (): Promise<void> => queries.invalidateQueries();

export interface Options<T> {
  /** false: not yet. */
  enabled?: boolean;
  /** Reads again every second while this holds, for work that the stream does not announce. */
  pollWhile?: (answer: T) => boolean;
  /** The last answer stays while that to another input loads, and with it the focus. */
  keepsPrevious?: boolean;
}

export function useApi<P extends Path<"get">>(
  path: P,
  input: Input<"get", P> = {},
  { enabled = true, pollWhile, keepsPrevious }: Options<Answer<"get", P>> = {},
): UseQueryResult<Answer<"get", P>> {
  return useQuery({
    queryKey: [path, input],
    queryFn: () => api.get(path, input),
    enabled,
    ...(keepsPrevious && { placeholderData: keepPreviousData }),
    refetchInterval: ({ state }) =>
      state.data && pollWhile?.(state.data) ? 1_000 : false,
  }) as UseQueryResult<Answer<"get", P>>;
}

export interface Loadable<T> {
  data: T | undefined;
  error: Error | null;
  refetch(): unknown;
}
export interface Paged<T> extends Loadable<T[]> {
  /** undefined: there is no more. */
  more: (() => Promise<unknown>) | undefined;
}
type ItemOf<T> = T extends { items: (infer Item)[] } ? Item : never;
type AnyPage = { items: unknown[]; nextCursor?: string | null };

/** A list with a cursor: the items of all pages that were asked for. */
export function useList<P extends Path<"get">>(
  path: P,
  input: Input<"get", P> = {},
  { enabled = true }: Pick<Options<never>, "enabled"> = {},
): Paged<ItemOf<Answer<"get", P>>> {
  const { data, error, refetch, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: [path, input, "pages"],
    queryFn: ({ pageParam }) => pageOf(path, input, pageParam),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor,
    enabled,
  });
  const items = data?.pages.flatMap((page) => page.items);
  return {
    data: items as never,
    error,
    refetch,
    more: hasNextPage ? fetchNextPage : undefined,
  };
}

/** All pages of a list that is known to be short, such as the choices of a field. */
export function useAll<P extends Path<"get">>(
  path: P,
  input: Input<"get", P> = {},
  { enabled = true }: Pick<Options<never>, "enabled"> = {},
): Loadable<ItemOf<Answer<"get", P>>[]> {
  return useQuery({
    queryKey: [path, input, "all"],
    queryFn: () => loadAll(path, input),
    enabled,
  });
}

export async function loadAll<P extends Path<"get">>(
  path: P,
  input: Input<"get", P>,
): Promise<ItemOf<Answer<"get", P>>[]> {
  const large = { ...input, query: { limit: 100, ...(input.query as object) } };
  const pages = [await pageOf(path, large, undefined)];
  for (let next = pages[0]?.nextCursor; next; next = pages.at(-1)?.nextCursor)
    pages.push(await pageOf(path, large, next));
  return pages.flatMap((page) => page.items) as ItemOf<Answer<"get", P>>[];
}

const pageOf = (
  path: Path<"get">,
  input: { query?: unknown },
  cursor: string | undefined,
): Promise<AnyPage> =>
  api.get(path, {
    ...input,
    query: { ...(input.query as object), cursor },
  } as never) as Promise<AnyPage>;

export interface Action {
  /** Does nothing while an earlier run lasts. @returns whether the work has succeeded */
  run(work: () => unknown): Promise<boolean>;
  isBusy: boolean;
  error: unknown;
}

/** What a person asks for with one click. */
export function useAction(): Action {
  const [state, setState] = useState({ isBusy: false, error: undefined as unknown });
  // The state changes too late for the second click of a double click.
  const isRunning = useRef(false);
  async function run(work: () => unknown): Promise<boolean> {
    if (isRunning.current) return false;
    isRunning.current = true;
    setState({ isBusy: true, error: undefined });
    const failed = await asOneAction(async () => work()).then(
      () => undefined,
      (error: unknown) => ({ error }),
    );
    // Also after a refusal, which often means that the view is out of date.
    const reading = readAgain();
    if (!failed) await reading;
    isRunning.current = false;
    setState({ isBusy: false, error: failed?.error });
    return !failed;
  }
  return { run, ...state };
}
