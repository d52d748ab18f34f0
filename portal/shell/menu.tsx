/** A desk has the menu at its side. A phone has a bar, and the whole menu as a view. */

import { LogOut, Menu } from "lucide-preact";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { endSession } from "../api/session.ts";
import { features } from "../features.ts";
import { stopPush } from "../settings/push.ts";
import { ActionButton } from "../ui/button.tsx";
import { dropAllDrafts } from "../ui/drafts.ts";
import { Page } from "../ui/page.tsx";
import type { MenuEntry } from "./feature.ts";
import { usePerson } from "./person.ts";
import { t } from "./words.ts";

const MORE: MenuEntry = { path: "/menu", icon: Menu, text: () => t.more, group: "me" };
const GROUPS = ["top", "office", "home", "provider", "me"] as const;
const TABS = 4;

function useEntries(): MenuEntry[] {
  const person = usePerson();
  return features
    .flatMap(({ menu = [] }) => menu)
    .filter(({ isFor }) => isFor?.(person) ?? true);
}

function Entry({ of, among }: { of: MenuEntry; among: readonly MenuEntry[] }): VNode {
  const here = `${useLocation().path}/`;
  const unread = useApi("/unread").data;
  const [current] = among
    .filter(({ path }) =>
      path === "/" ? here === "/app/" : here.startsWith(`/app${path}/`),
    )
    .sort((a, b) => b.path.length - a.path.length);
  const waiting = (of.unread && unread?.[of.unread]) ?? 0;
  return (
    <a
      href={`/app${of.path}`}
      class={`nav-link ${of === current ? "active" : ""}`}
      aria-current={of === current ? "page" : undefined}
    >
      <of.icon aria-hidden="true" />
      {of.text()}
      {waiting > 0 && (
        <span class="badge rounded-pill text-bg-danger ms-auto">
          {waiting}
          <span class="visually-hidden"> {t.unread}</span>
        </span>
      )}
    </a>
  );
}

export function WholeMenu({ label }: { label: string }): VNode {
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
              <Entry key={entry.path} of={entry} among={entries} />
            ))}
        </>
      ))}
      <ActionButton class="mt-3" onClick={logOut}>
        <LogOut aria-hidden="true" /> {t.logOut}
      </ActionButton>
    </nav>
  );
}

async function logOut(): Promise<void> {
  // The next person at this device must not get these messages.
  await stopPush().catch(() => {});
  await api.post("/auth/logout");
  dropAllDrafts();
  history.replaceState(null, "", "/app/");
  dispatchEvent(new PopStateEvent("popstate"));
  endSession();
}

export function PhoneBar(): VNode {
  const wanted = useEntries().filter(({ tab }) => tab !== undefined);
  const tabs = [
    ...wanted.sort((a, b) => Number(a.tab) - Number(b.tab)).slice(0, TABS),
    MORE,
  ];
  return (
    <nav
      class="tabs nav nav-pills flex-nowrap fixed-bottom bg-body border-top d-lg-none"
      aria-label={t.home}
    >
      {tabs.map((entry) => (
        <Entry key={entry.path} of={entry} among={tabs} />
      ))}
    </nav>
  );
}

export const MenuView = (): VNode => (
  <Page title={t.menu}>
    <div class="card card-body">
      <WholeMenu label={t.more} />
    </div>
  </Page>
);
