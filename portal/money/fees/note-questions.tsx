/**
 * Asks the manager how much of each credit note was a discount, when a flat's days or price have changed. A credit
 * note itself doesn't record whether it was a discount or made up for an overcharge.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { ResponseBody } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { formatMoney, toMinorUnits } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { CurrencyField } from "../../ui/number-field.tsx";
import { t } from "./words.ts";

export type Correction = ResponseBody<
  "get",
  "/buildings/{id}/fee-corrections"
>["corrections"][number];

/**
 * Converts the manager's answers into the API's parameter `discounts`, a list of `<note id>:<amount>`.
 * @param getAnswer returns the amount that was typed for the credit note with the given id
 */
export function toNoteAnswers(
  corrections: readonly Correction[],
  currency: string,
  getAnswer: (id: string) => string | undefined,
): { discounts: string[] } {
  const discounts = corrections.flatMap(({ notes = [] }) =>
    notes.map(({ id }) => `${id}:${toMinorUnits(getAnswer(id) ?? "0", currency)}`),
  );
  return { discounts };
}

export function CreditNoteQuestions(props: {
  correction: Correction;
  currency: string;
  runId: string | undefined;
}): VNode {
  const { correction, currency, runId } = props;
  const { invoiceId, charged, notes = [] } = correction;
  const [answers, setAnswers] = useState<Record<string, string>>({});
  const result = useApi(
    "/buildings/{id}/fee-corrections",
    {
      path: { id: useBuilding().id },
      query: {
        runId,
        unitId: charged.unitId,
        ...toNoteAnswers([correction], currency, (id) => answers[id]),
      },
    },
    { enabled: notes.every(({ id }) => answers[id]) },
  ).data?.corrections.find((candidate) => candidate.invoiceId === invoiceId);
  const charges = result?.recharges.map(({ name, amount }) =>
    [name, formatMoney(amount, currency)].filter(Boolean).join(" "),
  );
  function rememberAnswer({ target }: Event): void {
    const { name, dataset } = target as HTMLInputElement;
    setAnswers({ ...answers, [name]: dataset.number ?? "" });
  }
  return (
    <div class="mb-3">
      {notes.map(({ id, number, text, amount }) => (
        <fieldset key={id} onKeyUp={rememberAnswer} onFocusOut={rememberAnswer}>
          <legend class="fs-6 text-break">
            {[charged.unitName, charged.name, number, text, formatMoney(amount, currency)]
              .filter(Boolean)
              .join(" · ")}
          </legend>
          <CurrencyField
            name={id}
            label={t.noteDiscount}
            help={t.noteDiscountHelp}
            currency={currency}
            min={0}
            max={amount}
          />
        </fieldset>
      ))}
      <div role="status">
        {result?.isUnchanged
          ? t.invoiceStays
          : charges && `${t.instead}: ${charges.join(", ") || formatMoney(0, currency)}`}
      </div>
    </div>
  );
}
