import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { useList } from "../../api/hooks.ts";
import { PagedList } from "../../ui/loaded.tsx";
import { Page, Tabs } from "../../ui/page.tsx";
import { MarketTabs } from "../parts.tsx";
import { terms } from "../words.ts";
import { QuoteRows } from "./rows.tsx";
import { t } from "./words.ts";

export default function Quotes(): VNode {
  const open = useLocation().query.when !== "past";
  const quotes = useList("/quotes", { query: { open } });
  return (
    <Page title={terms.requests}>
      <MarketTabs />
      <div class="small">
        <Tabs
          label={terms.shown}
          tabs={[
            ["/app/quotes", terms.open],
            ["/app/quotes?when=past", terms.ended],
          ]}
        />
      </div>
      <PagedList query={quotes} empty={open ? t.noneOpen : t.none}>
        {(items) => <QuoteRows quotes={items} />}
      </PagedList>
    </Page>
  );
}
