/** Nothing says what a credit note was for, so the manager is asked when a correction removes days from its invoice. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Answer } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { day, money } from "../../language/format.ts";
import { daysLater } from "../../language/period.ts";
import { useBuilding } from "../../shell/person.ts";
import { Check } from "../../ui/fields.tsx";
import { t } from "./words.ts";

export type Correction = Answer<
  "get",
  "/buildings/{id}/fee-corrections"
>["corrections"][number];

/** @param read gives a note's answer by its id */
export function toNoteAnswers(
  of: readonly Correction[],
  read: (id: string) => string | undefined,
): { usedNoteIds?: string[]; keptNoteIds?: string[] } {
  const ids = of.flatMap(({ creditNotes = [] }) => creditNotes.map(({ id }) => id));
  const [usedNoteIds, keptNoteIds] = ["yes", "no"].map((answer) =>
    ids.filter((id) => read(id) === answer),
  );
  return {
    ...(usedNoteIds?.[0] && { usedNoteIds }),
    ...(keptNoteIds?.[0] && { keptNoteIds }),
  };
}

function ask({ charged, removedDays = [] }: Correction): string {
  const [first] = removedDays;
  if (first && first.from > charged.from && first.to === charged.to)
    return t.noteForDaysAfter({ day: day(daysLater(first.from, -1)) });
  return t.noteForDays({
    days: removedDays.map(({ from, to }) => `${day(from)} – ${day(to)}`).join(", "),
  });
}

export function NoteQuestions(props: {
  of: Correction;
  currency: string;
  runId: string | undefined;
}): VNode {
  const { of, currency, runId } = props;
  const { invoiceId, charged, creditNotes = [] } = of;
  const [answers, setAnswers] = useState<Record<string, string>>({});
  const result = useApi(
    "/buildings/{id}/fee-corrections",
    {
      path: { id: useBuilding().id },
      query: {
        runId,
        unitId: charged.unitId,
        ...toNoteAnswers([of], (id) => answers[id]),
      },
    },
    { enabled: creditNotes.every(({ id }) => answers[id]) },
  ).data?.corrections.find((one) => one.invoiceId === invoiceId);
  const charges = result?.recharges.map(({ name, amount }) =>
    [name, money(amount, currency)].filter(Boolean).join(" "),
  );
  return (
    <div class="mb-3">
      {creditNotes.map(({ id, number, text, amount }) => (
        <fieldset key={id}>
          <legend class="fs-6 text-break">
            {[charged.unitName, charged.name, number, text, money(amount, currency)]
              .filter(Boolean)
              .join(" · ")}
            <span class="d-block fw-semibold">{ask(of)}</span>
          </legend>
          {(["yes", "no"] as const).map((value) => (
            <Check
              key={value}
              type="radio"
              name={id}
              value={value}
              required
              label={value === "yes" ? t.noteUsed : t.noteKept}
              onChange={() => setAnswers({ ...answers, [id]: value })}
            />
          ))}
        </fieldset>
      ))}
      <div role="status">
        {charges && `${t.instead}: ${charges.join(", ") || money(0, currency)}`}
      </div>
    </div>
  );
}
