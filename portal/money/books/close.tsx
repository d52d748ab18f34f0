/** Closes the books, and asks first if the check has found anything. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { today } from "../../invoices/fields.tsx";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Check, Field } from "../../ui/fields.tsx";
import type { Values } from "../../ui/form.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { InputError } from "../../ui/problem.tsx";
import { common } from "../../ui/words.ts";
import { explain as explainBank } from "../bank/words.ts";
import { daysLater, endOfLastMonth } from "../calendar.ts";
import { steps } from "../words.ts";
import { Findings } from "./findings.tsx";
import { explain, t } from "./words.ts";

/** Checks once more, because the findings may be still loading, or outdated. */
async function close(id: string, { text }: Values): Promise<void> {
  const [path, until] = [{ id }, text("until")];
  const { warnings } = await api.get("/buildings/{id}/period-check", {
    path,
    query: { until },
  });
  if (warnings.some((one) => !text("accepted").includes(one)))
    throw new InputError(t.lookFirst);
  await api.post("/buildings/{id}/periods", { path, body: { until } });
}

export function Close({ after }: { after: string | undefined }): VNode | null {
  const { id, timeZone } = useBuilding();
  const yesterday = daysLater(today(timeZone), -1);
  const monthEnd = endOfLastMonth(today(timeZone));
  if (after && after >= yesterday) return null;
  const isDue = !after || after < monthEnd;
  return (
    <DialogButton
      title={isDue ? steps.books : t.closeMore}
      opener={isDue ? "primary" : "secondary"}
      submit={t.forGood}
      dismiss={common.cancel}
      kind="danger"
      explain={{ ...explainBank, ...explain }}
      onSubmit={(values) => close(id, values)}
    >
      <p>{t.closeHelp}</p>
      <LastDay
        initial={isDue ? monthEnd : ""}
        min={after && daysLater(after, 1)}
        max={yesterday}
      />
    </DialogButton>
  );
}

function LastDay(field: {
  initial: string;
  min: string | undefined;
  max: string;
}): VNode {
  const [until, setUntil] = useState(field.initial);
  const check = useApi(
    "/buildings/{id}/period-check",
    { path: { id: useBuilding().id }, query: { until } },
    { enabled: until !== "" },
  );
  return (
    <>
      <Field
        {...field}
        name="until"
        label={t.until}
        type="date"
        onInput={({ currentTarget: { validity, value } }) =>
          setUntil(validity.valid ? value : "")
        }
      />
      {until && (
        <Loaded from={check}>
          {(found) => (
            <>
              <Findings of={found} />
              {found.warnings.length > 0 && (
                <Check
                  key={until + found.warnings.join()}
                  name="accepted"
                  value={found.warnings.join()}
                  label={t.closeAnyway}
                  required
                />
              )}
            </>
          )}
        </Loaded>
      )}
    </>
  );
}
