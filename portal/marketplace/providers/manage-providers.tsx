/**
 * The page on which a manager sees a building's providers. Disputes, listings and providers that need a decision come
 * first.
 */

import type { ComponentChildren, VNode } from "preact";
import type { Provider } from "../../api/api.ts";
import { type Loadable, useAllPages } from "../../api/hooks.ts";
import { useBuilding, usePerson } from "../../shell/person.ts";
import { PagedList } from "../../ui/loaded.tsx";
import { Page, Row, Rows } from "../../ui/page.tsx";
import { JobRows } from "../jobs/rows.tsx";
import { Rating } from "../parts.tsx";
import { t as quoteTexts } from "../quotes/words.ts";
import { ServiceCards } from "../services/cards.tsx";
import { categories } from "../words.ts";
import { getAdmissionStatus, ProviderStatus } from "./admissions.tsx";
import { Invitations, useTradespeople } from "./tradespeople.tsx";
import { t } from "./words.ts";

export default function ManageProviders(): VNode {
  const { id: buildingId } = useBuilding();
  const { isManager: enabled } = usePerson();
  const disputes = useAllPages(
    "/jobs",
    { query: { buildingId, status: "disputed" } },
    { enabled },
  );
  const hiddenListings = useAllPages(
    "/listings",
    { query: { buildingId, hidden: true } },
    { enabled },
  );
  const providersQuery = useAllPages("/providers", { query: { buildingId } });
  const needsDecision = (provider: Provider): number =>
    Number(
      ["pending_review", "applied"].includes(getAdmissionStatus(provider, buildingId)),
    );
  const providers = providersQuery.data
    ?.filter(({ status }) => status !== "draft" && status !== "closed")
    .sort((a, b) => needsDecision(b) - needsDecision(a) || a.name.localeCompare(b.name));
  const unlistedTradespeople = useTradespeople(buildingId).data?.filter(
    ({ providerId }) => !providers?.some(({ id }) => id === providerId),
  );
  return (
    <Page
      title={t.providers}
      actions={
        enabled && (
          <>
            <a class="btn btn-secondary" href="/app/jobs?of=building">
              {t.allJobs}
            </a>
            <a class="btn btn-primary" href="/app/quotes/new">
              {quoteTexts.ask}
            </a>
          </>
        )
      }
    >
      <PendingSection title={t.disputes} from={disputes}>
        {(items) => <JobRows jobs={items} />}
      </PendingSection>
      <PendingSection title={t.hiddenServices} from={hiddenListings}>
        {(items) => <ServiceCards listings={items} />}
      </PendingSection>
      <h2 class="h5">{t.inBuilding}</h2>
      <PagedList query={{ ...providersQuery, data: providers }} empty={t.noProviders}>
        {(items) => (
          <Rows>
            {items.map((provider) => (
              <Row
                key={provider.id}
                href={`/app/providers/${provider.id}`}
                title={provider.name}
                aside={
                  <ProviderStatus status={getAdmissionStatus(provider, buildingId)} />
                }
              >
                <div>
                  {provider.categories.map((category) => categories[category]).join(", ")}
                </div>
                <Rating rating={provider.rating} />
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
      {enabled && (
        <Invitations buildingId={buildingId} tradespeople={unlistedTradespeople} />
      )}
    </Page>
  );
}

function PendingSection<T>({
  title,
  from,
  children,
}: {
  title: string;
  from: Loadable<T[]>;
  children: (items: T[]) => ComponentChildren;
}): VNode | null {
  if (!from.error && !from.data?.length) return null;
  return (
    <section>
      <h2 class="h5">{title}</h2>
      <PagedList query={from} empty={null}>
        {children}
      </PagedList>
    </section>
  );
}
