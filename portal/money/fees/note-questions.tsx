/** Nothing says what a credit note was for, so the manager is asked when a correction replaces its invoice. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Answer } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { minorUnits, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { CurrencyField } from "../../ui/number-field.tsx";
import { t } from "./words.ts";

export type Correction = Answer<
  "get",
  "/buildings/{id}/fee-corrections"
>["corrections"][number];

/** @param read gives a note's answer by its id */
export function toNoteAnswers(
  of: readonly Correction[],
  currency: string,
  read: (id: string) => string | undefined,
): { discounts: string[] } {
  const discounts = of.flatMap(({ notes = [] }) =>
    notes.map(({ id }) => `${id}:${minorUnits(read(id) ?? "0", currency)}`),
  );
  return { discounts };
}

export function NoteQuestions(props: {
  of: Correction;
  currency: string;
  runId: string | undefined;
}): VNode {
  const { of, currency, runId } = props;
  const { invoiceId, charged, notes = [] } = of;
  const [answers, setAnswers] = useState<Record<string, string>>({});
  const result = useApi(
    "/buildings/{id}/fee-corrections",
    {
      path: { id: useBuilding().id },
      query: {
        runId,
        unitId: charged.unitId,
        ...toNoteAnswers([of], currency, (id) => answers[id]),
      },
    },
    { enabled: notes.every(({ id }) => answers[id]) },
  ).data?.corrections.find((one) => one.invoiceId === invoiceId);
  const charges = result?.recharges.map(({ name, amount }) =>
    [name, money(amount, currency)].filter(Boolean).join(" "),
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
            {[charged.unitName, charged.name, number, text, money(amount, currency)]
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
        {charges && `${t.instead}: ${charges.join(", ") || money(0, currency)}`}
      </div>
    </div>
  );
}
