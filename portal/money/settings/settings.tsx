/** What invoices say about the building, and when payers are reminded. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { BillingSettings } from "../../api/api.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { grouped } from "../../invoices/parts.tsx";
import { minorUnits } from "../../language/format.ts";
import { LANGUAGES, type Language } from "../../language/language.ts";
import { useBuilding } from "../../shell/person.ts";
import { Check, Field, Select } from "../../ui/fields.tsx";
import { Form, type Values } from "../../ui/form.tsx";
import { CurrencyField, NumberField } from "../../ui/number-field.tsx";
import { Card } from "../../ui/page.tsx";
import { tell } from "../../ui/toast.tsx";
import { common } from "../../ui/words.ts";
import { Frame } from "../frame.tsx";
import { t as all } from "../words.ts";
import { Cards } from "./cards.tsx";
import { countries, currencies } from "./choices.ts";
import { explain, t } from "./words.ts";

const TWO_COLUMNS = "row row-cols-1 row-cols-sm-2 gx-3";
const USUAL_REMINDERS = 3;

export default function Settings(): VNode {
  const { id } = useBuilding();
  return (
    <Frame>
      {(settings) => (
        <>
          <Billing key={id} of={settings} />
          <Cards />
        </>
      )}
    </Frame>
  );
}

function Billing({ of }: { of: BillingSettings }): VNode {
  const { id, name, address } = useBuilding();
  const [chosen, setChosen] = useState("");

  async function save(values: Values): Promise<void> {
    const { text, optional } = values;
    await patchChanges("/buildings/{id}/billing", {
      stored: of,
      path: { id },
      version: of.version,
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
        ...remindersIn(values),
        remindersWaitForBank: values.has("remindersWaitForBank"),
      },
    });
    tell(common.saved);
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
            initial={of.ownerName ?? name}
          />
          <Field
            name="ownerAddress"
            label={t.ownerAddress}
            initial={of.ownerAddress ?? undefined}
            placeholder={address}
            optional
          />
          <Select
            name="country"
            label={t.country}
            choices={[["", all.choose], ...countries()]}
            initial={of.country ?? ""}
          />
          <Field name="taxId" label={t.taxId} initial={of.taxId ?? undefined} optional />
          <Field
            name="iban"
            label={t.iban}
            help={t.ibanHelp}
            initial={grouped(of.iban ?? "")}
            autocomplete="off"
            optional
          />
          <Select
            name="currency"
            label={t.currency}
            help={t.currencyHelp}
            choices={[["", all.choose], ...currencies()]}
            initial={of.currency ?? ""}
            onChange={setChosen}
          />
          <Field
            name="prefix"
            label={t.prefix}
            help={t.prefixHelp}
            initial={of.prefix}
            pattern="[A-Za-z]{1,8}"
          />
          <Select
            name="language"
            label={t.language}
            choices={Object.entries(LANGUAGES)}
            initial={of.language}
          />
          <NumberField
            name="paymentDays"
            label={t.paymentDays}
            max={365}
            initial={of.paymentDays}
          />
        </div>
        <Reminders of={of} currency={chosen || (of.currency ?? "EUR")} />
      </Form>
    </Card>
  );
}

function Reminders({
  of: { reminderDays, reminderFees, remindersWaitForBank },
  currency,
}: {
  currency: string;
  of: BillingSettings;
}): VNode {
  return (
    <fieldset>
      <legend class="h5">{t.reminders}</legend>
      <p class="text-body-secondary">{t.remindersHelp}</p>
      {Array.from({ length: Math.max(USUAL_REMINDERS, reminderDays.length) }, (_, at) => (
        <div key={at} class={TWO_COLUMNS}>
          <NumberField
            name="days"
            label={t.reminderDays({ count: at + 1 })}
            min={1}
            max={365}
            initial={reminderDays[at]}
            optional
          />
          <CurrencyField
            name="fee"
            label={t.reminderFee({ count: at + 1 })}
            currency={currency}
            min={0}
            initial={reminderFees[at] || undefined}
            optional
          />
        </div>
      ))}
      <Check
        name="remindersWaitForBank"
        label={t.remindersWaitForBank}
        initial={remindersWaitForBank}
      />
    </fieldset>
  );
}

/** The API sorts the days and drops repeated ones, so each fee is kept with its day. */
function remindersIn({ all, text }: Values): {
  reminderDays: number[];
  reminderFees: number[];
} {
  const fees = all("fee").map((fee) => minorUnits(fee || "0", text("currency")));
  const feeOn = new Map(
    all("days").flatMap((days, at) => (days ? [[Number(days), fees[at]] as const] : [])),
  );
  const reminderDays = [...feeOn.keys()].sort((a, b) => a - b);
  return { reminderDays, reminderFees: reminderDays.map((days) => feeOn.get(days) ?? 0) };
}
