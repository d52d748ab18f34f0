/**
 * The form fields for opening hours. Each row has weekdays, a start and an end. A row without weekdays is not
 * saved.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Resource } from "../api/api.ts";
import { locale } from "../language/language.ts";
import { CheckField, Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { t } from "./words.ts";

type Hours = Resource["openingHours"];

const WEEKDAYS = [1, 2, 3, 4, 5, 6, 7];
const MAX_ROWS = 21;
/** Returns the short name of a weekday, where 1 is Monday. January 2024 is used because it began on a Monday. */
export const formatWeekday = (day: number): string =>
  new Date(2024, 0, day).toLocaleDateString(locale(), { weekday: "short" });

export function HoursFields({
  initial = [{ days: WEEKDAYS, from: "08:00", to: "22:00" }],
}: {
  initial?: Hours | undefined;
}): VNode {
  const [addedRows, setAddedRows] = useState<Hours>([]);
  const rows = [...initial, ...addedRows];
  return (
    <div class="mb-3">
      {rows.map(({ days, from, to }, row) => (
        <fieldset key={row}>
          <legend class="h6">{t.openingHours}</legend>
          <div class="d-flex flex-wrap column-gap-3">
            {WEEKDAYS.map((day) => (
              <CheckField
                key={day}
                name={`days${row}`}
                value={String(day)}
                label={formatWeekday(day)}
                initial={days.includes(day)}
              />
            ))}
          </div>
          <div class="row row-cols-2">
            <Field name={`from${row}`} label={t.from} type="time" initial={from} />
            <Field
              name={`to${row}`}
              label={t.to}
              type="time"
              initial={to === "24:00" ? "00:00" : to}
            />
          </div>
        </fieldset>
      ))}
      <button
        type="button"
        class="btn btn-sm btn-secondary"
        onClick={() =>
          setAddedRows([...addedRows, { days: [], from: "08:00", to: "22:00" }])
        }
      >
        {t.otherHours}
      </button>
    </div>
  );
}

export function readOpeningHours({ getAll, text }: FormValues): Hours {
  const hours = Array.from({ length: MAX_ROWS }, (_, row) => ({
    days: getAll(`days${row}`).map(Number),
    from: text(`from${row}`),
    to: text(`to${row}`).replace("00:00", "24:00"),
  })).filter(({ days }) => days.length > 0);
  if (hours.length === 0) throw new InputError(t.noWeekday);
  return hours;
}
