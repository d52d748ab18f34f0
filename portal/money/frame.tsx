/** What is around each step of the month. */
import type { ComponentChildren, VNode } from "preact";
import type { BillingSettings } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { useBuilding } from "../shell/person.ts";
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

/** The settings are for managers only, so anybody else sees one refusal and no form. */
export function Frame({
  wide,
  children,
}: {
  /** For tables. */
  wide?: boolean;
  children: (settings: BillingSettings) => ComponentChildren;
}): VNode {
  const settings = useSettings(useBuilding().id);
  return (
    <Page title={t.money} wide>
      <Tabs
        label={t.money}
        of={TABS.map((name) => [
          name === "month" ? "/app/money" : `/app/money/${name}`,
          tabs[name],
        ])}
      />
      <div class={wide ? "" : "page"}>
        <Loaded from={settings}>{children}</Loaded>
      </div>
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
