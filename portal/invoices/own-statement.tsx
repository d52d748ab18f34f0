import type { VNode } from "preact";
import { useAllPages } from "../api/hooks.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { InvoiceTabs } from "./parts.tsx";
import { Statements } from "./statement.tsx";
import { t } from "./words.ts";

export default function OwnStatement(): VNode {
  return (
    <Page title={t.invoices}>
      <InvoiceTabs />
      <PagedList query={useAllPages("/payer-accounts")} empty={t.none}>
        {(accounts) => <Statements accounts={accounts} />}
      </PagedList>
    </Page>
  );
}
