/** The form fields for the start and the end of a provider's work. */
import type { VNode } from "preact";
import { formatTime } from "../language/format.ts";
import { type Choices, Field, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { toInstant, toWallClock } from "./wall-clock.ts";
import { terms } from "./words.ts";

export interface TimeRange {
  from: string;
  to: string;
}

/** A provider's time is booked in steps of 15 minutes. */
export const QUARTER_HOUR_MS = 15 * 60_000;

const listQuarterHours = (): Choices =>
  Array.from({ length: 96 }, (_, index) => {
    const timestamp = new Date(index * QUARTER_HOUR_MS).toISOString();
    return [timestamp.slice(11, 16), formatTime(timestamp, "UTC")];
  });

export function HoursFields(props: {
  timeZone: string | undefined;
  initial?: TimeRange | undefined;
}): VNode {
  const { timeZone, initial } = props;
  const [day, from = "09:00"] = initial
    ? toWallClock(initial.from, timeZone).split("T")
    : [];
  const [lastDay, to = "11:00"] = initial
    ? toWallClock(initial.to, timeZone).split("T")
    : [];
  const choices = listQuarterHours();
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

/**
 * Reads the start and the end of the work from the values of `HoursFields`.
 * @throws InputError if the end is not after the start
 */
export function readTimeRange(
  { text, optional }: FormValues,
  timeZone: string | undefined,
): TimeRange {
  const from = toInstant(text("day"), text("from"), timeZone);
  const to = toInstant(optional("lastDay") ?? text("day"), text("to"), timeZone);
  if (to <= from) throw new InputError(terms.endsFirst);
  return { from, to };
}
