/**
 * The form in which the staff create a ticket for a problem that somebody has told them about, or that they have seen
 * themselves.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { readEmergencyAnswer, readPriority } from "../danger/question.tsx";
import { dropSentTexts } from "../danger/sent-texts.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { isUrgentEdit } from "../tickets/amend-report.ts";
import { type Places, usePlaces } from "../tickets/place-field.tsx";
import { ProblemFields, readProblem } from "../tickets/problem-fields.tsx";
import { t as ticket } from "../tickets/words.ts";
import { type Choices, Field, Select } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { useIsShown } from "../ui/open-drafts.ts";
import { Card, Page } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { t } from "./words.ts";

export default function RecordTicket(): VNode {
  const { id } = useBuilding();
  return (
    <Page title={t.record} back="/app/desk">
      <WhenLoaded query={usePlaces(id)}>
        {(places) => <RecordForm {...places} />}
      </WhenLoaded>
    </Page>
  );
}

function RecordForm({ units, areas }: Places): VNode {
  const { route, query } = useLocation();
  const isShown = useIsShown();
  const buildingId = useBuilding().id;
  const [unitId, setUnitId] = useState(query.unit ?? "");
  const [reporterId, setReporterId] = useState("");
  const isFlat = units.some(([id]) => id === unitId);
  const members =
    useAllPages("/members", { query: { buildingId, unitId } }, { enabled: isFlat })
      .data ?? [];
  const residents: Choices = members.map(({ userId, displayName }) => [
    userId,
    displayName,
  ]);

  const { isManager } = usePerson();
  const flatRequest = { path: { id: buildingId }, query: { unitId: query.unit } };
  const flat = useApi("/buildings/{id}/people", flatRequest, {
    enabled: isManager && Boolean(query.unit),
  });
  const [firstOccupant, secondOccupant] =
    flat.data?.items[0]?.people.filter(({ status }) => status !== "left") ?? [];
  // Prefill the caller if the URL names a flat (as links from the search do) whose only occupant has no user account.
  const likelyCaller =
    unitId === query.unit && !secondOccupant && !firstOccupant?.userId
      ? firstOccupant
      : undefined;

  async function record(values: FormValues): Promise<void> {
    const [name, phone] = [values.optional("name"), values.optional("phone")];
    const caller =
      name || phone
        ? { name: name ?? values.text("phone"), ...(phone && { phone }) }
        : undefined;
    const body = {
      ...readProblem(values),
      priority: readPriority(values),
      caller,
      isEmergency: readEmergencyAnswer(values),
      reporterId: values.optional("reporterId"),
    };
    const { id, number } = await api.post("/tickets", {
      body,
      amend: { isUrgent: (arrived) => isUrgentEdit(arrived, body) },
    });
    if (query.fromPost) dropSentTexts(query.fromPost);
    if (isShown()) route(`/app/tickets/${id}`, true);
    else showToast(ticket.arrived({ number }));
  }

  return (
    <Card>
      <Form
        draft={
          query.fromPost
            ? `from-post/${buildingId}`
            : `record/${buildingId}${query.unit ?? ""}`
        }
        prefersDuplicate
        submit={t.record}
        onSubmit={record}
      >
        <Select
          name="unitId"
          initial={query.unit ?? ""}
          label={ticket.place}
          choices={[["", t.choose], ...areas, ...units]}
          onChange={(id) => {
            setUnitId(id);
            setReporterId("");
          }}
        />
        {residents.length > 0 && (
          <Select
            key={unitId}
            name="reporterId"
            label={ticket.reporter}
            help={t.residentHelp}
            choices={[["", t.somebodyElse], ...residents]}
            onChange={setReporterId}
            optional
          />
        )}
        {!reporterId && (
          <div key={likelyCaller?.contactId} class="row row-cols-1 row-cols-md-2">
            <Field
              name="name"
              label={t.callerName}
              initial={likelyCaller?.name ?? undefined}
              maxLength={80}
              autocomplete="off"
              optional
            />
            <Field
              name="phone"
              label={t.callerPhone}
              initial={likelyCaller?.phone ?? undefined}
              type="tel"
              minLength={3}
              maxLength={40}
              autocomplete="off"
              optional
            />
          </div>
        )}
        <ProblemFields />
      </Form>
    </Card>
  );
}
