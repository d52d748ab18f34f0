/** The form fields for a room's cancellation terms. Each row has a deadline and a refund. An empty row is not saved. */
import type { VNode } from "preact";
import type { Resource } from "../api/api.ts";
import type { FormValues } from "../ui/form.tsx";
import { NumberField } from "../ui/number-field.tsx";
import { InputError } from "../ui/problem.tsx";
import { t } from "./words.ts";

type Tiers = Resource["cancellation"];

const MAX_ROWS = 10;

export const RefundFields = ({
  initial = [{ hoursBefore: 24, refundPercent: 100 }],
}: {
  initial?: Tiers | undefined;
}): VNode => (
  <fieldset>
    <legend class="h6">{t.terms}</legend>
    <p class="form-text">{t.termsHelp}</p>
    {[...initial, undefined].slice(0, MAX_ROWS).map((tier, row) => (
      <div key={row} class="row row-cols-2 align-items-end">
        <NumberField
          name="hoursBefore"
          label={t.hoursBefore}
          max={2_160}
          initial={tier?.hoursBefore}
          optional
        />
        <NumberField
          name="refundPercent"
          label={t.refundPercent}
          max={100}
          initial={tier?.refundPercent}
          optional
        />
      </div>
    ))}
  </fieldset>
);

/** @throws InputError if a row is half empty */
export const readRefundTiers = ({ getAll }: FormValues): Tiers =>
  getAll("hoursBefore").flatMap((hours, row) => {
    const percent = getAll("refundPercent")[row];
    if (!hours !== !percent) throw new InputError(t.termsIncomplete);
    return hours ? { hoursBefore: Number(hours), refundPercent: Number(percent) } : [];
  });
