/** A manager's view shows the current building, or with `?everywhere` all that they manage. */
import type { ComponentChildren, VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { Building } from "../api/api.ts";
import { withQuery } from "./address.ts";
import { manages, PersonContext, personOf, useBuilding, usePerson } from "./person.ts";

interface Scope {
  managed: Building[];
  isEverywhere: boolean;
  shown: Building[];
  /** An address for the same buildings. */
  link(path: string, query?: Record<string, string | undefined>): string;
}

export function useScope(): Scope {
  const { everywhere } = useLocation().query;
  const { me, buildings } = usePerson();
  const current = useBuilding();
  const managed = buildings.filter(({ id }) => manages(me, id));
  const isEverywhere = Boolean(everywhere) && managed.length > 0;
  return {
    managed,
    isEverywhere,
    shown: isEverywhere ? managed : [current],
    link: (path, query) => withQuery(path, { everywhere, ...query }),
  };
}

export function useBuildingNames(): (id: string | null) => string {
  const { buildings } = usePerson();
  return (id) => buildings.find((one) => one.id === id)?.name ?? "";
}

/** Lets a part of a view of all buildings work in one of them. */
export function InBuilding(props: { id: string; children: ComponentChildren }): VNode {
  const { me, buildings, choose } = usePerson();
  return (
    <PersonContext.Provider value={personOf(me, buildings, props.id, choose)}>
      {props.children}
    </PersonContext.Provider>
  );
}
