/** Shows the managers' pages of the manual, which `scripts/build/help.ts` has converted to HTML. */
import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { ApiError } from "../api/problem.ts";
import { language } from "../language/language.ts";
import { withQuery } from "../shell/address.ts";
import { isAdmin, usePerson } from "../shell/person.ts";
import { inCurrentBuilding } from "../shell/router.tsx";
import { t } from "../shell/words.ts";
import { Loading, WhenLoaded } from "../ui/loaded.tsx";
import { Page, Tabs } from "../ui/page.tsx";
import { ResidentsHelp, t as residents } from "./residents.tsx";
import { findSection } from "./sections.ts";

type HelpPage = Record<"name" | "lang" | "title" | "html", string>;

async function fetchPages(): Promise<HelpPage[]> {
  const response = await fetch(`/app/assets/help.${language()}.json`).catch(
    () => undefined,
  );
  if (!response?.ok) throw new ApiError(response?.status ?? 0);
  return response.json();
}

export default function Help(): VNode {
  const { query, route } = useLocation();
  const { me, isStaff, isProvider } = usePerson();
  const isForStaff = isStaff || isAdmin(me);
  const pages = useQuery({
    queryKey: ["help", language()],
    queryFn: fetchPages,
    staleTime: "static",
  });
  useEffect(() => {
    if (query.page) return;
    const target = { page: "managers", ...findSection(query.view ?? "") };
    const ownPage = { page: isProvider ? "portal" : "residents" };
    route(withQuery("/app/help", isForStaff ? target : ownPage), true);
  }, [query]);
  if (!query.page) return <Loading />;
  return (
    <WhenLoaded query={pages}>
      {(all) => <Article pages={all} isForStaff={isForStaff} />}
    </WhenLoaded>
  );
}

function Article({
  pages,
  isForStaff,
}: {
  pages: HelpPage[];
  isForStaff: boolean;
}): VNode {
  const { page, section = "" } = useLocation().query;
  const { lang, title, html } =
    pages.find(({ name }) => name === page) ?? (pages[0] as HelpPage);
  function showSection(): void {
    const heading = document.getElementById(section);
    (heading ?? document.body).scrollIntoView({ behavior: "instant" });
    heading?.focus({ preventScroll: true });
  }
  // The shell scrolls a new view to its top, so the section is shown one frame later.
  useEffect(() => void requestAnimationFrame(showSection), [page, section]);
  const shownPages = pages.map((tab) =>
    isForStaff || tab.name !== "managers"
      ? tab
      : { name: "residents", title: residents.title },
  );
  const tabs = (
    <Tabs
      label={t.help}
      tabs={shownPages.map((tab) => [`/app/help?page=${tab.name}`, tab.title])}
    />
  );
  if (page === "residents")
    return (
      <Page title={residents.title}>
        {tabs}
        <ResidentsHelp />
      </Page>
    );
  return (
    <Page title={title}>
      {tabs}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: Enter on a link also fires a click. */}
      <article
        class="help card card-body d-block"
        lang={lang}
        // A link to the current address changes no state, but must still lead back to its section.
        onClick={({ target }) =>
          (target as Element).closest("a")?.href === location.href && showSection()
        }
        // The HTML is built from the manual, and has no user's text.
        dangerouslySetInnerHTML={{
          __html: html.replaceAll('href="/app/', `href="${inCurrentBuilding("/app/")}`),
        }}
      />
    </Page>
  );
}
