/**
 * The layout that the main pages of the money section share: the title, the tabs and the loading of the billing
 * settings.
 */
import type { ComponentChildren, VNode } from "preact";
import type { BillingSettings } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { useBuilding } from "../shell/person.ts";
import { useScope } from "../shell/scope.tsx";
import { ScopeSwitch } from "../shell/scope-switch.tsx";
import { installed } from "../shell/services.ts";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Page, Tabs } from "../ui/page.tsx";
import { t, tabs } from "./words.ts";

const TABS = [
  "month",
  "fees",
  "invoices",
  "bank",
  "transfers",
  "payers",
  "providers",
  "books",
  "settings",
] as const;

export const useSettings = (id: string | undefined): Loadable<BillingSettings> =>
  useApi(
    "/buildings/{id}/billing",
    { path: { id: id ?? "" } },
    { enabled: id !== undefined },
  );

/** The tabs that also have a view of all buildings together. */
const ALL_BUILDINGS_TABS = ["fees", "bank", "transfers", "payers"] as const;

const toPath = (name: string): string =>
  name === "month" ? "/app/money" : `/app/money/${name}`;

/**
 * Renders a page of the money section, and shows its content once the billing settings have loaded. Only managers may
 * read the settings, so other users see a single error and no form.
 */
export function MoneyPage({
  wide,
  allBuildingsView,
  printTitle,
  children,
}: {
  /** Whether the content uses the full width, as tables need. */
  wide?: boolean;
  /** The content to show when the user has selected all buildings instead of one. */
  allBuildingsView?: VNode;
  printTitle?: string | undefined;
  children: (settings: BillingSettings) => ComponentChildren;
}): VNode {
  const { isEverywhere, link } = useScope();
  const { id } = useBuilding();
  const activeAllBuildingsView = isEverywhere ? allBuildingsView : undefined;
  const settings = useSettings(activeAllBuildingsView ? undefined : id);
  return (
    <Page
      title={t.money}
      printTitle={printTitle}
      wide
      actions={
        <ScopeSwitch allBuildingsPath={allBuildingsView ? undefined : toPath("fees")} />
      }
    >
      <Tabs
        label={t.money}
        tabs={
          activeAllBuildingsView
            ? ALL_BUILDINGS_TABS.map((name) => [link(toPath(name)), tabs[name]])
            : TABS.filter((name) => installed.marketplace || name !== "providers").map(
                (name) => [toPath(name), tabs[name]],
              )
        }
      />
      {activeAllBuildingsView ?? (
        <div class={wide ? "" : "page"}>
          <WhenLoaded query={settings}>{children}</WhenLoaded>
        </div>
      )}
    </Page>
  );
}

export const SetUpFirst = ({ children }: { children: string }): VNode => (
  <EmptyState>
    <p>{children}</p>
    <a href="/app/money/settings">{t.toSettings}</a>
  </EmptyState>
);

export const WithCurrency = (props: {
  buildingId: string;
  children: (currency: string) => ComponentChildren;
}): VNode => (
  <WhenLoaded query={useSettings(props.buildingId)}>
    {({ currency }) =>
      currency ? props.children(currency) : <SetUpFirst>{t.needsCurrency}</SetUpFirst>
    }
  </WhenLoaded>
);
