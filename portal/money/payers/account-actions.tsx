/**
 * The buttons at the top of a payer's account: send a reminder, write an invoice, edit the contact details, and merge
 * accounts.
 */
import type { VNode } from "preact";
import type { PayerAccount } from "../../api/api.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { common } from "../../ui/words.ts";
import { t as invoiceTexts } from "../invoices/words.ts";
import { explain as explainIban } from "../settings/words.ts";
import { ContactFields } from "./payer-choice.tsx";
import { RemindButtons } from "./reminders.tsx";
import { MergeButton } from "./split-accounts.tsx";
import { t } from "./words.ts";

export function AccountActions({ account }: { account: PayerAccount }): VNode {
  const path = { id: account.id };
  return (
    <>
      <RemindButtons account={account} />
      <a class="btn btn-secondary" href={`/app/money/invoices/new?payer=${account.id}`}>
        {invoiceTexts.write}
      </a>
      <DialogButton
        title={t.edit}
        submit={common.save}
        isEditing
        explain={explainIban}
        onSubmit={({ text, optional }) =>
          patchChanges("/payer-accounts/{id}", {
            stored: account,
            path,
            version: account.version,
            body: {
              name: text("name"),
              address: text("address"),
              ...(!account.payerId && { email: optional("email") }),
              ibans: text("ibans")
                .split(/[\n,;]/)
                .map((iban) => iban.trim())
                .filter(Boolean),
            },
          })
        }
      >
        <ContactFields account={account} />
        <TextArea
          name="ibans"
          label="IBAN"
          help={t.ibansHelp}
          initial={account.ibans.join("\n")}
          rows={2}
          optional
        />
      </DialogButton>
      <MergeButton account={account} />
    </>
  );
}
