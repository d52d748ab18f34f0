import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { useAllPages, useList } from "../../api/hooks.ts";
import { usePerson } from "../../shell/person.ts";
import { PagedList } from "../../ui/loaded.tsx";
import { Page, Tabs } from "../../ui/page.tsx";
import { MarketTabs } from "../parts.tsx";
import { terms } from "../words.ts";
import { JobRows } from "./rows.tsx";
import { t } from "./words.ts";

export default function Jobs(): VNode {
  const { query } = useLocation();
  const { building, isManager } = usePerson();
  const buildingId = isManager && query.of === "building" ? building?.id : undefined;
  const isOpen = query.when !== "past" && !buildingId;
  // Open jobs are loaded completely instead of page by page, so that the earliest can be sorted to the top.
  const openJobs = useAllPages("/jobs", { query: { open: true } }, { enabled: isOpen });
  const otherJobs = useList(
    "/jobs",
    { query: buildingId ? { buildingId } : { open: false } },
    { enabled: !isOpen },
  );
  return (
    <Page title={terms.jobs}>
      <MarketTabs />
      <div class="small">
        <Tabs
          label={terms.shown}
          tabs={[
            ["/app/jobs", terms.open],
            ["/app/jobs?when=past", terms.ended],
            ...(isManager ? [["/app/jobs?of=building", t.ofBuilding] as const] : []),
          ]}
        />
      </div>
      <PagedList
        query={isOpen ? openJobs : otherJobs}
        empty={isOpen ? t.noneOpen : t.none}
      >
        {(jobs) => (
          <JobRows
            jobs={isOpen ? [...jobs].sort((a, b) => a.from.localeCompare(b.from)) : jobs}
          />
        )}
      </PagedList>
    </Page>
  );
}
