import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import { api, type ResponseBody } from "../api/api.ts";
import type { Loadable } from "../api/hooks.ts";

export type Households = ResponseBody<"get", "/buildings/{id}/people">;

export async function loadHouseholds(
  id: string,
  billing: boolean,
  cursor?: string,
): Promise<Households> {
  const page = await api.get("/buildings/{id}/people", {
    path: { id },
    query: { limit: 500, billing, cursor },
  });
  if (!page.nextCursor) return page;
  const laterPages = await loadHouseholds(id, billing, page.nextCursor);
  return { ...laterPages, items: [...page.items, ...laterPages.items] };
}

/** Loads all flats of a building with their people. It needs one request for every 500 flats. */
export const useHouseholds = (id: string): Loadable<Households> =>
  useQuery({ queryKey: ["households", id], queryFn: () => loadHouseholds(id, false) });

/**
 * Loads flats with their people and balances: the first 50, or all if `needsAll` is set. The previous result stays
 * visible while the next one loads.
 */
export const useFlatRows = (id: string, needsAll: boolean): Loadable<Households> =>
  useQuery({
    queryKey: ["flat rows", id, needsAll],
    queryFn: () =>
      needsAll
        ? loadHouseholds(id, true)
        : api.get("/buildings/{id}/people", {
            path: { id },
            query: { limit: 50, billing: true },
          }),
    placeholderData: keepPreviousData,
  });
