import { Handshake } from "lucide-preact";
import type { VNode } from "preact";
import type { CatalogueListing } from "../../api/api.ts";
import { formatMoney } from "../../language/format.ts";
import { Cover } from "../../photos/cover.tsx";
import { Badge } from "../../ui/page.tsx";
import { joinWithDots, Rating } from "../parts.tsx";
import { categories } from "../words.ts";
import { statuses, t } from "./words.ts";

export const formatStartingPrice = ({ priceFrom, currency }: CatalogueListing): string =>
  t.from({ price: formatMoney(priceFrom, currency) });

/** A badge that says why customers can't find a listing. Renders nothing if the listing is published and visible. */
export function ServiceStatus({ listing }: { listing: CatalogueListing }): VNode | null {
  if (listing.hidden) return <Badge tone="warning">{t.waits}</Badge>;
  return listing.status === "published" ? null : (
    <Badge>{statuses[listing.status]}</Badge>
  );
}

export const ServiceCards = ({
  listings,
}: {
  listings: readonly CatalogueListing[];
}): VNode => (
  <ul class="catalogue list-unstyled">
    {listings.map((listing) => (
      <li key={listing.id} class="card card-body flex-row gap-3">
        <Cover url={listing.coverUrl} class="cover-lg">
          <Handshake />
        </Cover>
        <div class="flex-grow-1">
          <a
            class="stretched-link fw-semibold text-body text-decoration-none"
            href={`/app/services/${listing.id}`}
          >
            {listing.title}
          </a>
          <div class="small text-body-secondary">
            {joinWithDots(listing.providerName, categories[listing.category])}
          </div>
          <div class="small my-1">
            <Rating rating={listing.rating} />
          </div>
          <span class="me-2">{formatStartingPrice(listing)}</span>
          <ServiceStatus listing={listing} />
        </div>
      </li>
    ))}
  </ul>
);
