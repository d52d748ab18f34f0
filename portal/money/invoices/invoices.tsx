/** The building's invoices: the open ones, those of a month, or those that a search finds among all. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { Input } from "../../api/api.ts";
import { useAll } from "../../api/hooks.ts";
import { localDay, today } from "../../invoices/fields.tsx";
import { UNPAID } from "../../invoices/parts.tsx";
import { withQuery } from "../../shell/address.ts";
import { useBuilding } from "../../shell/person.ts";
import { Choice } from "../../ui/choice.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { daysLater, firstOfMonth, periodName } from "../calendar.ts";
import { Frame } from "../frame.tsx";
import { InvoiceTable } from "./table.tsx";
import { shown, t } from "./words.ts";

const MONTHS = 24;

export default function Invoices(): VNode {
  const { path, query, route } = useLocation();
  const { find = "" } = query;
  const now = today(useBuilding().timeZone);
  const months = Array.from({ length: MONTHS }, (_, ago) =>
    firstOfMonth(now, -ago).slice(0, 7),
  );
  const month = months.find((one) => one === query.month);
  const status =
    query.status === "overdue" || query.status === "draft" ? query.status : "unpaid";

  function search(event: SubmitEvent): void {
    event.preventDefault();
    route(
      withQuery(path, {
        find: String(
          new FormData(event.currentTarget as HTMLFormElement).get("find"),
        ).trim(),
      }),
      true,
    );
  }

  return (
    <Frame wide>
      {() => (
        <>
          <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
            <Choice
              label={t.show}
              value={find ? "" : (month ?? status)}
              choices={[
                ...(find ? [["", t.found] as const] : []),
                ...Object.entries(shown),
                ...months.map(
                  (one) => [one, t.issuedIn({ month: periodName(one) })] as const,
                ),
              ]}
              onChange={(next) =>
                route(
                  withQuery(path, next in shown ? { status: next } : { month: next }),
                  true,
                )
              }
            />
            <form class="d-flex gap-2 me-auto" onSubmit={search}>
              <input
                key={find === ""}
                class="form-control"
                type="search"
                name="find"
                aria-label={t.numberOrName}
                placeholder={t.numberOrName}
                defaultValue={find}
                maxLength={100}
              />
              <button type="submit" class="btn btn-secondary text-nowrap">
                {t.find}
              </button>
            </form>
            <a class="btn btn-primary" href="/app/money/invoices/new">
              {t.write}
            </a>
          </div>
          {find ? <Found q={find} /> : <Chosen status={status} month={month} />}
        </>
      )}
    </Frame>
  );
}

const Found = ({ q }: { q: string }): VNode => (
  <Listed
    from={useAll("/invoices", { query: { buildingId: useBuilding().id, q } })}
    empty={t.none}
  >
    {(items) => <InvoiceTable of={items} />}
  </Listed>
);

function Chosen({
  status,
  month,
}: {
  status: keyof typeof shown;
  month: string | undefined;
}): VNode {
  const { id: buildingId, timeZone } = useBuilding();
  // A day more on each side covers the month in every time zone.
  const filter: Input<"get", "/invoices">["query"] = month
    ? {
        issuedFrom: `${daysLater(`${month}-01`, -1)}T00:00:00Z`,
        issuedTo: `${daysLater(firstOfMonth(month, 1), 1)}T00:00:00Z`,
      }
    : { kind: "invoice", status: status === "unpaid" ? UNPAID : [status] };
  const list = useAll("/invoices", { query: { buildingId, ...filter } });
  const data = list.data?.filter(
    ({ issuedAt }) => !month || localDay(issuedAt ?? "", timeZone).startsWith(month),
  );
  return (
    <Listed from={{ ...list, data }} empty={t.none}>
      {(items) => <InvoiceTable of={items} />}
    </Listed>
  );
}
