/** The frame around the views of a logged-in user: the menu, the header and the footer. */

import { Search } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { ServerNotice } from "../admin/server-notice.tsx";
import type { Building, User } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { followChanges } from "../api/live.ts";
import { features } from "../features.ts";
import { HelpLink } from "../help/link.tsx";
import { formatDateTime } from "../language/format.ts";
import { setLocale } from "../language/texts.ts";
import { useIsPrinting } from "../print/print.tsx";
import { renewPush } from "../settings/push.ts";
import { SetupPrompt } from "../setup/prompt.tsx";
import { ActionSelect } from "../ui/choice.tsx";
import { setDraftOwner } from "../ui/drafts.ts";
import { FirmFooter, Logo, SITE_NAME } from "../ui/firm.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { RetiredContext } from "../ui/retired.tsx";
import { showRequest } from "../ui/toast.tsx";
import { inBuilding } from "./address.ts";
import { NotificationBell } from "./bell.tsx";
import { useCurrentPerson } from "./current-building.ts";
import { LazyView } from "./lazy.tsx";
import { matchView } from "./match.ts";
import { FullMenu, MenuView, PhoneBar } from "./menu.tsx";
import { useOwnBuildings } from "./own-buildings.ts";
import { PersonContext, usePerson } from "./person.ts";
import { useUrlBuilding } from "./router.tsx";
import { SearchField } from "./search-field.tsx";
import { SecondFactorNotice, useMissingStep } from "./second-factor-notice.tsx";
import { t } from "./words.ts";

const VIEWS = features.flatMap(({ views }) => views);
/** Matches the views in which a retired building's work is finished. */
const BOOKS_AND_JOBS = /^\/app\/(money|invoices|jobs)/;

export function LoggedInApp(): VNode {
  const me = useApi("/users/me");
  const buildings = useOwnBuildings(me.data);
  useEffect(() => {
    const liveUpdates = new AbortController();
    followChanges(liveUpdates.signal);
    return () => liveUpdates.abort();
  }, []);
  return (
    <WhenLoaded query={me}>
      {(user) => (
        <WhenLoaded query={buildings}>
          {(items) => <Frame me={user} buildings={items} />}
        </WhenLoaded>
      )}
    </WhenLoaded>
  );
}

function Frame({ me, buildings }: { me: User; buildings: Building[] }): VNode {
  useState(() => setDraftOwner(me.id));
  useLayoutEffect(() => setLocale(me.locale), [me.locale]);
  useEffect(() => {
    renewPush(me.id).then(
      (isPushWorking) => isPushWorking || showRequest(t.pushEnded),
      // A failure, such as a lost connection, is ignored. The next visit tries again.
      () => {},
    );
  }, [me.id]);
  const { path, query } = useLocation();
  const viewMatch = matchView(VIEWS, path);
  const person = useCurrentPerson(me, buildings, viewMatch);
  const { needsBuilding, recordRoute } = viewMatch?.view ?? {};
  const showsBuilding =
    (needsBuilding || recordRoute || viewMatch?.params.buildingId) && !query.everywhere;
  const retired =
    person.building?.retiredAt && showsBuilding
      ? { worksByDefault: BOOKS_AND_JOBS.test(path) }
      : undefined;
  const missingStep = useMissingStep(me);
  const notice = missingStep && <SecondFactorNotice step={missingStep} />;
  // Without a building, the other views would only deny access, or ask the manager to join a building.
  const isViewUseless =
    missingStep &&
    !person.building &&
    !/^\/app\/(settings|menu|help|notifications)/.test(path);
  return (
    <PersonContext.Provider value={person}>
      <div class="d-flex">
        <aside class="side d-none d-lg-block bg-body border-end px-3 pb-3">
          <a class="visually-hidden-focusable" href="#content">
            {t.skip}
          </a>
          <div class="side-head d-flex align-items-center justify-content-between gap-2 bg-body py-3">
            <BuildingSwitcher />
            <NotificationBell />
          </div>
          {person.isStaff && <SearchField />}
          <HelpLink />
          <FullMenu label={t.menu} />
        </aside>
        <div class="beside">
          <header class="d-flex flex-wrap align-items-center justify-content-between gap-2 d-lg-none bg-body border-bottom px-3 py-2">
            <BuildingSwitcher />
            <div class="d-flex gap-2">
              {person.isStaff && (
                <a class="btn btn-secondary p-2" href="/app/search" aria-label={t.find}>
                  <Search aria-hidden="true" />
                </a>
              )}
              <HelpLink isIcon />
              <NotificationBell />
            </div>
          </header>
          <main
            id="content"
            class={`px-3 pt-3 px-lg-4 pt-lg-4 ${retired?.worksByDefault === false ? "is-retired" : ""}`}
          >
            <ServerNotice />
            <PrintHeader />
            {person.building?.retiredAt && (
              <p class="alert alert-warning d-print-none">
                {t.removedBuilding({ name: person.building.name })}
              </p>
            )}
            {isViewUseless ? (
              <Page title={t.welcome}>{notice}</Page>
            ) : (
              <>
                {notice}
                <RetiredContext.Provider value={retired}>
                  <CurrentView />
                </RetiredContext.Provider>
              </>
            )}
            <FirmFooter />
          </main>
        </div>
      </div>
      <PhoneBar />
    </PersonContext.Provider>
  );
}

