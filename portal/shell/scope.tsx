/**
 * The buildings that a manager's view covers: the current building, or all managed buildings if the URL has
 * `?everywhere`.
 */
import type { ComponentChildren, VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { Building } from "../api/api.ts";
import { withQuery } from "./address.ts";
import { buildPerson, manages, PersonContext, useBuilding, usePerson } from "./person.ts";

interface Scope {
  managedBuildings: Building[];
  isEverywhere: boolean;
  shownBuildings: Building[];
  /** Builds the URL of another view that covers the same buildings. */
  link(path: string, query?: Record<string, string | undefined>): string;
}

export function useScope(): Scope {
  const { everywhere } = useLocation().query;
  const { me, buildings } = usePerson();
  const currentBuilding = useBuilding();
  const managedBuildings = buildings.filter(({ id }) => manages(me, id));
  const isEverywhere = Boolean(everywhere) && managedBuildings.length > 0;
  return {
    managedBuildings,
    isEverywhere,
    shownBuildings: isEverywhere ? managedBuildings : [currentBuilding],
    link: (path, query) => withQuery(path, { everywhere, ...query }),
  };
}

export function useBuildingNames(): (id: string | null) => string {
  const { buildings } = usePerson();
  return (id) => buildings.find((building) => building.id === id)?.name ?? "";
}

/**
 * Makes `id` the current building for the children. A view of all buildings uses it for parts that concern a single
 * building.
 */
export function InBuilding(props: { id: string; children: ComponentChildren }): VNode {
  const { me, buildings, selectBuilding } = usePerson();
  return (
    <PersonContext.Provider value={buildPerson(me, buildings, props.id, selectBuilding)}>
      {props.children}
    </PersonContext.Provider>
  );
}
