/**
 * The page on which a customer asks one or several providers for a quote, usually for a selected listing or for a
 * ticket.
 */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type CatalogueListing, type Quote } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { Gallery } from "../../photos/gallery.tsx";
import { manages, useBuilding, usePerson } from "../../shell/person.ts";
import { CheckField, TextArea } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { PagedList, WhenLoaded } from "../../ui/loaded.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { InputError } from "../../ui/problem.tsx";
import { explain } from "../error-texts.ts";
import { joinWithDots } from "../parts.tsx";
import { Invitations, useTradespeople } from "../providers/tradespeople.tsx";
import { formatStartingPrice } from "../services/cards.tsx";
import { isOpen, QuoteRows } from "./rows.tsx";
import { t } from "./words.ts";

const MAX_PROVIDERS = 5;
const MAX_TITLE_LENGTH = 140;
const MAX_DESCRIPTION_LENGTH = 5_000;

export default function RequestQuotes(): VNode {
  const { ticketId, listingId } = useLocation().query;
  const { id: buildingId } = useBuilding();
  if (ticketId) return <TicketRequest id={ticketId} />;
  return (
    <Page title={t.ask} back={`/app/services${listingId ? `/${listingId}` : ""}`}>
      {listingId ? (
        <ListingRequest id={listingId} />
      ) : (
        <RequestForm buildingId={buildingId} />
      )}
    </Page>
  );
}

function ListingRequest({ id }: { id: string }): VNode {
  const { id: currentBuildingId } = useBuilding();
  return (
    <WhenLoaded query={useApi("/listings/{id}", { path: { id } })}>
      {(listing) => (
        <RequestForm
          buildingId={
            listing.buildingIds.includes(currentBuildingId)
              ? currentBuildingId
              : (listing.buildingIds[0] ?? currentBuildingId)
          }
          selectedListing={listing}
        />
      )}
    </WhenLoaded>
  );
}

function TicketRequest({ id }: { id: string }): VNode {
  const ticket = useApi("/tickets/{id}", { path: { id } });
  const quotes = useAllPages("/quotes", { query: { ticketId: id } }).data ?? [];
  const requestId = quotes.find(isOpen)?.requestId;
  const requestedQuotes = quotes.filter((quote) => quote.requestId === requestId);
  return (
    <Page title={t.handOver} back={`/app/tickets/${id}`}>
      {requestedQuotes.length > 0 && (
        <>
          <h2 class="h5">{t.askedAlready}</h2>
          <QuoteRows quotes={requestedQuotes} />
        </>
      )}
      <WhenLoaded query={ticket}>
        {({ buildingId, title, description, category }) => (
          <RequestForm
            buildingId={buildingId}
            ticket={{
              id,
              category,
              text: [...new Set([title, description])]
                .join("\n\n")
                .trim()
                .slice(0, MAX_DESCRIPTION_LENGTH),
            }}
            requestId={requestId}
            askedProviderIds={requestedQuotes.map(({ providerId }) => providerId)}
          />
        )}
      </WhenLoaded>
    </Page>
  );
}

interface Props {
  buildingId: string;
  /** The listing that the user came from. The form also offers other listings of the same category. */
  selectedListing?: CatalogueListing;
  ticket?: { id: string; category: string; text: string };
  /**
   * The id of an earlier request for the same work. The new quotes join it, so that accepting one offer closes all
   * others.
   */
  requestId?: string | undefined;
  /** The providers who have already received that earlier request. They are not offered again. */
  askedProviderIds?: readonly string[];
}

