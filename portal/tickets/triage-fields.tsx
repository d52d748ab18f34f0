/** The select fields with which the staff set a ticket's assignee, priority and category. */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { api, type Ticket } from "../api/api.ts";
import { useAction, useAllPages } from "../api/hooks.ts";
import { ControlledSelect } from "../ui/choice.tsx";
import type { Choices } from "../ui/fields.tsx";
import { ErrorAlert } from "../ui/problem.tsx";
import { useIsRejected } from "../ui/retired.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { categories, priorities } from "./terms.tsx";
import { explain, t } from "./words.ts";

export function TriageFields({ ticket }: { ticket: Ticket }): VNode {
  const { assigneeId, assigneeName, buildingId } = ticket;
  const path = { id: ticket.id };
  const staff =
    useAllPages("/members", { query: { buildingId, staff: true } }).data ?? [];
  const people = new Map(staff.map(({ userId, displayName }) => [userId, displayName]));
  if (assigneeId && assigneeName) people.set(assigneeId, assigneeName);
  return (
    <fieldset class="sorting" disabled={useIsRejected()}>
      <AutoSaveSelect
        label={t.assignee}
        value={assigneeId ?? ""}
        choices={[["", t.nobody], ...people]}
        save={(value) =>
          api.post("/tickets/{id}/assign", { path, body: { assigneeId: value || null } })
        }
      />
      <AutoSaveSelect
        label={t.priority}
        value={ticket.priority}
        choices={Object.entries(priorities)}
        save={(value) =>
          api.patch("/tickets/{id}", {
            path,
            body: { priority: value as Ticket["priority"] },
          })
        }
      />
      <AutoSaveSelect
        label={t.category}
        value={ticket.category}
        choices={Object.entries(categories)}
        save={(value) =>
          api.patch("/tickets/{id}", {
            path,
            body: { category: value as Ticket["category"] },
          })
        }
      />
    </fieldset>
  );
}

/**
 * A select field that saves each choice immediately. The user can choose again while a save is running.
 * The latest choice is then saved afterwards.
 */
function AutoSaveSelect(props: {
  label: string;
  value: string;
  choices: Choices;
  save: (value: string) => Promise<unknown>;
}): VNode {
  const { run, isBusy, error } = useAction();
  const latestChoice = useRef(props.value);
  const [pendingValue, setPendingValue] = useState(props.value);
  async function choose(value: string): Promise<void> {
    latestChoice.current = value;
    setPendingValue(value);
    if (!(await run(() => props.save(value)))) return;
    if (latestChoice.current === value) showToast(common.saved);
    else await choose(latestChoice.current);
  }
  return (
    <div>
      <ControlledSelect
        label={props.label}
        choices={props.choices}
        value={isBusy ? pendingValue : props.value}
        onChange={choose}
      />
      <ErrorAlert error={error} explain={explain} />
    </div>
  );
}
