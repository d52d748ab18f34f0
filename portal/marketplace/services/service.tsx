/** The page of one listing. Customers and its provider use it, and so does the manager who approves its text. */
import type { VNode } from "preact";
import { api, type CatalogueListing } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { usePerson } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { describeCancellation, ProviderLink, Rating } from "../parts.tsx";
import { categories, terms } from "../words.ts";
import { formatStartingPrice } from "./cards.tsx";
import { Photos } from "./photos.tsx";
import { statuses, t } from "./words.ts";

export default function Service({ id }: { id: string }): VNode {
  const listingQuery = useApi("/listings/{id}", { path: { id } });
  const { me } = usePerson();
  const isOwn = listingQuery.data?.userId === me.id;
  return (
    <Page
      title={listingQuery.data?.title || terms.market}
      back={isOwn ? "/app/provider" : "/app/services"}
    >
      <WhenLoaded query={listingQuery}>
        {(listing) => (
          <>
            <Card>
              {listing.hidden && (
                <p class="alert alert-warning">{isOwn ? t.hiddenOwn : t.hidden}</p>
              )}
              <p class="prose">{listing.description}</p>
              <FactList
                facts={[
                  [terms.status, isOwn && statuses[listing.status]],
                  [terms.price, formatStartingPrice(listing)],
                  [terms.provider, <ProviderLink key="provider" provider={listing} />],
                  [terms.reviews, <Rating key="rating" rating={listing.rating} />],
                  [t.category, categories[listing.category]],
                  [t.area, listing.area],
                  [terms.policy, describeCancellation(listing.cancellation)],
                ]}
              />
              <div class="market-steps d-flex flex-wrap gap-2">
                {isOwn ? (
                  <OwnerActions listing={listing} />
                ) : (
                  <VisitorActions listing={listing} />
                )}
              </div>
            </Card>
            <Photos listingId={id} canChange={isOwn && listing.status !== "closed"} />
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function VisitorActions({
  listing: { id, hidden, buildingIds },
}: {
  listing: CatalogueListing;
}): VNode {
  // The approve button needs no permission check, because only managers and the provider can open a hidden listing, and
  // the provider doesn't get this component.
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

function OwnerActions({
  listing: { id, status },
}: {
  listing: CatalogueListing;
}): VNode | null {
  if (status === "closed") return null;
  const changeStatus = (next: CatalogueListing["status"]) => () =>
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
        onClick={changeStatus(isPublished ? "paused" : "published")}
      >
        {isPublished ? t.pause : t.publish}
      </ActionButton>
      <DialogButton
        title={t.close}
        kind="danger"
        explain={explain}
        onSubmit={changeStatus("closed")}
      >
        <p>{t.closeWarning}</p>
      </DialogButton>
    </>
  );
}
