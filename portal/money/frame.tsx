/** What is around each step of the month. */
import type { ComponentChildren, VNode } from "preact";
import type { BillingSettings } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { useBuilding } from "../shell/person.ts";
import { useScope } from "../shell/scope.tsx";
import { ScopeSwitch } from "../shell/scope-switch.tsx";
import { installed } from "../shell/services.ts";
import { Empty, Loaded } from "../ui/loaded.tsx";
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

/** The tabs that can show all buildings. */
const FOR_ALL = ["fees", "bank", "transfers", "payers"] as const;

const toPath = (name: string): string =>
  name === "month" ? "/app/money" : `/app/money/${name}`;

/** The settings are for managers only, so anybody else sees one refusal and no form. */
export function Frame({
  wide,
  everywhere,
  printTitle,
  children,
}: {
  /** For tables. */
  wide?: boolean;
  /** What the tab shows for all buildings. */
  everywhere?: VNode;
  printTitle?: string | undefined;
  children: (settings: BillingSettings) => ComponentChildren;
}): VNode {
  const { isEverywhere, link } = useScope();
  const { id } = useBuilding();
  const forAll = isEverywhere ? everywhere : undefined;
  const settings = useSettings(forAll ? undefined : id);
  return (
    <Page
      title={t.money}
      printTitle={printTitle}
      wide
      actions={<ScopeSwitch otherPath={everywhere ? undefined : toPath("fees")} />}
    >
      <Tabs
        label={t.money}
        of={
          forAll
            ? FOR_ALL.map((name) => [link(toPath(name)), tabs[name]])
            : TABS.filter((name) => installed.marketplace || name !== "providers").map(
                (name) => [toPath(name), tabs[name]],
              )
        }
      />
      {forAll ?? (
        <div class={wide ? "" : "page"}>
          <Loaded from={settings}>{children}</Loaded>
        </div>
      )}
    </Page>
  );
}

export const SetUpFirst = ({ children }: { children: string }): VNode => (
  <Empty>
    <p>{children}</p>
    <a href="/app/money/settings">{t.toSettings}</a>
  </Empty>
);

export const WithCurrency = (props: {
  buildingId: string;
  children: (currency: string) => ComponentChildren;
}): VNode => (
  <Loaded from={useSettings(props.buildingId)}>
    {({ currency }) =>
      currency ? props.children(currency) : <SetUpFirst>{t.needsCurrency}</SetUpFirst>
    }
  </Loaded>
);
