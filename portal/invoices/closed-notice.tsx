import type { VNode } from "preact";
import { useApi } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { t } from "./words.ts";

/** Warns a manager whose step concerns a closed day. */
export function ClosedNotice({ on }: { on: string | null | undefined }): VNode | null {
  const { building, isManager } = usePerson();
  const periods = useApi(
    "/buildings/{id}/periods",
    { path: { id: building?.id ?? "" }, query: { limit: 1 } },
    { enabled: isManager },
  );
  const until = periods.data?.items[0]?.until;
  if (!on || !until || on > until) return null;
  return (
    <p class="alert alert-warning mt-2" role="status">
      {t.closedDay({ until: day(until) })}
    </p>
  );
}