function BuildingSwitcher(): VNode {
  const { building, buildings, selectBuilding } = usePerson();
  const { path, route } = useLocation();
  const [urlBuildingId] = useUrlBuilding();
  function switchTo(id: string): void {
    // A record's id and the URL's query belong to the old building. So drop the query, and go from a record's view to
    // the start page.
    const isRecord = matchView(VIEWS, path)?.view.path.includes(":");
    if (urlBuildingId) route(inBuilding(id, isRecord ? "/app/" : path));
    else selectBuilding(id);
  }
  return (
    <div class="switcher d-flex align-items-center gap-2 fw-semibold">
      <Logo height={32} />
      {buildings.length < 2 ? (
        <span>{building?.name ?? SITE_NAME}</span>
      ) : (
        <ActionSelect
          class="form-select-sm"
          label={t.building}
          value={building?.id ?? ""}
          choices={buildings
            .toSorted((a, b) => a.name.localeCompare(b.name))
            .map(({ id, name }) => [id, name])}
          onChange={switchTo}
        />
      )}
    </div>
  );
}

/** A header that appears only in printouts. It names the building and the time of printing. */
function PrintHeader(): VNode | null {
  const { building } = usePerson();
  const { everywhere } = useLocation().query;
  if (!useIsPrinting()) return null;
  return (
    <div class="print-head d-none d-print-flex justify-content-between gap-3 small border-bottom pb-1 mb-3">
      <span>
        {building && !everywhere ? `${building.name}, ${building.address}` : SITE_NAME}
      </span>
      <span>{formatDateTime(new Date().toISOString())}</span>
    </div>
  );
}

function CurrentView(): VNode {
  const { path } = useLocation();
  const { building } = usePerson();
  const [urlBuildingId = building?.id] = useUrlBuilding();
  const viewMatch = matchView(VIEWS, path);
  if (path === "/app/menu") return <MenuView />;
  if (
    !viewMatch ||
    (viewMatch.view.needsBuilding && building && building.id !== urlBuildingId)
  )
    return (
      <Page title={t.notFound}>
        {viewMatch && <p>{t.foreignBuilding}</p>}
        <a href={inBuilding(building?.id, "/app/")}>{t.toStart}</a>
      </Page>
    );
  if (viewMatch.view.needsBuilding && !building) return <NoBuilding />;
  return <LazyView key={`${path} ${building?.id}`} {...viewMatch} />;
}

const NoBuilding = (): VNode => (
  <Page title={t.welcome}>
    <SetupPrompt />
    <p>{t.noBuilding}</p>
    <a class="btn btn-primary" href="/app/join">
      {t.join}
    </a>
  </Page>
);
