/** Invites all of a building's listed people by e-mail. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type ResponseBody } from "../api/api.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { showToast } from "../ui/toast.tsx";
import { LanguageField } from "./parts.tsx";
import { t } from "./words.ts";

interface Props {
  buildingId: string;
  totals: ResponseBody<"get", "/buildings/{id}/people">["totals"];
}

const Progress = (props: { text: string; sentCount: number; total: number }): VNode => (
  <label class="d-block fw-semibold mb-2">
    {props.text}
    <progress class="joining d-block w-100" value={props.sentCount} max={props.total} />
  </label>
);

export function InviteAll({
  buildingId: id,
  totals: { invited, toInvite },
}: Props): VNode {
  const [progress, setProgress] = useState<{ sentCount: number; total: number }>();
  async function invite({ text, has }: FormValues): Promise<void> {
    const body = { locale: text("language"), again: toInvite === 0 || has("again") };
    let sentCount = 0;
    for (let isFinished = false; !isFinished;) {
      const batch = await api.post("/buildings/{id}/invitations", { path: { id }, body });
      sentCount += batch.invited;
      setProgress({ sentCount, total: sentCount + batch.left });
      isFinished = batch.left === 0 || batch.invited === 0;
    }
    showToast(sentCount > 0 ? t.sent({ count: sentCount }) : t.noneSent);
  }
  return (
    <DialogButton
      title={toInvite > 0 ? t.inviteAll : t.remindAll}
      openerKind={toInvite > 0 ? "primary" : "secondary"}
      submit={t.sendInvitations}
      onSubmit={invite}
      onDone={() => setProgress(undefined)}
    >
      <p>{toInvite > 0 ? t.inviteAllHelp({ count: toInvite }) : t.remindHelp}</p>
      <LanguageField />
      {toInvite > 0 && invited > 0 && <CheckField name="again" label={t.remindToo} />}
      {progress && progress.total > 0 && (
        <Progress text={t.sent({ count: progress.sentCount })} {...progress} />
      )}
    </DialogButton>
  );
}
