import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import { type Answer, api } from "../api/api.ts";
import type { Loadable } from "../api/hooks.ts";

export type Households = Answer<"get", "/buildings/{id}/people">;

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
  const rest = await loadHouseholds(id, billing, page.nextCursor);
  return { ...rest, items: [...page.items, ...rest.items] };
}

/** All flats of a building with their people, with one request for every 500. */
export const useHouseholds = (id: string): Loadable<Households> =>
  useQuery({ queryKey: ["households", id], queryFn: () => loadHouseholds(id, false) });

/** With their balances. The first page stays in view while all are loading. */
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
