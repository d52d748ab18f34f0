/** A manager's view of a building's providers, with whatever waits for a decision on top. */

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
import { ProviderStatus, standingIn } from "./admissions.tsx";
import { Invitations, useTradespeople } from "./tradespeople.tsx";
import { t } from "./words.ts";

export default function Office(): VNode {
  const { id: buildingId } = useBuilding();
  const { isManager: enabled } = usePerson();
  const disputes = useAllPages(
    "/jobs",
    { query: { buildingId, status: "disputed" } },
    { enabled },
  );
  const hidden = useAllPages(
    "/listings",
    { query: { buildingId, hidden: true } },
    { enabled },
  );
  const found = useAllPages("/providers", { query: { buildingId } });
  const waits = (one: Provider): number =>
    Number(["pending_review", "applied"].includes(standingIn(one, buildingId)));
  const providers = found.data
    ?.filter(({ status }) => status !== "draft" && status !== "closed")
    .sort((a, b) => waits(b) - waits(a) || a.name.localeCompare(b.name));
  const joined = useTradespeople(buildingId).data?.filter(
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
      <Waiting title={t.disputes} from={disputes}>
        {(all) => <JobRows of={all} />}
      </Waiting>
      <Waiting title={t.hiddenServices} from={hidden}>
        {(all) => <ServiceCards of={all} />}
      </Waiting>
      <h2 class="h5">{t.inBuilding}</h2>
      <PagedList from={{ ...found, data: providers }} empty={t.noProviders}>
        {(all) => (
          <Rows>
            {all.map((one) => (
              <Row
                key={one.id}
                href={`/app/providers/${one.id}`}
                title={one.name}
                aside={<ProviderStatus of={standingIn(one, buildingId)} />}
              >
                <div>
                  {one.categories.map((category) => categories[category]).join(", ")}
                </div>
                <Rating of={one.rating} />
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
      {enabled && <Invitations buildingId={buildingId} joined={joined} />}
    </Page>
  );
}

function Waiting<T>({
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
      <PagedList from={from} empty={null}>
        {children}
      </PagedList>
    </section>
  );
}
