import { Handshake } from "lucide-preact";
import type { VNode } from "preact";
import type { CatalogueListing } from "../../api/api.ts";
import { formatMoney } from "../../language/format.ts";
import { Cover } from "../../photos/cover.tsx";
import { Badge } from "../../ui/page.tsx";
import { dotted, Rating } from "../parts.tsx";
import { categories } from "../words.ts";
import { statuses, t } from "./words.ts";

export const priceOf = ({ priceFrom, currency }: CatalogueListing): string =>
  t.from({ price: formatMoney(priceFrom, currency) });

/** Says why customers don't find it. */
export function ServiceStatus({ of }: { of: CatalogueListing }): VNode | null {
  if (of.hidden) return <Badge tone="warning">{t.waits}</Badge>;
  return of.status === "published" ? null : <Badge>{statuses[of.status]}</Badge>;
}

export const ServiceCards = ({ of }: { of: readonly CatalogueListing[] }): VNode => (
  <ul class="catalogue list-unstyled">
    {of.map((one) => (
      <li key={one.id} class="card card-body flex-row gap-3">
        <Cover url={one.coverUrl} class="cover-lg">
          <Handshake />
        </Cover>
        <div class="flex-grow-1">
          <a
            class="stretched-link fw-semibold text-body text-decoration-none"
            href={`/app/services/${one.id}`}
          >
            {one.title}
          </a>
          <div class="small text-body-secondary">
            {dotted(one.providerName, categories[one.category])}
          </div>
          <div class="small my-1">
            <Rating of={one.rating} />
          </div>
          <span class="me-2">{priceOf(one)}</span>
          <ServiceStatus of={one} />
        </div>
      </li>
    ))}
  </ul>
);
