/** Keeps the list of the user's buildings up to date when the user's memberships or roles change. */
import { useEffect } from "preact/hooks";
import type { Building, User } from "../api/api.ts";
import { type Loadable, refetchAll, useAllPages } from "../api/hooks.ts";

/**
 * The delay before a second refetch. For a second after an account has changed, a server may still use the account's
 * cached old rights.
 */
const RIGHTS_CACHE_DELAY_MS = 1_500;

/**
 * Loads the user's buildings, and refetches them if they don't match the account's memberships and roles. The live
 * stream doesn't report changes of this list.
 */
export function useOwnBuildings(me: User | undefined): Loadable<Building[]> {
  const buildings = useAllPages("/buildings");
  const { data, refetch } = buildings;
  // Refetch only once for each version of the account. A removed building never appears in the list, so the mismatch
  // can be permanent.
  const outdatedAtVersion =
    me && data && isListOutdated(me, data) ? me.version : undefined;
  useEffect(() => {
    if (outdatedAtVersion === undefined) return;
    refetch();
    const timer = setTimeout(refetchAll, RIGHTS_CACHE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [outdatedAtVersion, refetch]);
  return buildings;
}

function isListOutdated({ memberships, roles }: User, buildings: Building[]): boolean {
  const ownIds = [...memberships, ...roles].flatMap(({ buildingId }) => buildingId ?? []);
  const listedIds = buildings.map(({ id }) => id);
  const seesAll = roles.some(({ role }) => role === "admin");
  return (
    ownIds.some((id) => !listedIds.includes(id)) ||
    (!seesAll && listedIds.some((id) => !ownIds.includes(id)))
  );
}
