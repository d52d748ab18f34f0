import type { VNode } from "preact";
import { t } from "../danger/words.ts";
import type { FormValues } from "../ui/form.tsx";
import { terms } from "./terms.tsx";

interface Row {
  id: string;
  number: number;
  title: string;
  danger?: { name: string } | null;
}

/** Names the dangers among some tickets. The form's field `dangerIds` then has the ids of these tickets. */
export function DangerList({
  tickets,
  text = t.leaveDesk,
}: {
  tickets: readonly Row[];
  text?: string;
}): VNode | null {
  const dangers = tickets.filter(({ danger }) => danger);
  if (dangers.length === 0) return null;
  return (
    <div class="alert alert-danger" role="alert">
      {text}
      <ul class="mb-0">
        {dangers.map(({ id, number, title, danger }) => (
          <li key={id}>
            <strong>{danger?.name}</strong> · {terms.numbered({ number })}: {title}
            <input type="hidden" name="dangerIds" value={id} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Returns the ids of the tickets that a `DangerList` has named, or undefined if it has named none. */
export const readDangerIds = ({ has, getAll }: FormValues): string[] | undefined =>
  has("dangerIds") ? getAll("dangerIds") : undefined;