function RequestForm({
  buildingId,
  selectedListing,
  ticket,
  requestId: earlierRequestId,
  askedProviderIds = [],
}: Props): VNode {
  const { route } = useLocation();
  const { me } = usePerson();
  const listings = useAllPages("/listings", {
    query: { buildingId, category: selectedListing?.category },
  });
  const rankListing = (listing: CatalogueListing): number =>
    Number(listing.id === selectedListing?.id || listing.category === ticket?.category);
  const tradespeople = useTradespeople(buildingId);
  const unlistedTradespeople = selectedListing
    ? []
    : tradespeople.data?.filter(
        ({ userId }) => !listings.data?.some((listing) => listing.userId === userId),
      );
  const sortedListings = listings.data?.toSorted(
    (a, b) => rankListing(b) - rankListing(a),
  );
  const candidates =
    sortedListings &&
    unlistedTradespeople &&
    [
      ...unlistedTradespeople.map((person) => ({
        ...person,
        id: person.userId,
        label: person.name,
        isListing: false,
      })),
      ...sortedListings.map((listing) => ({
        ...listing,
        label: joinWithDots(
          listing.providerName,
          listing.title,
          formatStartingPrice(listing),
        ),
        isListing: true,
      })),
    ].filter(
      ({ userId, providerId = "" }) =>
        userId !== me.id && !askedProviderIds.includes(providerId),
    );

  async function send({ text, getAll, has }: FormValues): Promise<void> {
    const selectedCandidates =
      candidates?.filter(({ id }) => getAll("ids").includes(id)) ?? [];
    const providerCount = new Set(selectedCandidates.map(({ userId }) => userId)).size;
    const remainingCount = MAX_PROVIDERS - askedProviderIds.length;
    if (
      providerCount === 0 ||
      providerCount > remainingCount ||
      providerCount < selectedCandidates.length
    )
      throw new InputError(t.choose({ most: MAX_PROVIDERS }));
    const description = text("description");
    const [firstLine = ""] = description.split(/[\r\n\t]/);
    const title = [...firstLine].slice(0, MAX_TITLE_LENGTH).join("").trim();
    let firstQuote: Quote | undefined;
    for (const { id, isListing } of selectedCandidates) {
      const commonFields = {
        description,
        ticketId: ticket?.id,
        requestId: earlierRequestId ?? firstQuote?.requestId,
      };
      const quote: Quote = isListing
        ? await api.post("/quotes", {
            body: {
              ...commonFields,
              buildingId,
              listingId: id,
              forBuilding: has("forBuilding"),
            },
            part: id,
          })
        : await api.post("/buildings/{id}/quotes", {
            path: { id: buildingId },
            body: { ...commonFields, title, userId: id },
            part: id,
          });
      firstQuote ??= quote;
    }
    route(`/app/quotes/${firstQuote?.id}`, true);
  }

  return (
    <>
      <PagedList
        query={{ ...(tradespeople.error ? tradespeople : listings), data: candidates }}
        empty={t.nobody}
      >
        {(options) => (
          <Card>
            <Form
              draft={`request/${ticket?.id ?? selectedListing?.id ?? buildingId}`}
              submit={t.send}
              explain={explain}
              onSubmit={send}
            >
              <TextArea
                name="description"
                label={t.what}
                help={t.whatHelp}
                initial={ticket?.text}
                rows={5}
                maxLength={MAX_DESCRIPTION_LENGTH}
              />
              {ticket && <TicketPhotos id={ticket.id} />}
              <fieldset class="mb-3">
                <legend class="fs-6">{t.whom}</legend>
                {options.map((option) => (
                  <CheckField
                    key={option.id}
                    name="ids"
                    value={option.id}
                    label={option.label}
                    initial={option.id === selectedListing?.id || options.length === 1}
                  />
                ))}
              </fieldset>
              {!ticket &&
                manages(me, buildingId) &&
                options.some((option) => option.isListing) && (
                  <CheckField
                    name="forBuilding"
                    label={t.forBuilding}
                    initial={
                      !me.memberships.some(
                        (membership) => membership.buildingId === buildingId,
                      )
                    }
                  />
                )}
            </Form>
          </Card>
        )}
      </PagedList>
      {!selectedListing && manages(me, buildingId) && (
        <Invitations buildingId={buildingId} />
      )}
    </>
  );
}

function TicketPhotos({ id }: { id: string }): VNode | null {
  const files = useAllPages("/tickets/{id}/attachments", { path: { id } }).data ?? [];
  const photos = files.filter(({ type }) => type.startsWith("image/"));
  if (photos.length === 0) return null;
  return (
    <div class="mb-3">
      {t.withPhotos}
      <Gallery files={photos.toReversed()} />
    </div>
  );
}
