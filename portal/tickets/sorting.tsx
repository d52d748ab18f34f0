/** A ticket's assignee, priority and category. */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { api, type Ticket } from "../api/api.ts";
import { useAction, useAll } from "../api/hooks.ts";
import { Choice } from "../ui/choice.tsx";
import type { Choices } from "../ui/fields.tsx";
import { Problem } from "../ui/problem.tsx";
import { tell } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { categories, priorities } from "./terms.tsx";
import { explain, t } from "./words.ts";

export function Sorting({ ticket }: { ticket: Ticket }): VNode {
  const { assigneeId, assigneeName, buildingId } = ticket;
  const path = { id: ticket.id };
  const staff = useAll("/members", { query: { buildingId, staff: true } }).data ?? [];
  const people = new Map(staff.map(({ userId, displayName }) => [userId, displayName]));
  if (assigneeId && assigneeName) people.set(assigneeId, assigneeName);
  return (
    <div class="sorting">
      <Saved
        label={t.assignee}
        value={assigneeId ?? ""}
        choices={[["", t.nobody], ...people]}
        save={(to) =>
          api.post("/tickets/{id}/assign", { path, body: { assigneeId: to || null } })
        }
      />
      <Saved
        label={t.priority}
        value={ticket.priority}
        choices={Object.entries(priorities)}
        save={(to) =>
          api.patch("/tickets/{id}", {
            path,
            body: { priority: to as Ticket["priority"] },
          })
        }
      />
      <Saved
        label={t.category}
        value={ticket.category}
        choices={Object.entries(categories)}
        save={(to) =>
          api.patch("/tickets/{id}", {
            path,
            body: { category: to as Ticket["category"] },
          })
        }
      />
    </div>
  );
}

/** Saves at once. Arrow keys choose faster than that, so the last choice is saved after the one under way. */
function Saved(props: {
  label: string;
  value: string;
  choices: Choices;
  save: (value: string) => Promise<unknown>;
}): VNode {
  const { run, isBusy, error } = useAction();
  const wanted = useRef(props.value);
  const [shown, setShown] = useState(props.value);
  async function choose(value: string): Promise<void> {
    wanted.current = value;
    setShown(value);
    if (!(await run(() => props.save(value)))) return;
    if (wanted.current === value) tell(common.saved);
    else await choose(wanted.current);
  }
  return (
    <div>
      <Choice
        label={props.label}
        choices={props.choices}
        value={isBusy ? shown : props.value}
        onChange={choose}
      />
      <Problem error={error} explain={explain} />
    </div>
  );
}
