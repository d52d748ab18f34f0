import type { ComponentType, VNode } from "preact";
import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { reloadWhenReachable } from "../api/reconnect.ts";
import { checkRelease } from "../api/release.ts";
import { withTexts } from "../language/texts.ts";
import { Loading } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import type { View } from "./feature.ts";
import { t } from "./words.ts";

const loadedComponents = new Map<View, ComponentType<object>>();

/**
 * Loads a view's code on demand, and renders the view. Loading fails without a connection or after a server upgrade. A
 * reload fixes both.
 */
export function LazyView({ view, params }: { view: View; params: object }): VNode {
  const [renderError] = useErrorBoundary((error) => console.error(error));
  const [state, setState] = useState<"loading" | "loaded" | "failed">("loading");
  useEffect(() => {
    if (loadedComponents.has(view)) return setState("loaded");
    const mounted = new AbortController();
    view
      .load()
      .then(withTexts)
      .then(
        (module) => {
          loadedComponents.set(view, module.default as ComponentType<object>);
          setState("loaded");
        },
        async () => {
          if (await checkRelease()) return location.reload();
          setState("failed");
          await reloadWhenReachable(mounted.signal);
        },
      );
    return () => mounted.abort();
  }, [view]);
  if (renderError || state === "failed")
    return (
      <Page title={t.broken}>
        <button type="button" class="btn btn-primary" onClick={() => location.reload()}>
          {common.again}
        </button>
      </Page>
    );
  const Component = loadedComponents.get(view);
  return Component ? <Component {...params} /> : <Loading />;
}
