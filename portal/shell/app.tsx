import { QueryClientProvider } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { isActionRunning, queryClient } from "../api/hooks.ts";
import { hasNewRelease } from "../api/release.ts";
import { isLoggedIn } from "../api/session.ts";
import { noteView } from "../api/submissions.ts";
import { entrance, LOGIN } from "../entrance/index.ts";
import { language } from "../language/language.ts";
import { FirmFooter, Logo, SITE_NAME } from "../ui/firm.tsx";
import { Toasts } from "../ui/toast.tsx";
import { restoreScroll } from "./back-navigation.ts";
import { LazyView } from "./lazy.tsx";
import { LoggedInApp } from "./logged-in-app.tsx";
import { matchView } from "./match.ts";
import { Router } from "./router.tsx";
import { installed } from "./services.ts";
import { t } from "./words.ts";

/** Renders the component again whenever the window fires one of these events. Returns the number of events so far. */
function useWindowEvents(...names: string[]): number {
  const [eventCount, setEventCount] = useState(0);
  useLayoutEffect(() => {
    const onEvent = (): void => setEventCount((count) => count + 1);
    for (const name of names) addEventListener(name, onEvent);
    return () => {
      for (const name of names) removeEventListener(name, onEvent);
    };
  }, names);
  return eventCount;
}

export const App = (): VNode => (
  <Router>
    <QueryClientProvider client={queryClient}>
      <OfflineBanner />
      <CurrentScreen />
      <Toasts />
    </QueryClientProvider>
  </Router>
);

function CurrentScreen(): VNode {
  const { path, url } = useLocation();
  const sessionChanges = useWindowEvents("sessionchange");
  useWindowEvents("languagechange");
  document.documentElement.lang = language();
  useEffect(() => scrollTo({ top: 0, behavior: "instant" }), [path]);
  useEffect(restoreScroll, [url]);
  useLayoutEffect(() => {
    noteView(path);
    // Drafts survive the reload, but a running upload would not.
    if (hasNewRelease() && !isActionRunning()) location.reload();
  }, [path]);
  const publicMatch = matchView(entrance.views, path);
  if (!publicMatch && isLoggedIn())
    return <LoggedInApp key={`${sessionChanges} ${language()}`} />;
  // Without a session, show the login form but keep the URL, so that a link from an email opens its target after the
  // login.
  const viewMatch = publicMatch ?? { view: LOGIN, params: {} };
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
      <LazyView key={`${viewMatch.view.path} ${language()}`} {...viewMatch} />
      <FirmFooter />
    </main>
  );
}

function OfflineBanner(): VNode {
  useWindowEvents("online", "offline");
  return (
    <div role="status" class="sticky-top">
      {!navigator.onLine && (
        <div class="alert alert-warning rounded-0 text-center py-1 mb-0">{t.offline}</div>
      )}
    </div>
  );
}
