/**
 * The page with a building's billing settings: the details that are printed on invoices, and the schedule of payment
 * reminders.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { BillingSettings } from "../../api/api.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { groupInFours } from "../../invoices/parts.tsx";
import { toMinorUnits } from "../../language/format.ts";
import { LANGUAGES, type Language } from "../../language/language.ts";
import { useBuilding } from "../../shell/person.ts";
import { CheckField, Field, Select } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { CurrencyField, NumberField } from "../../ui/number-field.tsx";
import { Card } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { common } from "../../ui/words.ts";
import { MoneyPage } from "../money-page.tsx";
import { t as moneyTexts } from "../words.ts";
import { CardPaymentSettings } from "./cards.tsx";
import { listCountries, listCurrencies } from "./choices.ts";
import { explain, t } from "./words.ts";

const TWO_COLUMNS = "row row-cols-1 row-cols-sm-2 gx-3";
const MIN_REMINDER_ROWS = 3;

export default function Settings(): VNode {
  const { id } = useBuilding();
  return (
    <MoneyPage>
      {(settings) => (
        <>
          <BillingForm key={id} settings={settings} />
          <CardPaymentSettings />
        </>
      )}
    </MoneyPage>
  );
}

function BillingForm({ settings }: { settings: BillingSettings }): VNode {
  const { id, name, address } = useBuilding();
  const [chosenCurrency, setChosenCurrency] = useState("");

  async function save(values: FormValues): Promise<void> {
    const { text, optional } = values;
    await patchChanges("/buildings/{id}/billing", {
      stored: settings,
      path: { id },
      version: settings.version,
      body: {
        ownerName: text("ownerName"),
        ownerAddress: optional("ownerAddress") ?? null,
        country: text("country"),
        taxId: optional("taxId") ?? null,
        iban: optional("iban")?.replaceAll(" ", "") ?? null,
        currency: text("currency"),
        prefix: text("prefix").toUpperCase(),
        language: text("language") as Language,
        paymentDays: Number(text("paymentDays")),
        ...readReminders(values),
        remindersWaitForBank: values.has("remindersWaitForBank"),
      },
    });
    showToast(common.saved);
  }

  return (
    <Card title={t.invoices}>
      <Form
        submit={common.save}
        isEditing
        draft={`billing/${id}`}
        explain={explain}
        onSubmit={save}
      >
        <p class="text-body-secondary">{t.help}</p>
        <div class={TWO_COLUMNS}>
          <Field
            name="ownerName"
            label={t.ownerName}
            help={t.ownerHelp}
            initial={settings.ownerName ?? name}
          />
          <Field
            name="ownerAddress"
            label={t.ownerAddress}
            initial={settings.ownerAddress ?? undefined}
            placeholder={address}
            optional
          />
          <Select
            name="country"
            label={t.country}
            choices={[["", moneyTexts.choose], ...listCountries()]}
            initial={settings.country ?? ""}
          />
          <Field
            name="taxId"
            label={t.taxId}
            initial={settings.taxId ?? undefined}
            optional
          />
          <Field
            name="iban"
            label={t.iban}
            help={t.ibanHelp}
            initial={groupInFours(settings.iban ?? "")}
            autocomplete="off"
            optional
          />
          <Select
            name="currency"
            label={t.currency}
            help={t.currencyHelp}
            choices={[["", moneyTexts.choose], ...listCurrencies()]}
            initial={settings.currency ?? ""}
            onChange={setChosenCurrency}
          />
          <Field
            name="prefix"
            label={t.prefix}
            help={t.prefixHelp}
            initial={settings.prefix}
            pattern="[A-Za-z]{1,8}"
          />
          <Select
            name="language"
            label={t.language}
            choices={Object.entries(LANGUAGES)}
            initial={settings.language}
          />
          <NumberField
            name="paymentDays"
            label={t.paymentDays}
            max={365}
            initial={settings.paymentDays}
          />
        </div>
        <ReminderFields
          settings={settings}
          currency={chosenCurrency || (settings.currency ?? "EUR")}
        />
      </Form>
    </Card>
  );
}

function ReminderFields({
  settings: { reminderDays, reminderFees, remindersWaitForBank },
  currency,
}: {
  currency: string;
  settings: BillingSettings;
}): VNode {
  return (
    <fieldset>
      <legend class="h5">{t.reminders}</legend>
      <p class="text-body-secondary">{t.remindersHelp}</p>
      {Array.from(
        { length: Math.max(MIN_REMINDER_ROWS, reminderDays.length) },
        (_, index) => (
          <div key={index} class={TWO_COLUMNS}>
            <NumberField
              name="days"
              label={t.reminderDays({ count: index + 1 })}
              min={1}
              max={365}
              initial={reminderDays[index]}
              optional
            />
            <CurrencyField
              name="fee"
              label={t.reminderFee({ count: index + 1 })}
              currency={currency}
              min={0}
              initial={reminderFees[index] || undefined}
              optional
            />
          </div>
        ),
      )}
      <CheckField
        name="remindersWaitForBank"
        label={t.remindersWaitForBank}
        initial={remindersWaitForBank}
      />
    </fieldset>
  );
}

/**
 * Reads the reminders' days and fees from the form. The API sorts the days and removes duplicates, so this function
 * does the same to keep each fee paired with its day.
 */
function readReminders({ getAll, text }: FormValues): {
  reminderDays: number[];
  reminderFees: number[];
} {
  const fees = getAll("fee").map((fee) => toMinorUnits(fee || "0", text("currency")));
  const feeByDays = new Map(
    getAll("days").flatMap((days, index) =>
      days ? [[Number(days), fees[index]] as const] : [],
    ),
  );
  const reminderDays = [...feeByDays.keys()].sort((a, b) => a - b);
  return {
    reminderDays,
    reminderFees: reminderDays.map((days) => feeByDays.get(days) ?? 0),
  };
}
