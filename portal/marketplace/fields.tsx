/** Fields for the hours of work. */
import type { VNode } from "preact";
import { formatTime } from "../language/format.ts";
import { type Choices, Field, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { instant, wallClock } from "./wall-clock.ts";
import { terms } from "./words.ts";

export interface Span {
  from: string;
  to: string;
}

/** A provider's time is taken in such steps. */
export const QUARTER_MS = 15 * 60_000;

const quarters = (): Choices =>
  Array.from({ length: 96 }, (_, index) => {
    const at = new Date(index * QUARTER_MS).toISOString();
    return [at.slice(11, 16), formatTime(at, "UTC")];
  });

export function HoursFields(props: {
  timeZone: string | undefined;
  initial?: Span | undefined;
}): VNode {
  const { timeZone, initial } = props;
  const [day, from = "09:00"] = initial
    ? wallClock(initial.from, timeZone).split("T")
    : [];
  const [lastDay, to = "11:00"] = initial
    ? wallClock(initial.to, timeZone).split("T")
    : [];
  const choices = quarters();
  return (
    <div class="row gx-3">
      <div class="col-12 col-sm-6">
        <Field name="day" label={terms.day} type="date" initial={day} />
      </div>
      <div class="col-6 col-sm-3">
        <Select name="from" label={terms.from} choices={choices} initial={from} />
      </div>
      <div class="col-6 col-sm-3">
        <Select name="to" label={terms.to} choices={choices} initial={to} />
      </div>
      <div class="col-12 col-sm-6">
        <Field
          name="lastDay"
          label={terms.lastDay}
          type="date"
          initial={lastDay === day ? undefined : lastDay}
          optional
        />
      </div>
    </div>
  );
}

/** @throws InputError */
export function hoursOf(
  { text, optional }: FormValues,
  timeZone: string | undefined,
): Span {
  const from = instant(text("day"), text("from"), timeZone);
  const to = instant(optional("lastDay") ?? text("day"), text("to"), timeZone);
  if (to <= from) throw new InputError(terms.endsFirst);
  return { from, to };
}
