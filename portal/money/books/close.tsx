/**
 * The dialog that closes the books up to a day. If the check of that period has warnings, the manager must accept them
 * first.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { getToday } from "../../language/period.ts";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { CheckField, Field } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { InputError } from "../../ui/problem.tsx";
import { common } from "../../ui/words.ts";
import { explain as explainBank } from "../bank/words.ts";
import { daysLater, endOfLastMonth } from "../calendar.ts";
import { steps } from "../words.ts";
import { CheckResults } from "./check-results.tsx";
import { explain, t } from "./words.ts";

/**
 * Closes the books, unless there is a warning that the manager has not accepted. The check is repeated here, because
 * the warnings in the dialog may be outdated or still loading.
 */
async function closeBooks(id: string, { text }: FormValues): Promise<void> {
  const [path, until] = [{ id }, text("until")];
  const { warnings } = await api.get("/buildings/{id}/period-check", {
    path,
    query: { until },
  });
  if (warnings.some((warning) => !text("accepted").includes(warning)))
    throw new InputError(t.lookFirst);
  await api.post("/buildings/{id}/periods", { path, body: { until } });
}

export function CloseBooksButton({
  closedUntil,
}: {
  closedUntil: string | undefined;
}): VNode | null {
  const { id, timeZone } = useBuilding();
  const yesterday = daysLater(getToday(timeZone), -1);
  const monthEnd = endOfLastMonth(getToday(timeZone));
  if (closedUntil && closedUntil >= yesterday) return null;
  const isDue = !closedUntil || closedUntil < monthEnd;
  return (
    <DialogButton
      title={isDue ? steps.books : t.closeMore}
      openerKind={isDue ? "primary" : "secondary"}
      submit={t.forGood}
      dismissText={common.cancel}
      kind="danger"
      explain={{ ...explainBank, ...explain }}
      onSubmit={(values) => closeBooks(id, values)}
    >
      <p>{t.closeHelp}</p>
      <LastDayField
        initial={isDue ? monthEnd : ""}
        min={closedUntil && daysLater(closedUntil, 1)}
        max={yesterday}
      />
    </DialogButton>
  );
}

function LastDayField(field: {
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
        <WhenLoaded query={check}>
          {(result) => (
            <>
              <CheckResults check={result} />
              {result.warnings.length > 0 && (
                <CheckField
                  key={until + result.warnings.join()}
                  name="accepted"
                  value={result.warnings.join()}
                  label={t.closeAnyway}
                  required
                />
              )}
            </>
          )}
        </WhenLoaded>
      )}
    </>
  );
}
