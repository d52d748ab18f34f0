/** Who owes, overdue payers first; or any payer, by name. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { useApi, useList } from "../../api/hooks.ts";
import { standing } from "../../invoices/parts.tsx";
import { t as invoices } from "../../invoices/words.ts";
import { day, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { Choice } from "../../ui/choice.tsx";
import { Empty, Listed, Loaded } from "../../ui/loaded.tsx";
import { Badge, Card, Facts, Row, Rows } from "../../ui/page.tsx";
import { Frame } from "../frame.tsx";
import { t as sheets } from "../sheets/words.ts";
import { UndecidedLinks } from "./links.tsx";
import { shown, t } from "./words.ts";

export default function Payers(): VNode {
  const {
    path,
    query: { q = "", show = q ? "all" : "debt" },
    route,
  } = useLocation();

  function search(event: SubmitEvent): void {
    event.preventDefault();
    const name = String(
      new FormData(event.currentTarget as HTMLFormElement).get("q"),
    ).trim();
    route(`${path}?${new URLSearchParams({ show: "all", q: name })}`, true);
  }

  return (
    <Frame>
      {() => (
        <>
          <UndecidedLinks />
          <div class="d-flex flex-wrap align-items-end justify-content-between gap-2 mb-3">
            <Choice
              label={t.show}
              value={show}
              choices={Object.entries(shown)}
              onChange={(next) => route(`${path}?show=${next}`, true)}
            />
            <form class="d-flex gap-2" onSubmit={search}>
              <input
                key={show}
                class="form-control"
                type="search"
                name="q"
                aria-label={t.name}
                placeholder={t.name}
                defaultValue={q}
                maxLength={100}
              />
              <button type="submit" class="btn btn-secondary">
                {t.search}
              </button>
            </form>
          </div>
          {show === "debt" ? (
            <Debtors />
          ) : (
            <Accounts q={q} inCredit={show === "credit"} />
          )}
          <a class="btn btn-secondary mt-3" href="/app/money/opening-balances">
            {sheets.importBalances}
          </a>
        </>
      )}
    </Frame>
  );
}

function Debtors(): VNode {
  const { id, timeZone } = useBuilding();
  return (
    <Loaded from={useApi("/buildings/{id}/debtors", { path: { id } })}>
      {({ items, totals }) =>
        items.length === 0 ? (
          <Empty>{t.noDebtors}</Empty>
        ) : (
          <>
            {totals.map(({ currency, open, overdue }) => (
              <Card key={currency}>
                <Facts
                  of={[
                    [t.owed, <strong key="owed">{money(open, currency)}</strong>],
                    [invoices.overdue, money(overdue, currency)],
                  ]}
                />
              </Card>
            ))}
            <Rows>
              {items.map((one) => (
                <Row
                  key={one.accountId + one.currency}
                  title={one.name}
                  href={`/app/money/payers/${one.accountId}`}
                  aside={
                    <>
                      {one.overdue > 0 && (
                        <Badge tone="danger">
                          {t.overdue({ sum: money(one.overdue, one.currency) })}
                        </Badge>
                      )}
                      <strong>{money(one.open, one.currency)}</strong>
                    </>
                  }
                >
                  {[
                    one.address,
                    one.oldestDueAt &&
                      invoices.dueOn({ day: day(one.oldestDueAt, timeZone) }),
                    one.reminders > 0 && t.reminders({ count: one.reminders }),
                  ]
                    .filter(Boolean)
                    .join(" · ")}
                </Row>
              ))}
            </Rows>
          </>
        )
      }
    </Loaded>
  );
}

function Accounts({ q, inCredit }: { q: string; inCredit: boolean }): VNode {
  const accounts = useList("/buildings/{id}/payer-accounts", {
    path: { id: useBuilding().id },
    query: { q: q || undefined, has: inCredit ? "credit" : undefined },
  });
  return (
    <Listed from={accounts} empty={t.nobody}>
      {(items) => (
        <Rows>
          {items.map(({ id, name, address, balances }) => (
            <Row
              key={id}
              title={name}
              href={`/app/money/payers/${id}`}
              aside={
                balances
                  .map(({ balance, prepaid, currency }) =>
                    standing(balance + prepaid, currency),
                  )
                  .join(", ") || invoices.settled
              }
            >
              {address}
            </Row>
          ))}
        </Rows>
      )}
    </Listed>
  );
}
