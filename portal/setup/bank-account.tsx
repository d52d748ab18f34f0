/** The setup's dialog for the bank account and the other billing settings that are needed before the first invoice. */

import type { VNode } from "preact";
import type { BillingSettings } from "../api/api.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { groupInFours } from "../invoices/parts.tsx";
import { LANGUAGES, type Language, language } from "../language/language.ts";
import { texts } from "../language/texts.ts";
import { listCountries, listCurrencies } from "../money/settings/choices.ts";
import { explain, t as labels } from "../money/settings/words.ts";
import { t as money } from "../money/words.ts";
import { useBuilding } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { common } from "../ui/words.ts";
import { guessFromIban } from "./guess-from-iban.ts";

const t = texts("setup");

function fillEmptyChoices({ value, form }: HTMLInputElement): void {
  for (const [name, guess] of Object.entries(guessFromIban(value) ?? {})) {
    const select = form?.elements.namedItem(name);
    if (!(select instanceof HTMLSelectElement) || select.value) continue;
    select.value = guess;
    select.dispatchEvent(new Event("input", { bubbles: true }));
  }
}

export function BankAccount({ settings }: { settings: BillingSettings }): VNode {
  const { id, name } = useBuilding();
  const save = ({ text }: FormValues): Promise<void> =>
    patchChanges("/buildings/{id}/billing", {
      stored: settings,
      path: { id },
      version: settings.version,
      body: {
        ownerName: text("ownerName"),
        iban: text("iban").replaceAll(" ", ""),
        country: text("country"),
        currency: text("currency"),
        language: text("language") as Language,
      },
    });
  return (
    <DialogButton
      worksWhenRetired
      title={t.enterBank}
      submit={common.save}
      openerKind="primary"
      isEditing
      explain={explain}
      onSubmit={save}
    >
      <Field
        name="ownerName"
        label={labels.ownerName}
        help={labels.ownerHelp}
        initial={settings.ownerName ?? name}
      />
      <Field
        name="iban"
        label={labels.iban}
        initial={groupInFours(settings.iban ?? "")}
        autocomplete="off"
        onInput={({ currentTarget }) => fillEmptyChoices(currentTarget)}
      />
      <Select
        name="country"
        label={labels.country}
        choices={[["", money.choose], ...listCountries()]}
        initial={settings.country ?? ""}
      />
      <Select
        name="currency"
        label={labels.currency}
        help={labels.currencyHelp}
        choices={[["", money.choose], ...listCurrencies()]}
        initial={settings.currency ?? ""}
      />
      <Select
        name="language"
        label={labels.language}
        choices={Object.entries(LANGUAGES)}
        initial={settings.currency ? settings.language : language()}
      />
    </DialogButton>
  );
}
