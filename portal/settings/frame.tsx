import type { ComponentChildren, VNode } from "preact";
import { Page, Tabs } from "../ui/page.tsx";
import { t } from "./words.ts";

export const SettingsPage = ({ children }: { children: ComponentChildren }): VNode => (
  <Page title={t.settings}>
    <Tabs
      label={t.settings}
      tabs={[
        ["/app/settings", t.profile],
        ["/app/settings/notifications", t.notifications],
        ["/app/settings/security", t.security],
      ]}
    />
    {children}
  </Page>
);
