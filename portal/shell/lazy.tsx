import type { ComponentType, VNode } from "preact";
import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { reloadWhenReachable } from "../api/reconnect.ts";
import { withTexts } from "../language/texts.ts";
import { Loading } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import type { View } from "./feature.ts";
import { t } from "./words.ts";

const loaded = new Map<View, ComponentType<object>>();

/** Loads a view's code. That fails without a connection and after an upgrade; a reload mends both. */
export function Lazy({ view, params }: { view: View; params: object }): VNode {
  const [thrown] = useErrorBoundary((error) => console.error(error));
  const [state, setState] = useState<"loading" | "loaded" | "failed">("loading");
  useEffect(() => {
    if (loaded.has(view)) return setState("loaded");
    const shown = new AbortController();
    view
      .load()
      .then(withTexts)
      .then(
        (module) => {
          loaded.set(view, module.default as ComponentType<object>);
          setState("loaded");
        },
        () => {
          setState("failed");
          void reloadWhenReachable(shown.signal);
        },
      );
    return () => shown.abort();
  }, [view]);
  if (thrown || state === "failed")
    return (
      <Page title={t.broken}>
        <button type="button" class="btn btn-primary" onClick={() => location.reload()}>
          {common.again}
        </button>
      </Page>
    );
  const Component = loaded.get(view);
  return Component ? <Component {...params} /> : <Loading />;
}
