/** A service, for customers, for its provider, and for the manager who approves its text. */
import type { VNode } from "preact";
import { api, type CatalogueListing } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { usePerson } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { ProviderLink, policyText, Rating } from "../parts.tsx";
import { explain } from "../refusals.ts";
import { categories, terms } from "../words.ts";
import { priceOf } from "./cards.tsx";
import { Photos } from "./photos.tsx";
import { statuses, t } from "./words.ts";

export default function Service({ id }: { id: string }): VNode {
  const found = useApi("/listings/{id}", { path: { id } });
  const { me } = usePerson();
  const isOwn = found.data?.userId === me.id;
  return (
    <Page
      title={found.data?.title || terms.market}
      back={isOwn ? "/app/provider" : "/app/services"}
    >
      <WhenLoaded from={found}>
        {(one) => (
          <>
            <Card>
              {one.hidden && (
                <p class="alert alert-warning">{isOwn ? t.hiddenOwn : t.hidden}</p>
              )}
              <p class="prose">{one.description}</p>
              <FactList
                of={[
                  [terms.status, isOwn && statuses[one.status]],
                  [terms.price, priceOf(one)],
                  [terms.provider, <ProviderLink key="provider" of={one} />],
                  [terms.reviews, <Rating key="rating" of={one.rating} />],
                  [t.category, categories[one.category]],
                  [t.area, one.area],
                  [terms.policy, policyText(one.cancellation)],
                ]}
              />
              <div class="market-steps d-flex flex-wrap gap-2">
                {isOwn ? <Changes of={one} /> : <Steps of={one} />}
              </div>
            </Card>
            <Photos listingId={id} canChange={isOwn && one.status !== "closed"} />
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Steps({ of: { id, hidden, buildingIds } }: { of: CatalogueListing }): VNode {
  // Besides its provider, only managers can open a hidden service.
  if (hidden)
    return (
      <ActionButton
        kind="primary"
        explain={explain}
        onClick={() => api.post("/listings/{id}/approve", { path: { id } })}
      >
        {terms.approve}
      </ActionButton>
    );
  if (buildingIds.length === 0)
    return <p class="alert alert-secondary w-100 mb-0">{explain.LISTING_NOT_OPEN}</p>;
  return (
    <a class="btn btn-primary" href={`/app/quotes/new?listingId=${id}`}>
      {t.ask}
    </a>
  );
}

function Changes({ of: { id, status } }: { of: CatalogueListing }): VNode | null {
  if (status === "closed") return null;
  const become = (next: CatalogueListing["status"]) => () =>
    api.patch("/listings/{id}", { path: { id }, body: { status: next } });
  const isPublished = status === "published";
  return (
    <>
      <a class="btn btn-secondary" href={`/app/services/${id}/edit`}>
        {common.edit}
      </a>
      <ActionButton
        kind={isPublished ? "secondary" : "primary"}
        explain={explain}
        onClick={become(isPublished ? "paused" : "published")}
      >
        {isPublished ? t.pause : t.publish}
      </ActionButton>
      <DialogButton
        title={t.close}
        kind="danger"
        explain={explain}
        onSubmit={become("closed")}
      >
        <p>{t.closeWarning}</p>
      </DialogButton>
    </>
  );
}
