/** Helpers that find the logged-in user's provider profile, buildings and role in the marketplace. */
import type { Building, Provider, Quote } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { usePerson } from "../shell/person.ts";

export type Party = "customer" | "provider" | "manager";

/** Loads the user's own provider profile. `data` is null if the user has none. */
export function useOwnProvider(enabled = true): Loadable<Provider | null> {
  const { data, error, refetch } = useApi(
    "/providers",
    { query: { mine: true } },
    { enabled },
  );
  return { data: data && (data.items[0] ?? null), error, refetch };
}

/**
 * Returns the user's role in a quote or job. A user who is neither its customer nor its provider sees it as a manager.
 */
export const toParty = ({ side }: Pick<Quote, "side">): Party => side ?? "manager";

/** Returns the building with this id, or undefined if it is not among the user's buildings. */
export const useBuildingById = (buildingId: string | undefined): Building | undefined =>
  usePerson().buildings.find(({ id }) => id === buildingId);
