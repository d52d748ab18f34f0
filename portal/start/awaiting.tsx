import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { day, moment, money, withPeriod } from "../language/format.ts";
import { pathOf } from "../notifications/subjects.ts";
import { usePerson } from "../shell/person.ts";
import { Badge, Row, Rows } from "../ui/page.tsx";
import { Section } from "./section.tsx";
import { t, toDo } from "./words.ts";

export function Awaiting({ of }: { of: Start["awaiting"] }): VNode | null {
  const zone = usePerson().building?.timeZone;
  if (of.length === 0) return null;
  // The kinds come in the order of their urgency. Within each, the next deadline is first.
  const kinds = of.map(({ type }) => type);
  const sorted = of.toSorted(
    (a, b) =>
      kinds.indexOf(a.type) - kinds.indexOf(b.type) ||
      (a.until ?? "").localeCompare(b.until ?? ""),
  );
  return (
    <Section title={t.awaiting}>
      <Rows>
        {sorted.map(({ type, id, status, title, period, until, toPay }) => (
          <Row
            key={id}
            title={toDo[status === "delivered" ? status : type]}
            href={pathOf({ type, id })}
            aside={
              toPay && (
                <>
                  {status === "overdue" && <Badge tone="danger">{t.overdue}</Badge>}
                  <strong>{money(toPay.amount, toPay.currency)}</strong>
                </>
              )
            }
          >
            {withPeriod(title, period)}
            {until &&
              ` · ${t.until({ when: (type === "invoice" ? day : moment)(until, zone) })}`}
          </Row>
        ))}
      </Rows>
    </Section>
  );
}
