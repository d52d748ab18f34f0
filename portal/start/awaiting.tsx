import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import {
  appendPeriod,
  formatDateTime,
  formatDay,
  formatMoney,
} from "../language/format.ts";
import { getSubjectPath } from "../notifications/subjects.ts";
import { usePerson } from "../shell/person.ts";
import { Badge, Row } from "../ui/page.tsx";
import { t, toDo } from "./words.ts";

/** Lists what the user has to pay, answer or accept, as rows of a to-do list. */
export function AwaitingRows({ items }: { items: Start["awaiting"] }): VNode {
  const zone = usePerson().building?.timeZone;
  // Keep the API's order of types, which is by urgency. Within a type, sort by deadline (`until`).
  const typeOrder = items.map(({ type }) => type);
  const sorted = items.toSorted(
    (a, b) =>
      typeOrder.indexOf(a.type) - typeOrder.indexOf(b.type) ||
      (a.until ?? "").localeCompare(b.until ?? ""),
  );
  return (
    <>
      {sorted.map(({ type, id, status, title, period, until, toPay, isPaid }) => (
        <Row
          key={id}
          title={isPaid ? toDo.paid : toDo[status === "delivered" ? status : type]}
          href={getSubjectPath({ type, id })}
          aside={
            toPay &&
            !isPaid && (
              <>
                {status === "overdue" && <Badge tone="danger">{t.overdue}</Badge>}
                <strong>{formatMoney(toPay.amount, toPay.currency)}</strong>
              </>
            )
          }
        >
          {appendPeriod(title, period)}
          {until &&
            !isPaid &&
            ` · ${t.until({ when: (type === "invoice" ? formatDay : formatDateTime)(until, zone) })}`}
        </Row>
      ))}
    </>
  );
}
