/** What staff do with several tickets at once. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Ticket } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { DeclareIncident } from "../incidents/declare.tsx";
import { needsSkipStart } from "../tickets/step.tsx";
import { priorities, statuses, terms } from "../tickets/terms.tsx";
import { explain, t as ticket } from "../tickets/words.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Check, Field, Select, TextArea } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { tell } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { refusals, t } from "./words.ts";

export interface Refusal {
  ticket: Ticket;
  code: string;
}
interface Outcome {
  refused: { id: string; code: string }[];
}

const nameTicket = ({ number, title }: Ticket): string =>
  `${terms.numbered({ number })}: ${title}`;

export function BulkActions({
  tickets,
  onDone,
}: {
  tickets: Ticket[];
  onDone: (refused: Refusal[]) => void;
}): VNode {
  const ids = tickets.map(({ id }) => id);
  const [buildingId = "", otherBuilding] = new Set(tickets.map((one) => one.buildingId));
  const staff = useAll("/members", { query: { buildingId, staff: true } }).data ?? [];
  const submit =
    (change: (values: Values) => Promise<Outcome>) => async (values: Values) => {
      const { refused } = await change(values);
      if (refused.length < ids.length)
        tell(t.changedMany({ count: ids.length - refused.length }));
      onDone(
        tickets.flatMap((one) =>
          refused
            .filter(({ id }) => id === one.id)
            .map(({ code }) => ({ ticket: one, code })),
        ),
      );
    };
  const assign = ({ text }: Values): Promise<Outcome> =>
    api.post("/tickets/assign", {
      body: { ids, assigneeId: text("to") === "none" ? null : text("to") },
    });
  async function merge({ text }: Values): Promise<Outcome> {
    const id = text("main");
    await api.post("/tickets/{id}/merge", {
      path: { id },
      body: { duplicateIds: ids.filter((one) => one !== id) },
    });
    return { refused: [] };
  }
  return (
    <>
      <DialogButton title={t.assign} onSubmit={submit(assign)}>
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
        onSubmit={submit((values) => setStatus(tickets, values))}
      >
        <StatusFields />
      </DialogButton>
      <DialogButton
        title={t.setPriority}
        submit={common.save}
        onSubmit={submit(({ text }) =>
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
          explain={{ ...explain, ...refusals }}
          onSubmit={submit(merge)}
        >
          <fieldset class="mb-3">
            <legend class="fs-6">{t.whichStays}</legend>
            {tickets
              .toSorted((a, b) => a.number - b.number)
              .map((one, index) => (
                <Check
                  key={one.id}
                  type="radio"
                  name="main"
                  value={one.id}
                  label={nameTicket(one)}
                  initial={index === 0}
                />
              ))}
            <p class="form-text">{t.mergeHelp}</p>
          </fieldset>
        </DialogButton>
      )}
      {!otherBuilding && <DeclareIncident buildingId={buildingId} ticketIds={ids} />}
    </>
  );
}

async function setStatus(
  tickets: Ticket[],
  { text, optional }: Values,
): Promise<Outcome> {
  const [to, until] = [text("to") as Ticket["status"], optional("until")];
  const ids = tickets.filter(({ status }) => status !== to).map(({ id }) => id);
  if (ids.length === 0) return { refused: [] };
  return api.post("/tickets/transitions", {
    body: {
      ids,
      to,
      skipStart: needsSkipStart(tickets, to),
      reason: optional("reason"),
      resolution: optional("resolution"),
      deferUntil: until && new Date(`${until}T08:00`).toISOString(),
    },
  });
}

async function setPriority(
  ids: string[],
  priority: Ticket["priority"],
): Promise<Outcome> {
  const refused: Outcome["refused"] = [];
  for (const id of ids)
    await api
      .patch("/tickets/{id}", { path: { id }, body: { priority } })
      .catch((error: unknown) => {
        if (!(error instanceof ApiError && error.status === 409)) throw error;
        refused.push({ id, code: error.code });
      });
  return { refused };
}

function StatusFields(): VNode {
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
        <Field name="until" label={ticket.until} type="date" max="9999-12-31" />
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

export function Refusals({ of }: { of: Refusal[] }): VNode | null {
  const reasons: Readonly<Record<string, string>> = { ...explain, ...refusals };
  if (of.length === 0) return null;
  return (
    <div class="alert alert-warning" role="alert">
      {t.notChanged}
      <ul class="mb-0">
        {of.map(({ ticket: one, code }) => (
          <li key={one.id}>
            <a class="alert-link" href={`/app/tickets/${one.id}`}>
              {nameTicket(one)}
            </a>{" "}
            – {reasons[code] ?? t.openToSee}
          </li>
        ))}
      </ul>
    </div>
  );
}
