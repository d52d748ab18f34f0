/** What staff do with a ticket. */
import type { VNode } from "preact";
import { api, type Ticket } from "../api/api.ts";
import { instant, wallClock } from "../marketplace/wall-clock.ts";
import { manages, usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Check, Field, TextArea } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { common } from "../ui/words.ts";
import { MAX_REASON_LENGTH, StepWithReason, takeStep, useWork } from "./step.tsx";
import { explain, t } from "./words.ts";

interface Props {
  ticket: Ticket;
  zone: string | undefined;
}

/** The usual next steps. */
export function NextSteps({ ticket, zone }: Props): VNode {
  const { id, status } = ticket;
  const { begin, resolve } = useWork(ticket);
  if (status === "resolved")
    return (
      <>
        <ActionButton
          onClick={() => takeStep(ticket, { to: "closed" })}
          explain={explain}
        >
          {t.close}
        </ActionButton>
        <StepWithReason
          ticket={ticket}
          to="open"
          title={t.openAgain}
          help={t.reporterReads}
        />
      </>
    );
  return (
    <>
      {status !== "in_progress" && (
        <ActionButton
          kind="primary"
          onClick={status === "open" ? begin : () => takeStep(ticket, { to: "open" })}
          explain={explain}
        >
          {status === "open" ? t.begin : t.openAgain}
        </ActionButton>
      )}
      <DialogButton
        title={t.resolve}
        opener={status === "in_progress" ? "primary" : "secondary"}
        draft={`ticket/${id}/resolved`}
        explain={explain}
        onSubmit={({ text }) => resolve(text("resolution"))}
      >
        <TextArea
          name="resolution"
          label={t.resolution}
          help={t.reporterReads}
          rows={3}
          maxLength={MAX_REASON_LENGTH}
        />
      </DialogButton>
      <VisitButton ticket={ticket} zone={zone} />
      {ticket.danger && <FalseAlarm ticket={ticket} />}
    </>
  );
}

function VisitButton({ ticket: { id, visitAt }, zone }: Props): VNode {
  function save({ text, has }: Values): Promise<unknown> {
    const [day = "", time = ""] = text("visitAt").split("T");
    const body = { visitAt: has("removes") || !day ? null : instant(day, time, zone) };
    return api.patch("/tickets/{id}", { path: { id }, body });
  }
  return (
    <DialogButton
      title={visitAt ? t.changeVisit : t.setVisit}
      submit={common.save}
      explain={explain}
      onSubmit={save}
    >
      <Field
        name="visitAt"
        label={t.visitTime}
        help={t.visitHelp}
        type="datetime-local"
        max="9999-12-31T23:59"
        initial={visitAt ? wallClock(visitAt, zone) : undefined}
      />
      {visitAt && <Check name="removes" label={t.removeVisit} />}
    </DialogButton>
  );
}

/** Ends a danger by lowering the priority, and tells the reporter. The problem behind the alarm may still need work. */
function FalseAlarm({ ticket }: { ticket: Ticket }): VNode {
  const path = { id: ticket.id };
  const { resolve } = useWork(ticket);
  async function send({ text, has }: Values): Promise<void> {
    if (has("resolves")) await resolve(text("answer"));
    else
      await api.post("/tickets/{id}/comments", { path, body: { body: text("answer") } });
    // The priority changes last, because the end of the danger removes this dialog and any error in it.
    await api.patch("/tickets/{id}", { path, body: { priority: "normal" } });
  }
  return (
    <DialogButton title={t.falseAlarm} explain={explain} onSubmit={send}>
      <p>{t.falseAlarmHelp}</p>
      <TextArea
        name="answer"
        label={t.comment}
        help={t.reporterReads}
        initial={t.noDanger}
        rows={2}
        maxLength={MAX_REASON_LENGTH}
      />
      <div class="mb-3">
        <Check name="resolves" label={t.alsoResolve} />
      </div>
    </DialogButton>
  );
}

/** The steps that staff need less often. */
export function OtherSteps({ ticket }: { ticket: Ticket }): VNode {
  const { me } = usePerson();
  const { id, status, jobId } = ticket;
  const isResolved = status === "resolved";
  return (
    <>
      {installed.marketplace &&
        manages(me, ticket.buildingId) &&
        (jobId || !isResolved) && (
          <a
            class="btn btn-secondary"
            href={jobId ? `/app/jobs/${jobId}` : `/app/quotes/new?ticketId=${id}`}
          >
            {jobId ? t.toJob : t.handOver}
          </a>
        )}
      {status !== "deferred" && !isResolved && (
        <DialogButton
          title={t.defer}
          draft={`ticket/${id}/deferred`}
          explain={explain}
          onSubmit={({ text, optional }) =>
            takeStep(ticket, {
              to: "deferred",
              deferUntil: new Date(`${text("until")}T08:00`).toISOString(),
              reason: optional("reason"),
            })
          }
        >
          <Field name="until" label={t.until} type="date" max="9999-12-31" />
          <TextArea
            name="reason"
            label={t.reason}
            help={t.reporterReads}
            rows={2}
            maxLength={MAX_REASON_LENGTH}
            optional
          />
        </DialogButton>
      )}
      {!isResolved && (
        <StepWithReason
          ticket={ticket}
          to="cancelled"
          title={t.cancel}
          help={t.reporterReads}
        />
      )}
    </>
  );
}
