import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { day, moment, money, withPeriod } from "../language/format.ts";
import { pathOf } from "../notifications/subjects.ts";
import { usePerson } from "../shell/person.ts";
import { Badge, Row } from "../ui/page.tsx";
import { t, toDo } from "./words.ts";

/** The rows of what the person has to pay, answer or accept. */
export function Awaiting({ of }: { of: Start["awaiting"] }): VNode {
  const zone = usePerson().building?.timeZone;
  // The kinds come in the order of their urgency. Within each, the next deadline is first.
  const kinds = of.map(({ type }) => type);
  const sorted = of.toSorted(
    (a, b) =>
      kinds.indexOf(a.type) - kinds.indexOf(b.type) ||
      (a.until ?? "").localeCompare(b.until ?? ""),
  );
  return (
    <>
      {sorted.map(({ type, id, status, title, period, until, toPay, isPaid }) => (
        <Row
          key={id}
          title={isPaid ? toDo.paid : toDo[status === "delivered" ? status : type]}
          href={pathOf({ type, id })}
          aside={
            toPay &&
            !isPaid && (
              <>
                {status === "overdue" && <Badge tone="danger">{t.overdue}</Badge>}
                <strong>{money(toPay.amount, toPay.currency)}</strong>
              </>
            )
          }
        >
          {withPeriod(title, period)}
          {until &&
            !isPaid &&
            ` · ${t.until({ when: (type === "invoice" ? day : moment)(until, zone) })}`}
        </Row>
      ))}
    </>
  );
}
