import type { VNode } from "preact";
import type { Quote } from "../../api/api.ts";
import { formatMoney, formatTimeAgo } from "../../language/format.ts";
import { Badge, Row, Rows } from "../../ui/page.tsx";
import { toParty, usePlace } from "../hooks.ts";
import { dotted, span, unmasked } from "../parts.tsx";
import { statuses, t } from "./words.ts";

export const isOpen = ({ status }: Quote): boolean =>
  ["requested", "offered", "countered"].includes(status);

/** Stands out when it is the reader's turn. */
export function QuoteStatus({ of }: { of: Quote }): VNode {
  const party = toParty(of);
  const { status } = of;
  if (party === "customer" && status === "offered")
    return <Badge tone="warning">{t.offerArrived}</Badge>;
  if (party === "provider" && (status === "requested" || status === "countered"))
    return (
      <Badge tone="warning">
        {status === "requested" ? t.newRequest : statuses.countered}
      </Badge>
    );
  return (
    <Badge tone={status === "accepted" ? "success" : undefined}>{statuses[status]}</Badge>
  );
}

function QuoteRow({ of }: { of: Quote }): VNode {
  const place = usePlace(of.buildingId);
  const isCustomer = of.side === "customer";
  const offer = of.offers.at(-1);
  return (
    <Row href={`/app/quotes/${of.id}`} title={of.title} aside={<QuoteStatus of={of} />}>
      <div class="text-truncate">{unmasked(of.description)}</div>
      {dotted(
        isCustomer ? of.providerName : place?.name,
        offer && formatMoney(offer.amount, offer.currency),
        offer ? span(offer, place?.timeZone) : formatTimeAgo(of.createdAt),
      )}
    </Row>
  );
}

export const QuoteRows = ({ of }: { of: readonly Quote[] }): VNode => (
  <Rows>
    {of.map((one) => (
      <QuoteRow key={one.id} of={one} />
    ))}
  </Rows>
);
