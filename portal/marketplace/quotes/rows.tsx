import type { VNode } from "preact";
import type { Quote } from "../../api/api.ts";
import { formatMoney, formatTimeAgo } from "../../language/format.ts";
import { Badge, Row, Rows } from "../../ui/page.tsx";
import { toParty, useBuildingById } from "../hooks.ts";
import { formatTimeRange, joinWithDots, translateMask } from "../parts.tsx";
import { statuses, t } from "./words.ts";

export const isOpen = ({ status }: Quote): boolean =>
  ["requested", "offered", "countered"].includes(status);

/** A badge with the quote's status. It is highlighted when the logged-in user has to respond. */
export function QuoteStatus({ quote }: { quote: Quote }): VNode {
  const party = toParty(quote);
  const { status } = quote;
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

function QuoteRow({ quote }: { quote: Quote }): VNode {
  const building = useBuildingById(quote.buildingId);
  const isCustomer = quote.side === "customer";
  const offer = quote.offers.at(-1);
  return (
    <Row
      href={`/app/quotes/${quote.id}`}
      title={quote.title}
      aside={<QuoteStatus quote={quote} />}
    >
      <div class="text-truncate">{translateMask(quote.description)}</div>
      {joinWithDots(
        isCustomer ? quote.providerName : building?.name,
        offer && formatMoney(offer.amount, offer.currency),
        offer
          ? formatTimeRange(offer, building?.timeZone)
          : formatTimeAgo(quote.createdAt),
      )}
    </Row>
  );
}

export const QuoteRows = ({ quotes }: { quotes: readonly Quote[] }): VNode => (
  <Rows>
    {quotes.map((quote) => (
      <QuoteRow key={quote.id} quote={quote} />
    ))}
  </Rows>
);
