/** Hides the address's building from the views, and adds it to all their links, so that none can forget it. */
import { type ComponentChildren, createContext, options, type VNode } from "preact";
import { useContext, useMemo } from "preact/hooks";
import { LocationProvider, useLocation } from "preact-iso/router";
import { inBuilding, parseBuilding, withoutBuilding } from "./address.ts";

export const inCurrentBuilding = (address: string): string =>
  inBuilding(parseBuilding(location.pathname), address);

// The link itself has the building, because it may be copied or opened in another tab.
const nextHook = options.vnode;
options.vnode = (vnode) => {
  const props = vnode.props as { href?: string };
  if (vnode.type === "a" && props.href) props.href = inCurrentBuilding(props.href);
  nextHook?.(vnode);
};

type AddressedBuilding = readonly [
  id: string | undefined,
  replace: (id: string | undefined) => void,
];

const BuildingContext = createContext<AddressedBuilding>([undefined, () => {}]);

export const useAddressedBuilding = (): AddressedBuilding => useContext(BuildingContext);

export const Router = ({ children }: { children: ComponentChildren }): VNode => (
  <LocationProvider scope="/app">
    <SplitLocation>{children}</SplitLocation>
  </LocationProvider>
);

function SplitLocation({ children }: { children: ComponentChildren }): VNode {
  const whole = useLocation();
  const forViews = useMemo(
    () => ({
      ...whole,
      url: withoutBuilding(whole.url),
      path: withoutBuilding(whole.path).replace(/\/$/, ""),
      route: (address: string, replace?: boolean) =>
        whole.route(inCurrentBuilding(address), replace),
    }),
    [whole],
  );
  function replaceBuilding(id: string | undefined): void {
    const { pathname, search, hash } = location;
    whole.route(inBuilding(id, withoutBuilding(pathname + search + hash)), true);
  }
  return (
    <BuildingContext.Provider value={[parseBuilding(whole.path), replaceBuilding]}>
      <LocationProvider.ctx.Provider value={forViews}>
        {children}
      </LocationProvider.ctx.Provider>
    </BuildingContext.Provider>
  );
}
