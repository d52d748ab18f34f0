/**
 * Decides which building a tab shows. In order of preference: the building of the open record (for staff), the building
 * in the URL, or the building that was used last.
 */
import { useLayoutEffect, useState } from "preact/hooks";
import type { Building, User } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import type { Match } from "./match.ts";
import {
  buildPerson,
  getRememberedBuilding,
  isAdmin,
  manages,
  type Person,
  rememberBuilding,
  worksIn,
} from "./person.ts";
import { useUrlBuilding } from "./router.tsx";

/**
 * Returns the id of the building to which the open record belongs. This causes no extra request, because the view runs
 * the same query.
 */
function useRecordBuilding(viewMatch: Match | undefined): string | undefined {
  const recordRoute = viewMatch?.view.recordRoute;
  const { data } = useApi(
    recordRoute ?? "/tickets/{id}",
    { path: { id: viewMatch?.params.id ?? "" } },
    { enabled: recordRoute !== undefined },
  );
  return (recordRoute && data?.buildingId) ?? viewMatch?.params.buildingId;
}

/**
 * Loads the removed building that a manager has opened, or the only building that they have left. Removed buildings are
 * not among the user's own, so that they stay out of the daily work.
 */
function useRemovedBuilding(
  me: User,
  ownBuildings: Building[],
  openedId: string | undefined,
): { removed: Building[]; isLoading: boolean } {
  const managedId = me.roles.find(({ role }) => role === "manager")?.buildingId;
  const id =
    openedId ?? (ownBuildings.length === 0 && !isAdmin(me) ? managedId : undefined) ?? "";
  const enabled =
    id !== "" && manages(me, id) && !ownBuildings.some((own) => own.id === id);
  const { data, isLoading } = useApi("/buildings/{id}", { path: { id } }, { enabled });
  return { removed: enabled && data ? [data] : [], isLoading };
}

export function useCurrentPerson(
  me: User,
  ownBuildings: Building[],
  viewMatch: Match | undefined,
): Person {
  const [urlBuildingId, setUrlBuildingId] = useUrlBuilding();
  const [rememberedId] = useState(getRememberedBuilding);
  const [chosenId, setChosenId] = useState<string>();
  const recordBuildingId = useRecordBuilding(viewMatch);
  const { removed, isLoading } = useRemovedBuilding(
    me,
    ownBuildings,
    recordBuildingId ?? urlBuildingId,
  );
  const buildings = [...ownBuildings, ...removed];
  const isOwnBuilding = (id: unknown): boolean =>
    buildings.some((building) => building.id === id);
  const usesUrlBuilding =
    urlBuildingId !== undefined || buildings.some(({ id }) => worksIn(me, id));
  const preferredId = [
    usesUrlBuilding ? recordBuildingId : undefined,
    urlBuildingId,
    chosenId,
    rememberedId,
  ].find(isOwnBuilding);
  const person = buildPerson(me, buildings, preferredId ?? null, (id) => {
    rememberBuilding(id);
    setChosenId(id);
    if (usesUrlBuilding) setUrlBuildingId(id);
  });
  const shownId = person.building?.id;
  // If the URL names a building that isn't in the user's list, keep the URL in two cases. A view that needs a building
  // must not silently show a different one. And a building that the user has just chosen may not be listed yet.
  const keepsUrl =
    urlBuildingId !== undefined &&
    !isOwnBuilding(urlBuildingId) &&
    (isLoading || viewMatch?.view.needsBuilding || urlBuildingId === chosenId);
  useLayoutEffect(() => {
    if (!usesUrlBuilding || keepsUrl) return;
    if (shownId) rememberBuilding(shownId);
    if (shownId !== urlBuildingId) setUrlBuildingId(shownId);
  }, [usesUrlBuilding, keepsUrl, shownId, urlBuildingId]);
  return person;
}
