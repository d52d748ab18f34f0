/**
 * The router. It hides the URL's building prefix (`/app/b/<id>`) from the views and adds it to all their links, so that
 * no view can forget it.
 */
import { type ComponentChildren, createContext, options, type VNode } from "preact";
import { useContext, useMemo } from "preact/hooks";
import { LocationProvider, useLocation } from "preact-iso/router";
import { inBuilding, parseBuilding, withoutBuilding } from "./address.ts";

export const inCurrentBuilding = (address: string): string =>
  inBuilding(parseBuilding(location.pathname), address);

// Add the building to each link's `href` while rendering, not on a click, because the link may be copied or opened in
// another tab.
const nextHook = options.vnode;
options.vnode = (vnode) => {
  const props = vnode.props as { href?: string };
  if (vnode.type === "a" && props.href) props.href = inCurrentBuilding(props.href);
  nextHook?.(vnode);
};

type UrlBuilding = readonly [
  id: string | undefined,
  replace: (id: string | undefined) => void,
];

const BuildingContext = createContext<UrlBuilding>([undefined, () => {}]);

export const useUrlBuilding = (): UrlBuilding => useContext(BuildingContext);

export const Router = ({ children }: { children: ComponentChildren }): VNode => (
  <LocationProvider scope="/app">
    <SplitLocation>{children}</SplitLocation>
  </LocationProvider>
);

function SplitLocation({ children }: { children: ComponentChildren }): VNode {
  const fullLocation = useLocation();
  const viewLocation = useMemo(
    () => ({
      ...fullLocation,
      url: withoutBuilding(fullLocation.url),
      path: withoutBuilding(fullLocation.path).replace(/\/$/, ""),
      route: (address: string, replace?: boolean) =>
        fullLocation.route(inCurrentBuilding(address), replace),
    }),
    [fullLocation],
  );
  function replaceBuilding(id: string | undefined): void {
    const { pathname, search, hash } = location;
    fullLocation.route(inBuilding(id, withoutBuilding(pathname + search + hash)), true);
  }
  return (
    <BuildingContext.Provider value={[parseBuilding(fullLocation.path), replaceBuilding]}>
      <LocationProvider.ctx.Provider value={viewLocation}>
        {children}
      </LocationProvider.ctx.Provider>
    </BuildingContext.Provider>
  );
}
