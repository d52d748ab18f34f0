/**
 * Shows a provider's profile. The provider and the managers of their buildings also see the status, documents and
 * admissions.
 */
import type { VNode } from "preact";
import { api, type Provider } from "../../api/api.ts";
import { useAllPages, useList } from "../../api/hooks.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { installed } from "../../shell/services.ts";
import { ActionButton } from "../../ui/button.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Card, FactList } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { joinWithDots, Rating, ReviewText } from "../parts.tsx";
import { ServiceCards } from "../services/cards.tsx";
import { t as serviceTexts } from "../services/words.ts";
import { categories, terms } from "../words.ts";
import { Admissions, ProviderStatus, VerificationActions } from "./admissions.tsx";
import { Documents } from "./documents.tsx";
import { nextSteps, t } from "./words.ts";

export function Profile({ provider }: { provider: Provider }): VNode {
  const { me } = usePerson();
  const isOwn = provider.userId === me.id;
  const canDecide =
    !isOwn &&
    provider.status !== "closed" &&
    provider.buildingIds.some((id) => manages(me, id));
  return (
    <>
      {isOwn && <NextStep provider={provider} />}
      <ProfileFacts provider={provider} isOwn={isOwn} canDecide={canDecide} />
      {(isOwn ? provider.admittedIds.length > 0 : provider.status === "verified") && (
        <Services provider={provider} isOwn={isOwn} />
      )}
      {(isOwn || canDecide) && (
        <>
          <Documents providerId={provider.id} isOwn={isOwn} />
          <Admissions provider={provider} isOwn={isOwn} />
        </>
      )}
      {canDecide && <HiddenReviews id={provider.id} />}
      {provider.rating.count > 0 && <Reviews id={provider.id} />}
    </>
  );
}

function ProfileFacts({
  provider,
  isOwn,
  canDecide,
}: {
  provider: Provider;
  isOwn: boolean;
  canDecide: boolean;
}): VNode {
  const { business } = provider;
  return (
    <Card>
      {provider.description && <p class="prose">{provider.description}</p>}
      <FactList
        facts={[
          [
            terms.status,
            (isOwn || canDecide) && <ProviderStatus status={provider.status} />,
          ],
          [terms.reason, provider.objections.length === 0 && provider.reason],
          [
            t.trades,
            provider.categories.map((category) => categories[category]).join(", "),
          ],
          [terms.reviews, <Rating key="rating" rating={provider.rating} />],
          [
            t.phone,
            provider.phone && <a href={`tel:${provider.phone}`}>{provider.phone}</a>,
          ],
          [
            t.email,
            provider.email && <a href={`mailto:${provider.email}`}>{provider.email}</a>,
          ],
          [t.address, joinWithDots(business?.address, business?.country)],
          [t.taxId, business?.taxId],
        ]}
      />
      {isOwn && (
        <a class="btn btn-secondary mt-3" href="/app/provider/edit">
          {common.edit}
        </a>
      )}
      {canDecide && <VerificationActions provider={provider} />}
    </Card>
  );
}

function NextStep({ provider: { id, status } }: { provider: Provider }): VNode | null {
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
      {/* A suspended provider gets these links here, because the menu shows them only to providers who may work in a building. */}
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

function Services({ provider, isOwn }: { provider: Provider; isOwn: boolean }): VNode {
  const listings = useAllPages("/listings", { query: { providerId: provider.id } });
  return (
    <section>
      <div class="d-flex flex-wrap align-items-center justify-content-between gap-2 mb-2">
        <h2 class="h5 mb-0">{t.services}</h2>
        {isOwn && provider.status === "verified" && (
          <a class="btn btn-primary" href="/app/services/new">
            {serviceTexts.add}
          </a>
        )}
      </div>
      <PagedList
        query={{
          ...listings,
          data: listings.data?.filter(({ status }) => status !== "closed"),
        }}
        empty={isOwn ? t.noOwnServices : t.noServices}
      >
        {(items) => <ServiceCards listings={items} />}
      </PagedList>
    </section>
  );
}

const Reviews = ({ id }: { id: string }): VNode => (
  <Card title={terms.reviews}>
    <div class="vstack gap-3">
      <PagedList
        query={useList("/providers/{id}/reviews", { path: { id } })}
        empty={terms.noReviews}
      >
        {(items) => items.map((review) => <ReviewText key={review.id} review={review} />)}
      </PagedList>
    </div>
  </Card>
);

function HiddenReviews({ id }: { id: string }): VNode | null {
  const hiddenReviews = useAllPages("/providers/{id}/reviews", {
    path: { id },
    query: { hidden: true },
  }).data;
  if (!hiddenReviews?.length) return null;
  return (
    <Card title={t.hiddenReviews}>
      <div class="vstack gap-3">
        {hiddenReviews.map((review) => (
          <ReviewText key={review.id} review={review}>
            <ActionButton
              class="btn-sm mt-1"
              onClick={() =>
                api.post("/reviews/{id}/approve", { path: { id: review.id } })
              }
            >
              {terms.approve}
            </ActionButton>
          </ReviewText>
        ))}
      </div>
    </Card>
  );
}
