/** What staff do with a ticket. */
import type { VNode } from "preact";
import { api, type Ticket } from "../api/api.ts";
import { manages, usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field, TextArea } from "../ui/fields.tsx";
import { Card } from "../ui/page.tsx";
import { Sorting } from "./sorting.tsx";
import { StepWithReason, takeStep } from "./step.tsx";
import { hasEnded } from "./terms.tsx";
import { explain, t } from "./words.ts";

export function Handling({ ticket }: { ticket: Ticket }): VNode | null {
  const { me } = usePerson();
  if (hasEnded(ticket)) return null;
  const { id, status, jobId } = ticket;
  return (
    <Card title={t.work}>
      <div class="d-flex flex-wrap gap-2 mb-3">
        <Steps key={status} ticket={ticket} />
      </div>
      <Sorting ticket={ticket} />
      {installed.marketplace &&
        manages(me, ticket.buildingId) &&
        (jobId || status !== "resolved") && (
          <a
            class="btn btn-secondary w-100 mt-3"
            href={jobId ? `/app/jobs/${jobId}` : `/app/quotes/new?ticketId=${id}`}
          >
            {jobId ? t.toJob : t.handOver}
          </a>
        )}
    </Card>
  );
}

function Steps({ ticket }: { ticket: Ticket }): VNode {
  const { me } = usePerson();
  const { id, status } = ticket;
  async function begin(): Promise<void> {
    // An administrator may work on any ticket, but can't be its assignee.
    const isHired = me.roles.some(
      ({ role, buildingId }) =>
        buildingId === ticket.buildingId && (role === "staff" || role === "manager"),
    );
    if (!ticket.assigneeId && isHired)
      await api.post("/tickets/{id}/assign", {
        path: { id },
        body: { assigneeId: me.id },
      });
    await takeStep(ticket, { to: "in_progress" });
  }
  const step = (to: Ticket["status"]) => () => takeStep(ticket, { to });
  if (status === "resolved")
    return (
      <>
        <ActionButton onClick={step("closed")} explain={explain}>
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
      {status === "open" && (
        <ActionButton kind="primary" onClick={begin} explain={explain}>
          {t.begin}
        </ActionButton>
      )}
      {status === "deferred" && (
        <ActionButton kind="primary" onClick={step("open")} explain={explain}>
          {t.openAgain}
        </ActionButton>
      )}
      {status === "in_progress" && (
        <DialogButton
          title={t.resolve}
          opener="primary"
          draft={`ticket/${id}/resolved`}
          explain={explain}
          onSubmit={({ text }) =>
            takeStep(ticket, { to: "resolved", resolution: text("resolution") })
          }
        >
          <TextArea
            name="resolution"
            label={t.resolution}
            help={t.reporterReads}
            rows={3}
            maxLength={1_000}
          />
        </DialogButton>
      )}
      {status !== "deferred" && (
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
            maxLength={1_000}
            optional
          />
        </DialogButton>
      )}
      <StepWithReason
        ticket={ticket}
        to="cancelled"
        title={t.cancel}
        help={t.reporterReads}
      />
    </>
  );
}
