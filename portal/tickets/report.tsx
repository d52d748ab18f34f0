import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Ticket } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { waitInRun } from "../api/runs.ts";
import { moveSubmission, openSubmission, setSteps } from "../api/submissions.ts";
import { SafetyAdvice } from "../danger/advice.tsx";
import { readEmergencyAnswer, readPriority } from "../danger/question.tsx";
import { dropSentTexts } from "../danger/sent-texts.ts";
import { PhotoPicker, removePhotos, usePhotos } from "../photos/picker.tsx";
import { useBuilding } from "../shell/person.ts";
import { dropDraftFiles, saveDraftFiles } from "../ui/draft-files.ts";
import { dropDraft } from "../ui/drafts.ts";
import { type Choices, Select } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { useIsShown } from "../ui/open-drafts.ts";
import { Card, Page } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { amendByComment } from "./amend-report.ts";
import { ProblemFields, readProblem } from "./problem-fields.tsx";
import { terms } from "./terms.tsx";
import { explain, t } from "./words.ts";

const toReplyDraft = ({ id }: Ticket): string => `ticket/${id}/comment`;

export default function ReportProblem(): VNode {
  const { id } = useBuilding();
  const draft = `${useLocation().query.fromPost ? "from-post" : "report"}/${id}`;
  const homes = useAllPages("/residencies", { query: { status: "verified" } });
  const areas = useAllPages("/buildings/{id}/common-areas", { path: { id } });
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
      <WhenLoaded query={homes}>
        {() => (
          <WhenLoaded query={areas}>
            {() =>
              places.length > 0 ? (
                <ReportForm draft={draft} places={places} />
              ) : (
                <EmptyState>{t.noPlace}</EmptyState>
              )
            }
          </WhenLoaded>
        )}
      </WhenLoaded>
    </Page>
  );
}

/**
 * The form in which a resident reports a problem. It creates the ticket before it uploads the photos, so that a slow
 * upload delays neither the staff nor the safety advice.
 */
function ReportForm({ draft, places }: { draft: string; places: Choices }): VNode {
  const { query, route } = useLocation();
  const isShown = useIsShown();
  const photos = usePhotos(draft);
  const [createdTicket, setCreatedTicket] = useState<Ticket>();

  async function create(values: FormValues): Promise<Ticket> {
    const body = {
      ...readProblem(values),
      priority: readPriority(values),
      isEmergency: readEmergencyAnswer(values),
    };
    const place = places.find(([id]) => id === body.unitId)?.[1] ?? "";
    const ticket = await api.post("/tickets", {
      body,
      amend: amendByComment(body, place),
    });
    // The ticket's reply form gets the photos and their keys, so that the user can send them from there if a reload
    // interrupts the upload.
    moveSubmission(draft, toReplyDraft(ticket));
    setCreatedTicket(ticket);
    dropDraft(draft);
    if (query.fromPost) dropSentTexts(query.fromPost);
    return ticket;
  }

  async function send(values: FormValues): Promise<void> {
    const ticket = createdTicket ?? (await create(values));
    await waitInRun(saveDraftFiles(toReplyDraft(ticket), photos.files));
    scrollTo(0, 0);
    await photos.uploadAll(
      (file, { key: part }) =>
        api.post("/tickets/{id}/attachments", { path: { id: ticket.id }, file, part }),
      { isFinal: true },
    );
    dropDraftFiles(toReplyDraft(ticket));
    // The user may have opened the ticket or a new form during the upload.
    for (const name of [toReplyDraft(ticket), draft]) removePhotos(name, photos.files);
    showToast(t.arrived({ number: ticket.number }));
    if (isShown()) route(`/app/tickets/${ticket.id}`, true);
  }

  return (
    <Card>
      <Form
        draft={createdTicket ? toReplyDraft(createdTicket) : draft}
        prefersDuplicate
        addLabel={t.addAsComment}
        submit={createdTicket ? t.sendPhotos : t.send}
        onSubmit={send}
        explain={explain}
        extraButtons={
          createdTicket &&
          !photos.uploadingNumber && (
            <a
              class="btn btn-secondary"
              href={`/app/tickets/${createdTicket.id}`}
              onClick={() => {
                photos.remove(photos.files);
                dropDraftFiles(toReplyDraft(createdTicket));
                setSteps(openSubmission(toReplyDraft(createdTicket)), []);
              }}
            >
              {t.withoutPhotos}
            </a>
          )
        }
      >
        {createdTicket ? (
          <>
            <SafetyAdvice danger={createdTicket.danger} />
            <p role="status">{t.arrived({ number: createdTicket.number })}</p>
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
        <PhotoPicker photos={photos} />
      </Form>
    </Card>
  );
}
