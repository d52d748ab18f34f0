/** The form fields with which managers record amounts, payments and their dates. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { toMinorUnits } from "../language/format.ts";
import { getToday } from "../language/period.ts";
import { CheckField, Field, Select, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { CurrencyField } from "../ui/number-field.tsx";
import { ClosedPeriodNotice } from "./closed-period-notice.tsx";
import { paymentMethods, t } from "./words.ts";

/** An input field for an amount of money. `initial` and `max` are in minor units, such as cents. */
export function AmountField(props: {
  name?: string;
  label?: string;
  currency: string;
  initial?: number | undefined;
  max?: number;
}): VNode {
  const { name = "amount", label = t.amount, currency, initial, max } = props;
  return (
    <CurrencyField
      name={name}
      label={label}
      currency={currency}
      initial={initial || undefined}
      max={max}
    />
  );
}

export function DayField({ zone }: { zone: string | undefined }): VNode {
  const [day, setDay] = useState("");
  return (
    <>
      <Field
        name="day"
        label={t.date}
        type="date"
        initial={getToday(zone)}
        max={getToday(zone)}
        onInput={({ currentTarget }) => setDay(currentTarget.value)}
      />
      <ClosedPeriodNotice date={day} />
    </>
  );
}

type PaymentMethod = keyof typeof paymentMethods;

export function MoneyFields(props: {
  currency: string;
  zone: string | undefined;
  initialMethod?: PaymentMethod;
  initial?: number;
  max?: number;
}): VNode {
  const { zone, initialMethod = "cash", ...amountProps } = props;
  return (
    <>
      <AmountField {...amountProps} />
      <Select
        name="way"
        label={t.way}
        choices={Object.entries(paymentMethods)}
        initial={initialMethod}
      />
      <DayField zone={zone} />
      <TextArea name="note" label={t.note} help={t.managersOnly} rows={1} optional />
      <CheckField name="separate" label={t.separate} />
    </>
  );
}

/** Converts the values of `MoneyFields` into the body of a request that records a payment. */
export const readMoneyFields = (
  { text, optional, has }: FormValues,
  currency: string,
) => ({
  amount: toMinorUnits(text("amount"), currency),
  way: text("way") as PaymentMethod,
  day: text("day"),
  note: optional("note"),
  separate: has("separate") || undefined,
});
