import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { Card, Row, Rows } from "../ui/page.tsx";
import { describeDuplicate, Status, terms } from "./terms.tsx";
import { t } from "./words.ts";

type Duplicate = NonNullable<Ticket["duplicates"]>[number];

export const useDuplicates = (id: string, isStaff: boolean): Duplicate[] =>
  useApi("/tickets/{id}/duplicates", { path: { id } }, { enabled: isStaff }).data
    ?.items ?? [];

/** For staff: the way from a main ticket to its duplicates, which the desk hides, and back. */
export function Duplicates({
  ticket: { id, mergedInto, status },
}: {
  ticket: Ticket;
}): VNode | null {
  const items = useDuplicates(id, true);
  if (!mergedInto && items.length === 0) return null;
  return (
    <Card title={mergedInto ? t.mainTicket : t.duplicates}>
      {mergedInto ? (
        <p>
          <a href={`/app/tickets/${mergedInto.id}`}>
            {terms.numbered({ number: mergedInto.number })}
          </a>
        </p>
      ) : (
        <Rows>
          {items.map((one) => (
            <Row
              key={one.id}
              title={one.title}
              href={`/app/tickets/${one.id}`}
              aside={one.status !== status && <Status of={one.status} />}
            >
              {describeDuplicate(one)}
              {one.description !== one.title && (
                <div class="prose">{one.description}</div>
              )}
            </Row>
          ))}
        </Rows>
      )}
      <p class="form-text mb-0 d-print-none">{t.separateHelp}</p>
    </Card>
  );
}
