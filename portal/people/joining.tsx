/** The two ways to bring everybody in. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { type Answer, api, download } from "../api/api.ts";
import { asOneAction } from "../api/keys.ts";
import type { Language } from "../language/language.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Check } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { tell } from "../ui/toast.tsx";
import { LanguageField } from "./parts.tsx";
import { t } from "./words.ts";

interface Props {
  buildingId: string;
  totals: Answer<"get", "/buildings/{id}/people">["totals"];
}

const Progress = (props: { text: string; done: number; of: number }): VNode => (
  <label class="d-block fw-semibold mb-2">
    {props.text}
    <progress class="joining d-block w-100" value={props.done} max={props.of} />
  </label>
);

export function InviteAll({
  buildingId: id,
  totals: { invited, toInvite },
}: Props): VNode {
  const [sent, setSent] = useState<{ done: number; of: number }>();
  async function invite({ text, has }: Values): Promise<void> {
    const body = { locale: text("language"), again: toInvite === 0 || has("again") };
    let done = 0;
    for (let isOver = false; !isOver; ) {
      // Each portion is a request of its own: with the key of the one before, it would get that one's answer.
      const portion = await asOneAction(() =>
        api.post("/buildings/{id}/invitations", { path: { id }, body }),
      );
      done += portion.invited;
      setSent({ done, of: done + portion.left });
      isOver = portion.left === 0 || portion.invited === 0;
    }
    tell(done > 0 ? t.sent({ count: done }) : t.noneSent);
  }
  return (
    <DialogButton
      title={toInvite > 0 ? t.inviteAll : t.remindAll}
      opener={toInvite > 0 ? "primary" : "secondary"}
      submit={t.sendInvitations}
      onSubmit={invite}
      onDone={() => setSent(undefined)}
    >
      <p>{toInvite > 0 ? t.inviteAllHelp({ count: toInvite }) : t.remindHelp}</p>
      <LanguageField />
      {toInvite > 0 && invited > 0 && <Check name="again" label={t.remindToo} />}
      {sent && sent.of > 0 && <Progress text={t.sent({ count: sent.done })} {...sent} />}
    </DialogButton>
  );
}

export function PrintCodes(props: {
  buildingId: string;
  unitIds?: string[];
  help: string;
}): VNode {
  const { buildingId: id, unitIds } = props;
  const print = ({ text }: Values): Promise<void> =>
    download(t.codesFile, "post", "/buildings/{id}/code-sheet", {
      path: { id },
      body: {
        language: text("language") as Language,
        unitIds,
      },
    });
  return (
    <DialogButton
      title={unitIds?.length === 1 ? t.printCode : t.printCodes}
      submit={t.savePdf}
      onSubmit={print}
    >
      <p>{props.help}</p>
      <LanguageField />
    </DialogButton>
  );
}
