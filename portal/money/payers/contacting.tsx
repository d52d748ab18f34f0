/** How a manager reaches a payer: the addresses, a reminder, a new invoice. */
import type { VNode } from "preact";
import type { PayerAccount } from "../../api/api.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { common } from "../../ui/words.ts";
import { t as invoices } from "../invoices/words.ts";
import { explain as explainIban } from "../settings/words.ts";
import { ContactFields } from "./payer-choice.tsx";
import { RemindButtons } from "./reminders.tsx";
import { MergeButton } from "./split-accounts.tsx";
import { t } from "./words.ts";

export function Contacting({ of }: { of: PayerAccount }): VNode {
  const path = { id: of.id };
  return (
    <>
      <RemindButtons of={of} />
      <a class="btn btn-secondary" href={`/app/money/invoices/new?payer=${of.id}`}>
        {invoices.write}
      </a>
      <DialogButton
        title={t.edit}
        submit={common.save}
        isEditing
        explain={explainIban}
        onSubmit={({ text, optional }) =>
          patchChanges("/payer-accounts/{id}", {
            stored: of,
            path,
            version: of.version,
            body: {
              name: text("name"),
              address: text("address"),
              email: of.payerId ? undefined : (optional("email") ?? null),
              ibans: text("ibans")
                .split(/[\n,;]/)
                .map((iban) => iban.trim())
                .filter(Boolean),
            },
          })
        }
      >
        <ContactFields of={of} />
        <TextArea
          name="ibans"
          label="IBAN"
          help={t.ibansHelp}
          initial={of.ibans.join("\n")}
          rows={2}
          optional
        />
      </DialogButton>
      <MergeButton of={of} />
    </>
  );
}
