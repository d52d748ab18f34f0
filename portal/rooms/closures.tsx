import type { ComponentChildren, VNode } from "preact";
import { formatPeriod } from "../language/format-period.ts";
import { dateLocale } from "../language/language.ts";
import { addDays, getToday } from "../language/period.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { announce } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import {
  addClosure,
  listClosures,
  removeClosure,
  type SpecialDay,
} from "./closed-days.ts";
import { explain, t } from "./words.ts";

interface Props {
  days: readonly SpecialDay[];
  /** The number of special days that the API accepts. */
  maxDays: number;
  timeZone: string;
  /** Stores the changed list of days. Without it, the closures are only shown. */
  save: ((days: SpecialDay[], values?: FormValues) => Promise<unknown>) | undefined;
  /** Further fields for the form that adds a closure. */
  children?: ComponentChildren;
}

/** Lists the coming periods in which a room or an office is closed, with buttons to add and remove one. */
export function Closures({ days, maxDays, timeZone, save, children }: Props): VNode {
  const today = getToday(timeZone);
  const dayField = { type: "date", min: today, max: addDays(today, 365) } as const;
  function close(values: FormValues): unknown {
    const [from, to] = [values.text("firstDay"), values.text("lastDay")];
    if (to < from) throw new InputError(t.dayOrder);
    const closure = { from, to, note: values.optional("note") };
    return save?.(addClosure(days, closure, { today, maxDays }), values);
  }
  const rows = listClosures(days, today).map((closure) => (
    <Row
      key={closure.from}
      title={`${t.closed}: ${formatPeriod(closure, dateLocale())}`}
      aside={
        save && (
          <ActionButton
            class="btn-sm"
            explain={explain}
            onClick={() => save(removeClosure(days, closure))}
          >
            {t.openAgain}
          </ActionButton>
        )
      }
    >
      {closure.note}
    </Row>
  ));
  return (
    <>
      {rows.length > 0 && <Rows>{rows}</Rows>}
      {save && (
        <DialogButton
          title={t.closePeriod}
          submit={common.save}
          dismissText={common.cancel}
          class="mb-3"
          explain={explain}
          onSubmit={close}
          onDone={() => announce(common.saved)}
        >
          <Field name="firstDay" label={t.firstDay} {...dayField} />
          <Field name="lastDay" label={t.lastDay} {...dayField} />
          <Field name="note" label={t.closureNote} maxLength={120} optional />
          {children}
        </DialogButton>
      )}
    </>
  );
}
