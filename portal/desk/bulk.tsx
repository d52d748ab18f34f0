/** The actions that the staff can apply to several selected tickets at once. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Ticket } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { DeclareIncident } from "../incidents/declare.tsx";
import { useBuildingById } from "../marketplace/hooks.ts";
import { DeferFields, needsSkipStart, readDeferFields } from "../tickets/step.tsx";
import {
  formatVisit,
  hasComingVisit,
  priorities,
  statuses,
  terms,
} from "../tickets/terms.tsx";
import { explain, t as ticket } from "../tickets/words.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Select, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { rejectionMessages, t } from "./words.ts";

export interface Rejection {
  ticket: Ticket;
  code: string;
}
interface BulkResult {
  refused: { id: string; code: string }[];
}

const formatTicketLabel = ({ number, title }: Ticket): string =>
  `${terms.numbered({ number })}: ${title}`;

export function BulkActions({
  tickets,
  onDone,
}: {
  tickets: Ticket[];
  onDone: (refused: Rejection[]) => void;
}): VNode {
  const ids = tickets.map(({ id }) => id);
  const [buildingId = "", otherBuilding] = new Set(tickets.map((row) => row.buildingId));
  const staff =
    useAllPages("/members", { query: { buildingId, staff: true } }).data ?? [];
  const zone = useBuildingById(buildingId)?.timeZone;
  const visitTimes = new Set(
    tickets.filter(hasComingVisit).map(({ visitAt }) => visitAt),
  );
  const describeChoice = (row: Ticket): string =>
    row.visitAt && hasComingVisit(row)
      ? `${formatTicketLabel(row)} (${terms.visit({ when: formatVisit(row.visitAt, zone) })})`
      : formatTicketLabel(row);
  const toSubmitHandler =
    (change: (values: FormValues) => Promise<BulkResult>) =>
    async (values: FormValues) => {
      const { refused } = await change(values);
      if (refused.length < ids.length)
        showToast(t.changedMany({ count: ids.length - refused.length }));
      onDone(
        tickets.flatMap((row) =>
          refused
            .filter(({ id }) => id === row.id)
            .map(({ code }) => ({ ticket: row, code })),
        ),
      );
    };
  const assign = ({ text }: FormValues): Promise<BulkResult> =>
    api.post("/tickets/assign", {
      body: { ids, assigneeId: text("to") === "none" ? null : text("to") },
    });
  async function merge({ text }: FormValues): Promise<BulkResult> {
    const id = text("main");
    await api.post("/tickets/{id}/merge", {
      path: { id },
      body: { duplicateIds: ids.filter((ticketId) => ticketId !== id) },
    });
    return { refused: [] };
  }
  return (
    <>
      <DialogButton title={t.assign} onSubmit={toSubmitHandler(assign)}>
        <Select
          name="to"
          label={ticket.assignee}
          choices={[
            ["", t.choose],
            ...staff.map(({ userId, displayName }) => [userId, displayName] as const),
            ["none", ticket.nobody],
          ]}
        />
      </DialogButton>
      <DialogButton
        title={t.setStatus}
        submit={common.save}
        onSubmit={toSubmitHandler((values) => setStatus(tickets, values))}
      >
        <StatusFields tickets={tickets} />
      </DialogButton>
      <DialogButton
        title={t.setPriority}
        submit={common.save}
        onSubmit={toSubmitHandler(({ text }) =>
          setPriority(ids, text("to") as Ticket["priority"]),
        )}
      >
        <Select
          name="to"
          label={ticket.priority}
          initial="normal"
          choices={Object.entries(priorities)}
        />
      </DialogButton>
      {!otherBuilding && tickets.length > 1 && (
        <DialogButton
          title={t.merge}
          explain={{ ...explain, ...rejectionMessages }}
          onSubmit={toSubmitHandler(merge)}
        >
          <fieldset class="mb-3">
            <legend class="fs-6">{t.whichStays}</legend>
            {tickets
              .toSorted((a, b) => a.number - b.number)
              .map((row, index) => (
                <CheckField
                  key={row.id}
                  type="radio"
                  name="main"
                  value={row.id}
                  label={describeChoice(row)}
                  initial={index === 0}
                />
              ))}
            <p class="form-text">{t.mergeHelp}</p>
          </fieldset>
          {visitTimes.size > 1 && <p class="alert alert-warning">{t.mergeDropsVisits}</p>}
        </DialogButton>
      )}
      {!otherBuilding && <DeclareIncident buildingId={buildingId} ticketIds={ids} />}
    </>
  );
}

async function setStatus(tickets: Ticket[], values: FormValues): Promise<BulkResult> {
  const { text, optional } = values;
  const to = text("to") as Ticket["status"];
  const ids = tickets.filter(({ status }) => status !== to).map(({ id }) => id);
  if (ids.length === 0) return { refused: [] };
  return api.post("/tickets/transitions", {
    body: {
      ids,
      to,
      skipStart: needsSkipStart(tickets, to),
      reason: optional("reason"),
      resolution: optional("resolution"),
      ...(to === "deferred" && readDeferFields(values)),
    },
  });
}

async function setPriority(
  ids: string[],
  priority: Ticket["priority"],
): Promise<BulkResult> {
  const refused: BulkResult["refused"] = [];
  for (const id of ids)
    await api
      .patch("/tickets/{id}", { path: { id }, body: { priority } })
      .catch((error: unknown) => {
        if (!(error instanceof ApiError && error.status === 409)) throw error;
        refused.push({ id, code: error.code });
      });
  return { refused };
}

function StatusFields({ tickets }: { tickets: Ticket[] }): VNode {
  const [to, setTo] = useState("in_progress");
  const note = to === "resolved" ? "resolution" : "reason";
  return (
    <>
      <Select
        name="to"
        label={ticket.status}
        initial="in_progress"
        choices={Object.entries(statuses)}
        onChange={setTo}
      />
      {to === "deferred" && (
        <DeferFields tickets={tickets.filter(({ status }) => status !== to)} />
      )}
      <TextArea
        name={note}
        label={ticket[note]}
        help={ticket.reporterReads}
        rows={2}
        maxLength={1_000}
        optional={!["resolved", "cancelled", "open"].includes(to)}
      />
    </>
  );
}

export function RejectionList({ rejections }: { rejections: Rejection[] }): VNode | null {
  const reasons: Readonly<Record<string, string>> = { ...explain, ...rejectionMessages };
  if (rejections.length === 0) return null;
  return (
    <div class="alert alert-warning" role="alert">
      {t.notChanged}
      <ul class="mb-0">
        {rejections.map(({ ticket: row, code }) => (
          <li key={row.id}>
            <a class="alert-link" href={`/app/tickets/${row.id}`}>
              {formatTicketLabel(row)}
            </a>{" "}
            – {reasons[code] ?? t.openToSee}
          </li>
        ))}
      </ul>
    </div>
  );
}
