import { QueryClientProvider } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { queries } from "../api/hooks.ts";
import { isLoggedIn } from "../api/session.ts";
import { entrance, LOGIN } from "../entrance/index.ts";
import { language } from "../language/language.ts";
import { FirmFooter, Logo, SITE_NAME } from "../ui/firm.tsx";
import { Toasts } from "../ui/toast.tsx";
import { Inside } from "./inside.tsx";
import { Lazy } from "./lazy.tsx";
import { match } from "./match.ts";
import { Router } from "./router.tsx";
import { installed } from "./services.ts";
import { restoreScroll } from "./way-back.ts";
import { t } from "./words.ts";

/** Draws again after each of these events of the window. @returns how many have come */
function useEvents(...names: string[]): number {
  const [seen, setSeen] = useState(0);
  useLayoutEffect(() => {
    const hear = (): void => setSeen((before) => before + 1);
    for (const name of names) addEventListener(name, hear);
    return () => {
      for (const name of names) removeEventListener(name, hear);
    };
  }, names);
  return seen;
}

export const App = (): VNode => (
  <Router>
    <QueryClientProvider client={queries}>
      <Offline />
      <Current />
      <Toasts />
    </QueryClientProvider>
  </Router>
);

function Current(): VNode {
  const { path, url } = useLocation();
  const sessions = useEvents("sessionchange");
  useEvents("languagechange");
  document.documentElement.lang = language();
  useEffect(() => scrollTo({ top: 0, behavior: "instant" }), [path]);
  useEffect(restoreScroll, [url]);
  const open = match(entrance.views, path);
  if (!open && isLoggedIn()) return <Inside key={`${sessions} ${language()}`} />;
  // The login takes the place of any view, so that a link in an e-mail leads to its target afterwards.
  const found = open ?? { view: LOGIN, params: {} };
  return (
    <main class="entrance mx-auto px-3 pt-5">
      <div class="d-flex flex-wrap align-items-center gap-2 fw-semibold mb-3">
        <Logo height={48} />
        <div>
          <div class="fs-5">{SITE_NAME}</div>
          <div class="small fw-normal text-body-secondary">
            {t.tagline({ hasFees: installed.billing })}
          </div>
        </div>
      </div>
      <Lazy key={`${found.view.path} ${language()}`} {...found} />
      <FirmFooter />
    </main>
  );
}

function Offline(): VNode {
  useEvents("online", "offline");
  return (
    <div role="status" class="sticky-top">
      {!navigator.onLine && (
        <div class="alert alert-warning rounded-0 text-center py-1 mb-0">{t.offline}</div>
      )}
    </div>
  );
}
