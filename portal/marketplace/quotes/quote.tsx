/** A request with its offers, for both sides. */

import type { VNode } from "preact";
import type { Quote } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { formatDateTime } from "../../language/format.ts";
import { Gallery } from "../../photos/gallery.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { OrderHistory } from "../history.tsx";
import { type Party, toParty, usePlace } from "../hooks.ts";
import { dotted, ProviderLink, unmasked } from "../parts.tsx";
import { terms } from "../words.ts";
import { Counters, History, OfferTerms } from "./offer.tsx";
import { QuoteRows, QuoteStatus } from "./rows.tsx";
import { Steps } from "./steps.tsx";
import { t } from "./words.ts";

export default function OneQuote({ id }: { id: string }): VNode {
  const found = useApi("/quotes/{id}", { path: { id } });
  return (
    <Page title={found.data?.title || terms.requests} back="/app/quotes">
      <WhenLoaded from={found}>{(one) => <Details of={one} />}</WhenLoaded>
    </Page>
  );
}

function hintOf({ status }: Quote, party: Party): string | undefined {
  if (party === "provider") return status === "offered" ? t.customerDecides : undefined;
  return status === "requested" || status === "countered" ? t.providerAnswers : undefined;
}

function Details({ of }: { of: Quote }): VNode {
  const party = toParty(of);
  const place = usePlace(of.buildingId);
  const photos = useApi(
    "/quotes/{id}/photos",
    { path: { id: of.id } },
    { enabled: of.ticketId !== null },
  );
  const offer = of.offers.at(-1);
  const hint = hintOf(of, party);
  const steps = (
    <>
      {hint && <p class="alert alert-info mt-3 mb-0">{hint}</p>}
      <Steps of={of} party={party} />
    </>
  );
  return (
    <>
      <Card>
        <p class="prose">{unmasked(of.description)}</p>
        {of.ticketId && (
          <WhenLoaded from={photos}>{({ items }) => <Gallery of={items} />}</WhenLoaded>
        )}
        <FactList
          of={[
            [terms.status, <QuoteStatus key="status" of={of} />],
            [
              terms.reason,
              of.status !== "expired" && of.reasonText && unmasked(of.reasonText),
            ],
            [terms.provider, party !== "provider" && <ProviderLink of={of} />],
            [terms.orderedFor, of.forBuilding && party !== "provider" && terms.building],
            [terms.where, dotted(place?.name, place?.address)],
            [t.asked, formatDateTime(of.createdAt, place?.timeZone)],
            [
              terms.ticket,
              party !== "provider" && of.ticketId && (
                <a href={`/app/tickets/${of.ticketId}`}>{terms.toTicket}</a>
              ),
            ],
          ]}
        />
        {!offer && steps}
      </Card>
      {offer && (
        <Card title={t.offer}>
          <OfferTerms of={of} offer={offer} />
          <Counters of={of} version={offer.version} />
          {steps}
        </Card>
      )}
      <History of={of} />
      <OrderHistory of={of} />
      {party === "customer" && <Rivals of={of} />}
    </>
  );
}

function Rivals({ of }: { of: Quote }): VNode | null {
  const others = useAllPages("/quotes", {
    query: { requestId: of.requestId },
  }).data?.filter(({ id }) => id !== of.id);
  if (!others?.length) return null;
  return (
    <>
      <h2 class="h5">{t.rivals}</h2>
      <QuoteRows of={others} />
    </>
  );
}
