import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import type { ButtonKind } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { explain } from "./explain.ts";
import { LanguageField } from "./parts.tsx";
import { t } from "./words.ts";

export function InviteStaff({
  as: role,
  openerKind,
}: {
  as: "staff" | "manager";
  openerKind: ButtonKind;
}): VNode {
  const { id } = useBuilding();
  const invite = ({ text }: FormValues): Promise<unknown> =>
    api.post("/buildings/{id}/staff-invitations", {
      path: { id },
      body: { email: text("email"), role, locale: text("language") },
    });
  const [title, help] =
    role === "staff"
      ? [t.inviteStaff, t.staffHelp]
      : [t.inviteManager, t.managerHelp({ hasFees: installed.billing })];
  return (
    <DialogButton
      title={title}
      submit={t.invite}
      openerKind={openerKind}
      draft={`invite/${id}/${role}`}
      explain={explain}
      onSubmit={invite}
    >
      <Field name="email" label={t.email} help={help} type="email" />
      <LanguageField />
    </DialogButton>
  );
}
