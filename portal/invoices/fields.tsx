/** The fields with which managers record money. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { minorUnits } from "../language/format.ts";
import { Check, Field, Select, TextArea } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { CurrencyField } from "../ui/number-field.tsx";
import { ClosedNotice } from "./closed-notice.tsx";
import { t, ways } from "./words.ts";

/** As `2027-03-01`, which is how Sweden writes it. */
export const localDay = (at: string | number, timeZone: string | undefined): string =>
  new Date(at).toLocaleDateString("sv-SE", timeZone ? { timeZone } : {});

export const today = (timeZone: string | undefined): string =>
  localDay(Date.now(), timeZone);

/** Its limits and its first value are minor units. */
export function AmountField(props: {
  name?: string;
  label?: string;
  currency: string;
  initial?: number | undefined;
  most?: number;
}): VNode {
  const { name = "amount", label = t.amount, currency, initial, most } = props;
  return (
    <CurrencyField
      name={name}
      label={label}
      currency={currency}
      initial={initial || undefined}
      max={most}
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
        initial={today(zone)}
        max={today(zone)}
        onInput={({ currentTarget }) => setDay(currentTarget.value)}
      />
      <ClosedNotice on={day} />
    </>
  );
}

type Way = keyof typeof ways;

export function MoneyFields(props: {
  currency: string;
  zone: string | undefined;
  way?: Way;
  initial?: number;
  most?: number;
}): VNode {
  const { zone, way: first = "cash", ...amount } = props;
  return (
    <>
      <AmountField {...amount} />
      <Select name="way" label={t.way} choices={Object.entries(ways)} initial={first} />
      <DayField zone={zone} />
      <TextArea name="note" label={t.note} help={t.managersOnly} rows={1} optional />
      <Check name="separate" label={t.separate} />
    </>
  );
}

export const moneyIn = ({ text, optional, has }: Values, currency: string) => ({
  amount: minorUnits(text("amount"), currency),
  way: text("way") as Way,
  day: text("day"),
  note: optional("note"),
  separate: has("separate") || undefined,
  checkRecorded: true,
});
