/** How a manager reaches a payer: the addresses, a reminder, a new invoice. */
import type { VNode } from "preact";
import { api, type Invoice, type PayerAccount } from "../../api/api.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { texts } from "../../language/texts.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { tell } from "../../ui/toast.tsx";
import { common } from "../../ui/words.ts";
import { t as invoices } from "../invoices/words.ts";
import { explain as explainIban } from "../settings/words.ts";
import { ContactFields } from "./payer-choice.tsx";
import { t } from "./words.ts";

const explain = texts("money/payers/explain");

export function Contacting({
  of,
  unpaid,
}: {
  of: PayerAccount;
  unpaid: readonly Invoice[];
}): VNode {
  const path = { id: of.id };
  return (
    <>
      {unpaid.some(({ status }) => status === "overdue") && (
        <DialogButton
          title={t.remind}
          explain={explain}
          onSubmit={async () => {
            const { invoiceIds } = await api.post("/payer-accounts/{id}/remind", {
              path,
            });
            tell(t.reminded({ count: invoiceIds.length }));
          }}
        >
          <p>{t.remindHelp({ name: of.name })}</p>
        </DialogButton>
      )}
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
    </>
  );
}
