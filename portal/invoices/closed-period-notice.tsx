import type { VNode } from "preact";
import { useApi } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { t } from "./words.ts";

/** Warns a manager that `date` lies in a period for which the books are already closed. Renders nothing otherwise. */
export function ClosedPeriodNotice({
  date,
}: {
  date: string | null | undefined;
}): VNode | null {
  const { building, isManager } = usePerson();
  const periods = useApi(
    "/buildings/{id}/periods",
    { path: { id: building?.id ?? "" }, query: { limit: 1 } },
    { enabled: isManager },
  );
  const closedUntil = periods.data?.items[0]?.until;
  if (!date || !closedUntil || date > closedUntil) return null;
  return (
    <p class="alert alert-warning mt-2" role="status">
      {t.closedDay({ until: formatDay(closedUntil) })}
    </p>
  );
}
