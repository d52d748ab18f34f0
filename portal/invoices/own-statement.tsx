import type { VNode } from "preact";
import { useAll } from "../api/hooks.ts";
import { Listed } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { InvoiceTabs } from "./parts.tsx";
import { Statements } from "./statement.tsx";
import { t } from "./words.ts";

export default function OwnStatement(): VNode {
  return (
    <Page title={t.invoices}>
      <InvoiceTabs />
      <Listed from={useAll("/payer-accounts")} empty={t.none}>
        {(accounts) => <Statements accounts={accounts} />}
      </Listed>
    </Page>
  );
}
