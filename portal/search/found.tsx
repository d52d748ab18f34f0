/** What staff find by name or number in all their buildings, beside the texts of the search index. */

import type { ComponentChildren, VNode } from "preact";
import type { Answer, Ticket } from "../api/api.ts";
import { money, withPeriod } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { inBuilding, withQuery } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { useBuildingNames } from "../shell/scope.tsx";
import { statuses, terms } from "../tickets/terms.tsx";
import { Empty } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { HitRow } from "./hit.tsx";
import { t } from "./words.ts";

type Found = Answer<"get", "/find">;

const join = (...parts: (string | false | null)[]): string =>
  parts.filter(Boolean).join(" · ");

const GROUPS = ["households", "payers", "invoices", "tickets", "texts"] as const;

const countHits = (found: Found): number =>
  GROUPS.reduce((sum, name) => sum + found[name].items.length, 0);

/** The hits whose ids pass. The note that a group has more stays with its last hit. */
function filterHits(found: Found, passes: (id: string) => boolean): Found {
  const isKept = (hit: { id: string } | { unitId: string }): boolean =>
    passes("id" in hit ? hit.id : hit.unitId);
  const groups = GROUPS.map((name) => {
    const { items, isMore } = found[name];
    const kept = items.filter(isKept);
    return [name, { items: kept, isMore: isMore && kept.at(-1) === items.at(-1) }];
  });
  return { ...found, ...Object.fromEntries(groups) };
}

/** Where a person, a flat or a number fits, what only resembles it is folded away. */
export function FoundGroups({ of, q }: { of: Found; q: string }): VNode {
  const others = of.texts.items.filter(
    ({ id }) => !of.tickets.items.some((one) => one.id === id),
  );
  const all = { ...of, texts: { ...of.texts, items: others } };
  const isAnswer = (id: string): boolean =>
    of.exact.length === 0 || of.exact.includes(id);
  const looser = filterHits(all, (id) => !isAnswer(id));
  const count = countHits(looser);
  return (
    <>
      {of.incomplete && <p class="alert alert-warning">{t.incomplete}</p>}
      {countHits(all) === 0 && <Empty>{t.nothing}</Empty>}
      <Groups of={filterHits(all, isAnswer)} q={q} />
      {count > 0 && (
        <details key={q}>
          <summary class="py-2 mb-2 text-body-secondary">{t.looser({ count })}</summary>
          <Groups of={looser} q={q} />
        </details>
      )}
    </>
  );
}

function Groups({ of, q }: { of: Found; q: string }): VNode {
  const { households, payers, invoices, tickets, texts } = of;
  const nameBuilding = useBuildingNames();
  const hasSeveral = usePerson().buildings.length > 1;
  const where = ({ buildingId }: { buildingId: string | null }): string | false =>
    hasSeveral && nameBuilding(buildingId);
  return (
    <>
      <Group title={t.flats} of={households}>
        {(flat) => <Household key={flat.unitId} of={flat} building={where(flat)} />}
      </Group>
      <Group title={t.payers} of={payers}>
        {(payer) => (
          <Row key={payer.id} href={`/app/money/payers/${payer.id}`} title={payer.name}>
            {join(where(payer), payer.address.replaceAll("\n", ", "))}
          </Row>
        )}
      </Group>
      <Group
        title={t.tickets}
        of={tickets}
        all={withQuery("/app/desk", {
          text: q.replace(/^\D{1,4}(?=\d+$)/, ""),
          status: "all",
          everywhere: "1",
        })}
      >
        {(ticket) => (
          <Row key={ticket.id} href={`/app/tickets/${ticket.id}`} title={ticket.title}>
            {join(
              terms.numbered({ number: ticket.number }),
              where(ticket),
              ticket.unitName,
              statuses[ticket.status as Ticket["status"]],
              ticket.mergedInto && terms.mergedInto(ticket.mergedInto),
            )}
          </Row>
        )}
      </Group>
      <Group title={t.invoices} of={invoices}>
        {(invoice) => (
          <Row
            key={invoice.id}
            href={`/app/invoices/${invoice.id}`}
            title={invoice.number ?? t.draft}
          >
            {join(
              where(invoice),
              withPeriod(invoice.buyer.name, invoice.period),
              money(invoice.total, invoice.currency),
            )}
          </Row>
        )}
      </Group>
      <Group title={t.texts} of={texts} all={withQuery("/app/search", { q, texts: "1" })}>
        {(hit) => <HitRow key={hit.id} of={hit} building={where(hit)} />}
      </Group>
    </>
  );
}

function Group<T>(props: {
  title: string;
  of: { items: readonly T[]; isMore: boolean };
  /** The address of the whole list. */
  all?: string;
  children: (item: T) => ComponentChildren;
}): VNode | null {
  const { items, isMore } = props.of;
  if (items.length === 0) return null;
  return (
    <section>
      <h2 class="h5">{props.title}</h2>
      <Rows>
        {items.map(props.children)}
        {isMore && (
          <li class="list-group-item">
            {props.all ? <a href={props.all}>{t.showAll}</a> : t.narrow}
          </li>
        )}
      </Rows>
    </section>
  );
}

function Household({
  of,
  building,
}: {
  of: Found["households"]["items"][number];
  building: string | false;
}): VNode {
  const { buildingId, unitId, unitName, people } = of;
  return (
    <Row
      title={
        <a href={`/app/people/${buildingId}/${unitId}`}>{join(building, unitName)}</a>
      }
      aside={
        <a
          class="btn btn-sm btn-secondary"
          href={inBuilding(buildingId, `/app/desk/new?unit=${unitId}`)}
        >
          {t.record}
        </a>
      }
    >
      {people.map(({ name, email, phone }, at) => (
        <div key={at} class="d-flex align-items-center gap-2 mt-1 text-body">
          <Avatar name={name ?? email ?? ""} isSmall />
          {join(name ?? email, phone)}
        </div>
      ))}
    </Row>
  );
}
