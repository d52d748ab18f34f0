import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { Denial } from "../danger/advice.tsx";
import { Card, Row, Rows } from "../ui/page.tsx";
import { describeDuplicate, Status, terms } from "./terms.tsx";
import { t } from "./words.ts";

/** What was merged into a ticket. For staff it is also the way to these duplicates, which the desk hides, and back. */
export function Duplicates({
  ticket,
  isStaff,
}: {
  ticket: Ticket;
  isStaff: boolean;
}): VNode | null {
  const { status, duplicates: items = [] } = ticket;
  const mergedInto = isStaff && ticket.mergedInto;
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
              href={isStaff ? `/app/tickets/${one.id}` : undefined}
              aside={one.status !== status && <Status of={one.status} />}
            >
              {describeDuplicate(one)}
              {one.description !== one.title && (
                <div class="prose">{one.description}</div>
              )}
              <Denial of={one} />
            </Row>
          ))}
        </Rows>
      )}
      {isStaff && <p class="form-text mb-0 d-print-none">{t.separateHelp}</p>}
    </Card>
  );
}
