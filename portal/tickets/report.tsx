import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Ticket } from "../api/api.ts";
import { useAll, useApi } from "../api/hooks.ts";
import { Advice } from "../danger/advice.tsx";
import { readAnswer, readPriority } from "../danger/question.tsx";
import { PhotoPicker, usePhotos } from "../photos/picker.tsx";
import { withoutBuilding } from "../shell/address.ts";
import { useBuilding } from "../shell/person.ts";
import { dropFiles, keepFiles } from "../ui/draft-files.ts";
import { dropDraft } from "../ui/drafts.ts";
import { type Choices, Select } from "../ui/fields.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";
import { tell } from "../ui/toast.tsx";
import { ProblemFields, problemOf } from "./problem-fields.tsx";
import { terms } from "./terms.tsx";
import { explain, t } from "./words.ts";

export default function Report(): VNode {
  const { id } = useBuilding();
  const draft = `${useLocation().query.fromPost ? "from-post" : "report"}/${id}`;
  const homes = useAll("/residencies", { query: { status: "verified" } });
  const areas = useAll("/buildings/{id}/common-areas", { path: { id } });
  const incidents = useApi("/buildings/{id}/incidents", {
    path: { id },
    query: { status: "open" },
  });
  const places: Choices = [
    ...(homes.data ?? [])
      .filter((home) => home.buildingId === id)
      .map(({ unitId, unitName }) => [unitId, unitName] as const),
    ...(areas.data ?? [])
      .filter(({ retired }) => !retired)
      .map((area) => [area.id, area.name] as const),
  ];
  return (
    <Page title={terms.report} back="/app/tickets">
      {incidents.data?.items.map((incident) => (
        <div key={incident.id} class="alert alert-info">
          <strong>
            {t.known}: {incident.title}
          </strong>
          <div class="prose">{incident.text}</div>
        </div>
      ))}
      <Loaded from={homes}>
        {() => (
          <Loaded from={areas}>
            {() =>
              places.length > 0 ? (
                <ReportForm draft={draft} places={places} />
              ) : (
                <Empty>{t.noPlace}</Empty>
              )
            }
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}

/** The report goes first, so that neither staff nor the advice on a danger wait for the photos. */
function ReportForm({ draft, places }: { draft: string; places: Choices }): VNode {
  const { path, route } = useLocation();
  const photos = usePhotos(draft);
  const [arrived, setArrived] = useState<Ticket>();

  async function send(values: Values): Promise<void> {
    const body = {
      ...problemOf(values),
      priority: readPriority(values),
      isEmergency: readAnswer(values),
    };
    const ticket = arrived ?? (await api.post("/tickets", { body }));
    setArrived(ticket);
    dropDraft(draft);
    // After a reload, photos that have not arrived wait on the page of the ticket.
    const waiting = `ticket/${ticket.id}/comment`;
    await keepFiles(waiting, photos.files);
    scrollTo(0, 0);
    await photos.send((file) =>
      api.post("/tickets/{id}/attachments", { path: { id: ticket.id }, file }),
    );
    dropFiles(waiting);
    tell(t.arrived({ number: ticket.number }));
    // Photos take long enough for the person to have gone elsewhere.
    if (withoutBuilding(location.pathname) === path)
      route(`/app/tickets/${ticket.id}`, true);
  }

  return (
    <Card>
      <Form
        draft={draft}
        submit={arrived ? t.sendPhotos : t.send}
        onSubmit={send}
        explain={explain}
        beside={
          arrived &&
          !photos.sending && (
            <a class="btn btn-secondary" href={`/app/tickets/${arrived.id}`}>
              {t.withoutPhotos}
            </a>
          )
        }
      >
        {arrived ? (
          <>
            <Advice of={arrived.danger} />
            <p role="status">{t.arrived({ number: arrived.number })}</p>
          </>
        ) : (
          <>
            <ProblemFields />
            {places.length > 1 ? (
              <Select name="unitId" label={t.place} choices={places} />
            ) : (
              <input type="hidden" name="unitId" value={places[0]?.[0]} />
            )}
          </>
        )}
        <PhotoPicker of={photos} />
      </Form>
    </Card>
  );
}
