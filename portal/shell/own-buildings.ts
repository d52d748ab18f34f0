/** Keeps the list of somebody's buildings in step with their account. */
import { useEffect } from "preact/hooks";
import type { Building, User } from "../api/api.ts";
import { type Loadable, readAgain, useAll } from "../api/hooks.ts";

/** For a second after an account has changed, a server may still answer by its old rights. */
const OLD_RIGHTS_MS = 1_500;

/** The stream has no word for a new or lost home or role, but the account names them. */
export function useOwnBuildings(me: User | undefined): Loadable<Building[]> {
  const buildings = useAll("/buildings");
  const { data, refetch } = buildings;
  // Once for each version, because a retired building stays away.
  const behindAt = me && data && disagree(me, data) ? me.version : undefined;
  useEffect(() => {
    if (behindAt === undefined) return;
    refetch();
    const timer = setTimeout(readAgain, OLD_RIGHTS_MS);
    return () => clearTimeout(timer);
  }, [behindAt, refetch]);
  return buildings;
}

function disagree({ memberships, roles }: User, buildings: Building[]): boolean {
  const own = [...memberships, ...roles].flatMap(({ buildingId }) => buildingId ?? []);
  const listed = buildings.map(({ id }) => id);
  const seesAll = roles.some(({ role }) => role === "admin");
  return (
    own.some((id) => !listed.includes(id)) ||
    (!seesAll && listed.some((id) => !own.includes(id)))
  );
}
