/** A provider as customers see them. They themselves and the managers who decide see more. */
import type { VNode } from "preact";
import { api, type Provider } from "../../api/api.ts";
import { useAllPages, useList } from "../../api/hooks.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { installed } from "../../shell/services.ts";
import { ActionButton } from "../../ui/button.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Card, FactList } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { dotted, Rating, ReviewText } from "../parts.tsx";
import { explain } from "../refusals.ts";
import { ServiceCards } from "../services/cards.tsx";
import { t as serviceTexts } from "../services/words.ts";
import { categories, terms } from "../words.ts";
import { Admissions, Decisions, ProviderStatus } from "./admissions.tsx";
import { Documents } from "./documents.tsx";
import { nextSteps, t } from "./words.ts";

export function Profile({ of }: { of: Provider }): VNode {
  const { me } = usePerson();
  const isOwn = of.userId === me.id;
  const decides =
    !isOwn && of.status !== "closed" && of.buildingIds.some((id) => manages(me, id));
  return (
    <>
      {isOwn && <NextStep of={of} />}
      <About of={of} isOwn={isOwn} decides={decides} />
      {(isOwn ? of.admittedIds.length > 0 : of.status === "verified") && (
        <Services of={of} isOwn={isOwn} />
      )}
      {(isOwn || decides) && (
        <>
          <Documents providerId={of.id} isOwn={isOwn} />
          <Admissions of={of} isOwn={isOwn} />
        </>
      )}
      {decides && <HiddenReviews id={of.id} />}
      {of.rating.count > 0 && <Reviews id={of.id} />}
    </>
  );
}

function About({
  of,
  isOwn,
  decides,
}: {
  of: Provider;
  isOwn: boolean;
  decides: boolean;
}): VNode {
  const { business } = of;
  return (
    <Card>
      {of.description && <p class="prose">{of.description}</p>}
      <FactList
        of={[
          [terms.status, (isOwn || decides) && <ProviderStatus of={of.status} />],
          [terms.reason, of.objections.length === 0 && of.reason],
          [t.trades, of.categories.map((one) => categories[one]).join(", ")],
          [terms.reviews, <Rating key="rating" of={of.rating} />],
          [t.phone, of.phone && <a href={`tel:${of.phone}`}>{of.phone}</a>],
          [t.email, of.email && <a href={`mailto:${of.email}`}>{of.email}</a>],
          [t.address, dotted(business?.address, business?.country)],
          [t.taxId, business?.taxId],
        ]}
      />
      {isOwn && (
        <a class="btn btn-secondary mt-3" href="/app/provider/edit">
          {common.edit}
        </a>
      )}
      {decides && <Decisions of={of} />}
    </Card>
  );
}

function NextStep({ of: { id, status } }: { of: Provider }): VNode | null {
  if (status === "verified" || status === "closed") return null;
  return (
    <div
      class={`alert alert-${status === "draft" || status === "pending_review" ? "info" : "warning"}`}
    >
      <div>{nextSteps[status]}</div>
      {(status === "draft" || status === "rejected") && (
        <ActionButton
          kind="primary"
          class="mt-2"
          explain={explain}
          onClick={() => api.post("/providers/{id}/submit", { path: { id } })}
        >
          {t.submit}
        </ActionButton>
      )}
      {/* The menu has these only for those who may work somewhere. */}
      {status === "suspended" && (
        <div class="d-flex gap-3 mt-2">
          <a class="alert-link" href="/app/jobs">
            {terms.jobs}
          </a>
          {installed.billing && (
            <a class="alert-link" href="/app/earnings">
              {terms.earnings}
            </a>
          )}
        </div>
      )}
    </div>
  );
}

function Services({ of, isOwn }: { of: Provider; isOwn: boolean }): VNode {
  const listings = useAllPages("/listings", { query: { providerId: of.id } });
  return (
    <section>
      <div class="d-flex flex-wrap align-items-center justify-content-between gap-2 mb-2">
        <h2 class="h5 mb-0">{t.services}</h2>
        {isOwn && of.status === "verified" && (
          <a class="btn btn-primary" href="/app/services/new">
            {serviceTexts.add}
          </a>
        )}
      </div>
      <PagedList
        from={{
          ...listings,
          data: listings.data?.filter(({ status }) => status !== "closed"),
        }}
        empty={isOwn ? t.noOwnServices : t.noServices}
      >
        {(all) => <ServiceCards of={all} />}
      </PagedList>
    </section>
  );
}

const Reviews = ({ id }: { id: string }): VNode => (
  <Card title={terms.reviews}>
    <div class="vstack gap-3">
      <PagedList
        from={useList("/providers/{id}/reviews", { path: { id } })}
        empty={terms.noReviews}
      >
        {(all) => all.map((one) => <ReviewText key={one.id} of={one} />)}
      </PagedList>
    </div>
  </Card>
);

function HiddenReviews({ id }: { id: string }): VNode | null {
  const hidden = useAllPages("/providers/{id}/reviews", {
    path: { id },
    query: { hidden: true },
  }).data;
  if (!hidden?.length) return null;
  return (
    <Card title={t.hiddenReviews}>
      <div class="vstack gap-3">
        {hidden.map((one) => (
          <ReviewText key={one.id} of={one}>
            <ActionButton
              class="btn-sm mt-1"
              onClick={() => api.post("/reviews/{id}/approve", { path: { id: one.id } })}
            >
              {terms.approve}
            </ActionButton>
          </ReviewText>
        ))}
      </div>
    </Card>
  );
}
