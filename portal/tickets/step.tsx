import type { VNode } from "preact";
import { api, type Input, type Ticket } from "../api/api.ts";
import { DangerQuestion, readAnswer } from "../danger/question.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { explain, t } from "./words.ts";

type Step = NonNullable<Input<"post", "/tickets/{id}/transitions">["body"]>;

export const takeStep = ({ id }: Ticket, body: Step): Promise<Ticket> =>
  api.post("/tickets/{id}/transitions", { path: { id }, body });

/** A change of status that needs a reason. */
export const StepWithReason = (props: {
  ticket: Ticket;
  to: Ticket["status"];
  title: string;
  label?: string;
  help?: string;
  /** The reason may report a danger. */
  asksAboutDanger?: boolean;
}): VNode => (
  <DialogButton
    title={props.title}
    draft={`ticket/${props.ticket.id}/${props.to}`}
    explain={explain}
    onSubmit={(values) =>
      takeStep(props.ticket, {
        to: props.to,
        reason: values.text("reason"),
        isEmergency: readAnswer(values),
      })
    }
  >
    <TextArea
      name="reason"
      label={props.label ?? t.reason}
      help={props.help}
      rows={3}
      maxLength={1_000}
    />
    {props.asksAboutDanger && <DangerQuestion isResolved />}
  </DialogButton>
);
