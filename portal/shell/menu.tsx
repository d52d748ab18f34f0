/** The main menu. Large screens show it as a sidebar. Phones show a tab bar, and the full menu as a separate view. */

import { LogOut, Menu } from "lucide-preact";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { useApi } from "../api/hooks.ts";
import { features } from "../features.ts";
import { HelpLink } from "../help/link.tsx";
import { ActionButton } from "../ui/button.tsx";
import { Page } from "../ui/page.tsx";
import type { MenuEntry } from "./feature.ts";
import { logOut } from "./log-out.ts";
import { usePerson } from "./person.ts";
import { t } from "./words.ts";

const MORE_ENTRY: MenuEntry = {
  path: "/menu",
  icon: Menu,
  text: () => t.more,
  group: "me",
};
const GROUPS = ["top", "office", "home", "provider", "me"] as const;
const MAX_TABS = 4;

function useEntries(): MenuEntry[] {
  const person = usePerson();
  return features
    .flatMap(({ menu = [] }) => menu)
    .filter(({ isVisible }) => isVisible?.(person) ?? true);
}

function MenuLink({
  entry,
  entries,
}: {
  entry: MenuEntry;
  entries: readonly MenuEntry[];
}): VNode {
  const currentPath = `${useLocation().path}/`;
  const unread = useApi("/unread").data;
  const [activeEntry] = entries
    .filter(({ path }) =>
      path === "/" ? currentPath === "/app/" : currentPath.startsWith(`/app${path}/`),
    )
    .sort((a, b) => b.path.length - a.path.length);
  const unreadCount = (entry.unread && unread?.[entry.unread]) ?? 0;
  return (
    <a
      href={`/app${entry.path}`}
      class={`nav-link ${entry === activeEntry ? "active" : ""}`}
      aria-current={entry === activeEntry ? "page" : undefined}
    >
      <entry.icon aria-hidden="true" />
      {entry.text()}
      {unreadCount > 0 && (
        <span class="badge rounded-pill text-bg-danger ms-auto">
          {unreadCount}
          <span class="visually-hidden"> {t.unread}</span>
        </span>
      )}
    </a>
  );
}

export function FullMenu({ label }: { label: string }): VNode {
  const entries = useEntries();
  const groups = GROUPS.filter((name) => entries.some(({ group }) => group === name));
  return (
    <nav class="menu nav nav-pills flex-column flex-nowrap" aria-label={label}>
      {groups.map((name) => (
        <>
          {name !== "top" && (name !== "home" || groups.includes("office")) && (
            <div class="small text-body-secondary px-3 mt-3 mb-1">{t[name]}</div>
          )}
          {entries
            .filter(({ group }) => group === name)
            .map((entry) => (
              <MenuLink key={entry.path} entry={entry} entries={entries} />
            ))}
        </>
      ))}
      <ActionButton class="mt-3" onClick={logOut}>
        <LogOut aria-hidden="true" /> {t.logOut}
      </ActionButton>
    </nav>
  );
}

export function PhoneBar(): VNode {
  const tabEntries = useEntries().filter(({ tabOrder }) => tabOrder !== undefined);
  const tabs = [
    ...tabEntries
      .sort((a, b) => Number(a.tabOrder) - Number(b.tabOrder))
      .slice(0, MAX_TABS),
    MORE_ENTRY,
  ];
  return (
    <nav
      class="tabs nav nav-pills fixed-bottom bg-body border-top d-lg-none"
      aria-label={t.menu}
    >
      {tabs.map((entry) => (
        <MenuLink key={entry.path} entry={entry} entries={tabs} />
      ))}
    </nav>
  );
}

export const MenuView = (): VNode => (
  <Page title={t.menu}>
    <div class="card card-body">
      <HelpLink />
      <FullMenu label={t.more} />
    </div>
  </Page>
);
