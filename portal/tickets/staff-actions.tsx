/** The buttons with which the staff work on a ticket. */
import type { VNode } from "preact";
import { api, type Ticket } from "../api/api.ts";
import { DangerMark } from "../danger/mark.tsx";
import { toInstant, toWallClock } from "../marketplace/wall-clock.ts";
import { manages, usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Field, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { common } from "../ui/words.ts";
import {
  describeReaders,
  FormerReportersField,
  readFormerReporters,
} from "./former-reporters.tsx";
import {
  DeferFields,
  MAX_REASON_LENGTH,
  readDeferFields,
  TransitionButton,
  transitionTicket,
  useWorkActions,
} from "./step.tsx";
import { explain, t } from "./words.ts";

interface Props {
  ticket: Ticket;
  zone: string | undefined;
}

/** The buttons for the staff's usual next steps, which depend on the ticket's status. */
export function MainActions({ ticket, zone }: Props): VNode {
  const { id, status } = ticket;
  const { begin, resolve } = useWorkActions(ticket);
  if (status === "resolved")
    return (
      <>
        <ActionButton
          onClick={() => transitionTicket(ticket, { to: "closed" })}
          explain={explain}
        >
          {t.close}
        </ActionButton>
        <TransitionButton
          ticket={ticket}
          to="open"
          title={t.openAgain}
          help={describeReaders(ticket)}
        />
      </>
    );
  return (
    <>
      {status !== "in_progress" && (
        <ActionButton
          kind="primary"
          onClick={
            status === "open" ? begin : () => transitionTicket(ticket, { to: "open" })
          }
          explain={explain}
        >
          {status === "open" ? t.begin : t.openAgain}
        </ActionButton>
      )}
      <DialogButton
        title={t.resolve}
        openerKind={status === "in_progress" ? "primary" : "secondary"}
        draft={`ticket/${id}/resolved`}
        explain={explain}
        onSubmit={({ text }) => resolve(text("resolution"))}
      >
        <TextArea
          name="resolution"
          label={t.resolution}
          help={describeReaders(ticket)}
          rows={3}
          maxLength={MAX_REASON_LENGTH}
        />
      </DialogButton>
      <VisitButton ticket={ticket} zone={zone} />
      {ticket.danger && <FalseAlarmButton ticket={ticket} />}
    </>
  );
}

function VisitButton({ ticket, zone }: Props): VNode {
  const { id, visitAt } = ticket;
  function save({ text, has }: FormValues): Promise<unknown> {
    const [day = "", time = ""] = text("visitAt").split("T");
    const body = { visitAt: has("removes") || !day ? null : toInstant(day, time, zone) };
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
        help={ticket.reporterLeft || ticket.isForBuilding ? t.flatIsTold : t.visitHelp}
        type="datetime-local"
        max="9999-12-31T23:59"
        initial={visitAt ? toWallClock(visitAt, zone) : undefined}
      />
      {visitAt && <CheckField name="removes" label={t.removeVisit} />}
    </DialogButton>
  );
}

/** Lets the staff declare a false alarm. Resolving is optional, because the problem behind the alarm may still need work. */
function FalseAlarmButton({ ticket }: { ticket: Ticket }): VNode {
  const { takeOver } = useWorkActions(ticket);
  async function send(values: FormValues): Promise<void> {
    const body = {
      message: values.text("answer"),
      resolve: values.has("resolves"),
      ...readFormerReporters(ticket, values),
    };
    if (body.resolve) await takeOver();
    await api.post("/tickets/{id}/false-alarm", { path: { id: ticket.id }, body });
  }
  return (
    <DialogButton title={t.falseAlarm} explain={explain} onSubmit={send}>
      <DangerMark danger={ticket.danger} />
      <p>{t.falseAlarmHelp}</p>
      <TextArea
        name="answer"
        label={t.comment}
        help={ticket.reporterLeft ? undefined : t.reporterReads}
        initial={t.noDanger}
        rows={2}
        maxLength={MAX_REASON_LENGTH}
      />
      <FormerReportersField ticket={ticket} />
      <div class="mb-3">
        <CheckField name="resolves" label={t.alsoResolve} />
      </div>
    </DialogButton>
  );
}

/** The buttons for the steps that the staff need less often: handing over to a provider, deferring and cancelling. */
export function OtherActions({ ticket }: { ticket: Ticket }): VNode {
  const { me } = usePerson();
  const { id, status, jobId } = ticket;
  const isResolved = status === "resolved";
  const defer = (values: FormValues): Promise<Ticket> =>
    transitionTicket(ticket, {
      ...readDeferFields(values),
      to: "deferred",
      reason: values.optional("reason"),
    });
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
          onSubmit={defer}
        >
          <DeferFields tickets={[ticket]} />
          <TextArea
            name="reason"
            label={t.reason}
            help={describeReaders(ticket)}
            rows={2}
            maxLength={MAX_REASON_LENGTH}
            optional
          />
        </DialogButton>
      )}
      {!isResolved && (
        <TransitionButton
          ticket={ticket}
          to="cancelled"
          title={t.cancel}
          help={describeReaders(ticket)}
        />
      )}
    </>
  );
}
