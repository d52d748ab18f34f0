/** One request to one or several providers: for a service that was chosen, or for a ticket. */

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
import { dotted } from "../parts.tsx";
import { Invitations, useTradespeople } from "../providers/tradespeople.tsx";
import { explain } from "../refusals.ts";
import { priceOf } from "../services/cards.tsx";
import { isOpen, QuoteRows } from "./rows.tsx";
import { t } from "./words.ts";

const MOST_PROVIDERS = 5;
const TITLE_LETTERS = 140;
const MOST_LETTERS = 5_000;

export default function Ask(): VNode {
  const { ticketId, listingId } = useLocation().query;
  const { id: buildingId } = useBuilding();
  if (ticketId) return <ForTicket id={ticketId} />;
  return (
    <Page title={t.ask} back={`/app/services${listingId ? `/${listingId}` : ""}`}>
      {listingId ? <ForService id={listingId} /> : <Request buildingId={buildingId} />}
    </Page>
  );
}

function ForService({ id }: { id: string }): VNode {
  const { id: here } = useBuilding();
  return (
    <WhenLoaded from={useApi("/listings/{id}", { path: { id } })}>
      {(one) => (
        <Request
          buildingId={
            one.buildingIds.includes(here) ? here : (one.buildingIds[0] ?? here)
          }
          chosen={one}
        />
      )}
    </WhenLoaded>
  );
}

function ForTicket({ id }: { id: string }): VNode {
  const ticket = useApi("/tickets/{id}", { path: { id } });
  const all = useAllPages("/quotes", { query: { ticketId: id } }).data ?? [];
  const requestId = all.find(isOpen)?.requestId;
  const asked = all.filter((one) => one.requestId === requestId);
  return (
    <Page title={t.handOver} back={`/app/tickets/${id}`}>
      {asked.length > 0 && (
        <>
          <h2 class="h5">{t.askedAlready}</h2>
          <QuoteRows of={asked} />
        </>
      )}
      <WhenLoaded from={ticket}>
        {({ buildingId, title, description, category }) => (
          <Request
            buildingId={buildingId}
            ticket={{
              id,
              category,
              text: [...new Set([title, description])]
                .join("\n\n")
                .trim()
                .slice(0, MOST_LETTERS),
            }}
            requestId={requestId}
            askedIds={asked.map(({ providerId }) => providerId)}
          />
        )}
      </WhenLoaded>
    </Page>
  );
}

interface Props {
  buildingId: string;
  /** Its competitors are offered beside it. */
  chosen?: CatalogueListing;
  ticket?: { id: string; category: string; text: string };
  /** An earlier request for the same work, so that accepting one offer closes all others. */
  requestId?: string | undefined;
  /** The providers who have that request. */
  askedIds?: readonly string[];
}

function Request({
  buildingId,
  chosen,
  ticket,
  requestId: earlier,
  askedIds = [],
}: Props): VNode {
  const { route } = useLocation();
  const { me } = usePerson();
  const listings = useAllPages("/listings", {
    query: { buildingId, category: chosen?.category },
  });
  const fits = (one: CatalogueListing): number =>
    Number(one.id === chosen?.id || one.category === ticket?.category);
  const own = useTradespeople(buildingId);
  const unlisted = chosen
    ? []
    : own.data?.filter(
        ({ userId }) => !listings.data?.some((one) => one.userId === userId),
      );
  const listed = listings.data?.toSorted((a, b) => fits(b) - fits(a));
  const offered =
    listed &&
    unlisted &&
    [
      ...unlisted.map((one) => ({
        ...one,
        id: one.userId,
        label: one.name,
        isListing: false,
      })),
      ...listed.map((one) => ({
        ...one,
        label: dotted(one.providerName, one.title, priceOf(one)),
        isListing: true,
      })),
    ].filter(
      ({ userId, providerId = "" }) => userId !== me.id && !askedIds.includes(providerId),
    );

  async function send({ text, all, has }: FormValues): Promise<void> {
    const ticked = offered?.filter(({ id }) => all("ids").includes(id)) ?? [];
    const providers = new Set(ticked.map(({ userId }) => userId)).size;
    const most = MOST_PROVIDERS - askedIds.length;
    if (providers === 0 || providers > most || providers < ticked.length)
      throw new InputError(t.choose({ most: MOST_PROVIDERS }));
    const description = text("description");
    const [firstLine = ""] = description.split(/[\r\n\t]/);
    const title = [...firstLine].slice(0, TITLE_LETTERS).join("").trim();
    let first: Quote | undefined;
    for (const { id, isListing } of ticked) {
      const asked = {
        description,
        ticketId: ticket?.id,
        requestId: earlier ?? first?.requestId,
      };
      const quote: Quote = isListing
        ? await api.post("/quotes", {
            body: {
              ...asked,
              buildingId,
              listingId: id,
              forBuilding: has("forBuilding"),
            },
          })
        : await api.post("/buildings/{id}/quotes", {
            path: { id: buildingId },
            body: { ...asked, title, userId: id },
          });
      first ??= quote;
    }
    route(`/app/quotes/${first?.id}`, true);
  }

  return (
    <>
      <PagedList
        from={{ ...(own.error ? own : listings), data: offered }}
        empty={t.nobody}
      >
        {(all) => (
          <Card>
            <Form
              draft={`request/${ticket?.id ?? chosen?.id ?? buildingId}`}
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
                maxLength={MOST_LETTERS}
              />
              {ticket && <TicketPhotos id={ticket.id} />}
              <fieldset class="mb-3">
                <legend class="fs-6">{t.whom}</legend>
                {all.map((one) => (
                  <CheckField
                    key={one.id}
                    name="ids"
                    value={one.id}
                    label={one.label}
                    initial={one.id === chosen?.id || all.length === 1}
                  />
                ))}
              </fieldset>
              {!ticket && manages(me, buildingId) && all.some((one) => one.isListing) && (
                <CheckField
                  name="forBuilding"
                  label={t.forBuilding}
                  initial={!me.memberships.some((home) => home.buildingId === buildingId)}
                />
              )}
            </Form>
          </Card>
        )}
      </PagedList>
      {!chosen && manages(me, buildingId) && <Invitations buildingId={buildingId} />}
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
      <Gallery of={photos.toReversed()} />
    </div>
  );
}
