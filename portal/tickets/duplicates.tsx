import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { DeniedDangerNote } from "../danger/advice.tsx";
import { Card, Row, Rows } from "../ui/page.tsx";
import { describeDuplicate, StatusBadge, terms } from "./terms.tsx";
import { t } from "./words.ts";

/**
 * Lists the duplicates that were merged into a ticket. The staff get links to the duplicates, because the desk hides
 * them, and on a duplicate they get a link to the main ticket.
 */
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
          {items.map((duplicate) => (
            <Row
              key={duplicate.id}
              title={duplicate.title}
              href={isStaff ? `/app/tickets/${duplicate.id}` : undefined}
              aside={
                duplicate.status !== status && <StatusBadge status={duplicate.status} />
              }
            >
              {describeDuplicate(duplicate)}
              {duplicate.description !== duplicate.title && (
                <div class="prose">{duplicate.description}</div>
              )}
              <DeniedDangerNote ticket={duplicate} />
            </Row>
          ))}
        </Rows>
      )}
      {isStaff && <p class="form-text mb-0 d-print-none">{t.separateHelp}</p>}
    </Card>
  );
}
