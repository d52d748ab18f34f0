/** How far a building has got with joining, and the two ways to bring everybody in. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { type Answer, api, download } from "../api/api.ts";
import { asOneAction } from "../api/keys.ts";
import type { Language } from "../language/language.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Check } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Card } from "../ui/page.tsx";
import { tell } from "../ui/toast.tsx";
import { LanguageField } from "./parts.tsx";
import { t } from "./words.ts";

interface Props {
  buildingId: string;
  totals: Answer<"get", "/buildings/{id}/people">["totals"];
}

/** The pages of one sheet of codes. */
const MOST_CODES = 500;

export function Joining({ buildingId, totals }: Props): VNode {
  const { units, joined, invited, toInvite, withoutEmail } = totals;
  const all = joined + invited + toInvite + withoutEmail;
  const numbers = [
    [t.flats, units],
    [t.invited, invited],
    [t.toInvite, toInvite],
    [t.withoutEmail, withoutEmail],
  ] as const;
  return (
    <Card>
      {all > 0 && (
        <Progress text={t.joined({ count: joined, all })} done={joined} of={all} />
      )}
      <p class="small text-body-secondary">
        {numbers
          .filter(([, number]) => number > 0)
          .map(([text, number]) => `${text}: ${number}`)
          .join(" · ")}
      </p>
      <div class="d-flex flex-wrap gap-2">
        {invited + toInvite > 0 && <InviteAll buildingId={buildingId} totals={totals} />}
        <PrintCodes
          buildingId={buildingId}
          help={units > MOST_CODES ? `${t.codesHelp} ${t.mostCodes}` : t.codesHelp}
        />
      </div>
    </Card>
  );
}

const Progress = (props: { text: string; done: number; of: number }): VNode => (
  <label class="d-block fw-semibold mb-2">
    {props.text}
    <progress class="joining d-block w-100" value={props.done} max={props.of} />
  </label>
);

function InviteAll({ buildingId: id, totals: { invited, toInvite } }: Props): VNode {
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
  unitId?: string;
  help: string;
}): VNode {
  const { buildingId: id, unitId } = props;
  const print = ({ text }: Values): Promise<void> =>
    download(t.codesFile, "post", "/buildings/{id}/code-sheet", {
      path: { id },
      body: {
        language: text("language") as Language,
        unitIds: unitId ? [unitId] : undefined,
      },
    });
  return (
    <DialogButton
      title={unitId ? t.printCode : t.printCodes}
      submit={t.savePdf}
      onSubmit={print}
    >
      <p>{props.help}</p>
      <LanguageField />
    </DialogButton>
  );
}
