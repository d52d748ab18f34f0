/** The actions that the staff can apply to several selected tickets at once. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Ticket } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { DeclareIncident } from "../incidents/declare.tsx";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { DangerList, readDangerIds } from "../tickets/danger-list.tsx";
import { describeReaders } from "../tickets/former-reporters.tsx";
import { DeferFields, needsSkipStart, readDeferFields } from "../tickets/step.tsx";
import { priorities, statuses } from "../tickets/terms.tsx";
import { explain, t as ticket } from "../tickets/words.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { formatTicketLabel, MergeFields, merge } from "./merge.tsx";
import { rejectionMessages, t } from "./words.ts";

export interface Rejection {
  ticket: Ticket;
  code: string;
}
interface BulkResult {
  refused: { id: string; code: string }[];
}

/** The most tickets that one bulk request takes, and that one merge takes. */
const [MAX_PER_REQUEST, MAX_MERGED] = [100, 51];

async function sendInParts(
  ids: string[],
  send: (ids: string[]) => Promise<BulkResult>,
): Promise<BulkResult> {
  const refused: BulkResult["refused"] = [];
  for (let start = 0; start < ids.length; start += MAX_PER_REQUEST)
    refused.push(...(await send(ids.slice(start, start + MAX_PER_REQUEST))).refused);
  return { refused };
}

export function BulkActions({
  tickets,
  onDone,
}: {
  tickets: Ticket[];
  onDone: (refused: Rejection[]) => void;
}): VNode {
  const ids = tickets.map(({ id }) => id);
  const [buildingId = "", otherBuilding] = new Set(tickets.map((row) => row.buildingId));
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
    sendInParts(ids, (ids) =>
      api.post("/tickets/assign", {
        body: { ids, assigneeId: text("to") === "none" ? null : text("to") },
      }),
    );
  return (
    <>
      <DialogButton title={t.assign} onSubmit={toSubmitHandler(assign)}>
        <AssigneeField tickets={tickets} />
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
        <DangerList tickets={tickets} text={t.staysUrgent} />
        <Select
          name="to"
          label={ticket.priority}
          choices={[["", t.choose], ...Object.entries(priorities)]}
        />
      </DialogButton>
      {!otherBuilding && tickets.length > 1 && tickets.length <= MAX_MERGED && (
        <DialogButton
          title={t.merge}
          explain={{ ...explain, ...rejectionMessages }}
          onSubmit={toSubmitHandler((values) =>
            merge(tickets, values).then(() => ({ refused: [] })),
          )}
        >
          <MergeFields tickets={tickets} />
        </DialogButton>
      )}
      {!otherBuilding && ids.length <= MAX_PER_REQUEST && (
        <DeclareIncident buildingId={buildingId} ticketIds={ids} />
      )}
    </>
  );
}

/** Offers the staff of the tickets' buildings, and says so if somebody works in only some of them. */
function AssigneeField({ tickets }: { tickets: Ticket[] }): VNode {
  const buildings = [
    ...new Map(tickets.map((row) => [row.buildingId, row.buildingName])),
  ];
  const query = buildings[1]
    ? { everywhere: true }
    : { buildingId: buildings[0]?.[0], staff: true };
  const staff = (useAllPages("/members", { query }).data ?? []).flatMap(
    ({ userId, displayName, buildingIds }) => {
      const names = buildings
        .filter(([id]) => buildingIds?.includes(id) ?? true)
        .map(([, name]) => name);
      const label =
        names.length < buildings.length
          ? `${displayName} (${names.join(", ")})`
          : displayName;
      return names.length > 0 ? [[userId, label] as const] : [];
    },
  );
  return (
    <Select
      name="to"
      label={ticket.assignee}
      choices={[["", t.choose], ...staff, ["none", ticket.nobody]]}
    />
  );
}

async function setStatus(tickets: Ticket[], values: FormValues): Promise<BulkResult> {
  const { text, optional } = values;
  const to = text("to") as Ticket["status"];
  const ids = tickets.filter(({ status }) => status !== to).map(({ id }) => id);
  const step = {
    to,
    skipStart: needsSkipStart(tickets, to),
    reason: optional("reason"),
    resolution: optional("resolution"),
    dangerIds: readDangerIds(values),
    ...(to === "deferred" && readDeferFields(values)),
  };
  return sendInParts(ids, (ids) =>
    api.post("/tickets/transitions", { body: { ...step, ids }, part: ids.join() }),
  );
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
  const changing = tickets.filter(({ status }) => status !== to);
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
      {["deferred", "resolved", "cancelled"].includes(to) && (
        <DangerList tickets={changing} />
      )}
      {to === "deferred" && <DeferFields tickets={changing} />}
      <TextArea
        name={note}
        label={ticket[note]}
        help={describeReaders(...changing)}
        rows={2}
        maxLength={1_000}
        optional={!["resolved", "cancelled", "open"].includes(to)}
      />
    </>
  );
}

export function RejectionList({ rejections }: { rejections: Rejection[] }): VNode | null {
  const reasons: Readonly<Record<string, string>> = { ...explain, ...rejectionMessages };
  const namesBuildings = usePerson().buildings.length > 1;
  if (rejections.length === 0) return null;
  return (
    <div class="alert alert-warning" role="alert">
      {t.notChanged}
      <ul class="mb-0">
        {rejections.map(({ ticket: row, code }) => (
          <li key={row.id}>
            <a
              class="alert-link"
              href={inBuilding(row.buildingId, `/app/tickets/${row.id}`)}
            >
              {formatTicketLabel(row)}
            </a>
            {namesBuildings && ` (${row.buildingName})`} – {reasons[code] ?? t.openToSee}
          </li>
        ))}
      </ul>
    </div>
  );
}
