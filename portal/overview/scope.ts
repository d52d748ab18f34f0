import { useLocation } from "preact-iso/router";
import type { Building } from "../api/api.ts";
import { withQuery } from "../shell/address.ts";
import { manages, useBuilding, usePerson } from "../shell/person.ts";

interface Scope {
  managed: Building[];
  /** The current building, or with `?everywhere` all that the person manages. */
  shown: Building[];
  /** An address for the same buildings. */
  link(path: string, query?: Record<string, string>): string;
}

export function useScope(): Scope {
  const { everywhere } = useLocation().query;
  const { me, buildings } = usePerson();
  const current = useBuilding();
  const managed = buildings.filter(({ id }) => manages(me, id));
  return {
    managed,
    shown: everywhere && managed.length > 0 ? managed : [current],
    link: (path, query) => withQuery(path, { everywhere, ...query }),
  };
}
