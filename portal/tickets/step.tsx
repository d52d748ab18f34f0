import type { VNode } from "preact";
import { api, type Input, type Ticket } from "../api/api.ts";
import { t as danger } from "../danger/words.ts";
import { usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Field, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { showRequest } from "../ui/toast.tsx";
import { hasComingVisit } from "./terms.tsx";
import { explain, t } from "./words.ts";

type Transition = NonNullable<Input<"post", "/tickets/{id}/transitions">["body"]>;

export const MAX_REASON_LENGTH = 1_000;

export const transitionTicket = ({ id }: Ticket, body: Transition): Promise<Ticket> =>
  api.post("/tickets/{id}/transitions", { path: { id }, body });

/** Returns the value for `skipStart`, which allows resolving a ticket that was never started. */
export const needsSkipStart = (tickets: Ticket[], to: Ticket["status"]): boolean =>
  to === "resolved" &&
  tickets.some(({ status }) => status === "open" || status === "deferred");

/**
 * Returns functions that start and resolve the ticket. If the ticket has no assignee and the current user is on the
 * building's staff, they first assign it to that user.
 */
export function useWorkActions(ticket: Ticket) {
  const { me } = usePerson();
  const { id, assigneeId, buildingId } = ticket;
  // An administrator may work on any ticket, but only the building's own staff and managers can be assignees.
  const canBeAssignee = me.roles.some(
    (grant) =>
      grant.buildingId === buildingId && ["staff", "manager"].includes(grant.role),
  );
  async function takeOver(): Promise<void> {
    if (!assigneeId && canBeAssignee)
      await api.post("/tickets/{id}/assign", {
        path: { id },
        body: { assigneeId: me.id },
        part: "assignment",
      });
  }
  async function assignAndTransition(transition: Transition): Promise<void> {
    await takeOver();
    await transitionTicket(ticket, transition);
  }
  return {
    takeOver,
    begin: () => assignAndTransition({ to: "in_progress" }),
    resolve: (resolution: string) =>
      assignAndTransition({
        to: "resolved",
        resolution,
        skipStart: needsSkipStart([ticket], "resolved"),
      }),
  };
}

/** The fields for deferring tickets. If one of the tickets has a coming visit, they offer to cancel it. */
export const DeferFields = ({ tickets }: { tickets: Ticket[] }): VNode => (
  <>
    <Field name="until" label={t.until} type="date" max="9999-12-31" />
    {tickets.some(hasComingVisit) && (
      <CheckField name="cancelVisit" label={t.removeVisit} initial />
    )}
  </>
);

export const readDeferFields = ({ text, has }: FormValues): Transition => ({
  deferUntil: new Date(`${text("until")}T08:00`).toISOString(),
  cancelVisit: has("cancelVisit") || undefined,
});

/** A button that asks for a reason, and then changes the ticket's status to `to`. */
export function TransitionButton(props: {
  ticket: Ticket;
  to: Ticket["status"];
  title: string;
  help?: string | undefined;
  class?: string;
}): VNode {
  const { ticket, to } = props;
  async function send(values: FormValues): Promise<void> {
    const transition = { to, reason: values.text("reason") };
    if ((await transitionTicket(ticket, transition)).status !== to)
      showRequest(danger.staysOpen);
  }
  return (
    <DialogButton
      title={props.title}
      class={props.class ?? ""}
      draft={`ticket/${ticket.id}/${to}`}
      explain={explain}
      onSubmit={send}
    >
      <TextArea
        name="reason"
        label={t.reason}
        help={props.help}
        rows={3}
        maxLength={MAX_REASON_LENGTH}
      />
    </DialogButton>
  );
}
