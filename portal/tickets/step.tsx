import type { VNode } from "preact";
import { api, type Input, type Ticket } from "../api/api.ts";
import { t as danger } from "../danger/words.ts";
import { usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { tell } from "../ui/toast.tsx";
import { explain, t } from "./words.ts";

type Step = NonNullable<Input<"post", "/tickets/{id}/transitions">["body"]>;

export const MAX_REASON_LENGTH = 1_000;

export const takeStep = ({ id }: Ticket, body: Step): Promise<Ticket> =>
  api.post("/tickets/{id}/transitions", { path: { id }, body });

/** Returns undefined if `skipStart` is not needed, because a node of 1.6.0 rejects the field during an upgrade. */
export const needsSkipStart = (
  tickets: Ticket[],
  to: Ticket["status"],
): true | undefined =>
  (to === "resolved" &&
    tickets.some(({ status }) => status === "open" || status === "deferred")) ||
  undefined;

/** The steps with which a member of staff also takes a ticket that has no assignee. */
export function useWork(ticket: Ticket) {
  const { me } = usePerson();
  const { id, assigneeId, buildingId } = ticket;
  // An administrator may work on any ticket, but can't be its assignee.
  const isHired = me.roles.some(
    (grant) =>
      grant.buildingId === buildingId && ["staff", "manager"].includes(grant.role),
  );
  async function takeOver(step: Step): Promise<void> {
    if (!assigneeId && isHired)
      await api.post("/tickets/{id}/assign", {
        path: { id },
        body: { assigneeId: me.id },
      });
    await takeStep(ticket, step);
  }
  return {
    begin: () => takeOver({ to: "in_progress" }),
    resolve: (resolution: string) =>
      takeOver({
        to: "resolved",
        resolution,
        skipStart: needsSkipStart([ticket], "resolved"),
      }),
  };
}

/** A change of status that needs a reason. */
export function StepWithReason(props: {
  ticket: Ticket;
  to: Ticket["status"];
  title: string;
  help?: string | undefined;
  class?: string;
}): VNode {
  const { ticket, to } = props;
  async function send(values: Values): Promise<void> {
    const step = {
      to,
      reason: values.text("reason"),
      ...(to === "cancelled" && ticket.danger && { keepDangerOpen: true }),
    };
    if ((await takeStep(ticket, step)).status !== to) tell(danger.staysOpen);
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
