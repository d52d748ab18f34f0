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

export function useCurrentPerson(
  me: User,
  buildings: Building[],
  viewMatch: Match | undefined,
): Person {
  const [urlBuildingId, setUrlBuildingId] = useUrlBuilding();
  const [rememberedId] = useState(getRememberedBuilding);
  const [chosenId, setChosenId] = useState<string>();
  const recordBuildingId = useRecordBuilding(viewMatch);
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
    (viewMatch?.view.needsBuilding || urlBuildingId === chosenId);
  useLayoutEffect(() => {
    if (!usesUrlBuilding || keepsUrl) return;
    if (shownId) rememberBuilding(shownId);
    if (shownId !== urlBuildingId) setUrlBuildingId(shownId);
  }, [usesUrlBuilding, keepsUrl, shownId, urlBuildingId]);
  return person;
}
