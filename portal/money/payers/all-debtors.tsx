/**
 * Lists the debtors of all buildings. At first, only the worst debtors are loaded. The rest are loaded when the user
 * sorts, filters or asks for all.
 */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type ResponseBody } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { saveCsv } from "../../data-table/save-csv.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { texts } from "../../language/texts.ts";
import { withQuery } from "../../shell/address.ts";
import { useScope } from "../../shell/scope.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { EmptyState, WhenLoaded } from "../../ui/loaded.tsx";
import { IssuingNotice } from "./no-debtors.tsx";
import { PrintDueLetters } from "./remind-many.tsx";
import { type PayerRow, PayerTable, usePayerColumns } from "./table.tsx";
import { filterLabels, t as payerTexts } from "./words.ts";

const t = texts("money/debtors");

const MAX_ROWS = 5_000;

type Debtors = ResponseBody<"get", "/debtors">;

const toRows = ({ items }: Debtors): PayerRow[] =>
  items.map(({ accountId, units, ...debt }) => ({
    ...debt,
    id: accountId,
    flats: units,
  }));

export function AllDebtors(): VNode {
  const { path, query, route } = useLocation();
  const { date, q, sort, all: showAll, show } = query;
  const overdue = show === "overdue";
  const { managedBuildings } = useScope();
  const debtorsQuery = useApi(
    "/debtors",
    { query: { date, overdue, limit: q || sort || showAll ? MAX_ROWS : undefined } },
    { keepsPrevious: true, pollWhile: ({ isIssuing }) => isIssuing },
  );
  const columns = usePayerColumns();
  const label = date ? `${t.debtors} ${date}` : t.debtors;
  const loadAll = async (): Promise<PayerRow[]> =>
    toRows(await api.get("/debtors", { query: { date, overdue, limit: MAX_ROWS } }));
  const buildRemoteOptions = ({ items, count }: Debtors) => ({
    count: t.first({ rows: items.length, total: count }),
    sortable: columns.map(({ id }) => id),
    hasFilter: true as const,
    isPartial: true,
    loadAll,
    exportAll: async () => saveCsv(label, columns, await loadAll()),
  });
  return (
    <>
      <div class="d-flex flex-wrap align-items-end gap-2 mb-3 d-print-none">
        <ControlledSelect
          label={payerTexts.show}
          value={overdue ? "overdue" : "debt"}
          choices={[
            ["debt", filterLabels.debt],
            ["overdue", filterLabels.overdue],
          ]}
          onChange={(next) => route(withQuery(path, { ...query, show: next }), true)}
        />
        <label class="small me-auto">
          {t.on}
          <input
            class="form-control mt-1"
            type="date"
            min="2000-01-01"
            max="2999-12-31"
            value={date ?? ""}
            onChange={({ currentTarget }) =>
              currentTarget.validity.valid &&
              route(withQuery(path, { ...query, date: currentTarget.value }), true)
            }
          />
        </label>
        {!date && <PrintDueLetters buildingIds={managedBuildings.map(({ id }) => id)} />}
      </div>
      {date && debtorsQuery.data && (
        <p class="d-none d-print-block">{t.asOf({ day: formatDay(date) })}</p>
      )}
      {debtorsQuery.data?.isIssuing && <IssuingNotice />}
      <WhenLoaded query={debtorsQuery}>
        {(debtors) =>
          debtors.count === 0 ? (
            !debtors.isIssuing && (
              <EmptyState>
                {overdue ? payerTexts.noneOverdue : payerTexts.noDebtors}
              </EmptyState>
            )
          ) : (
            <>
              {debtors.totals.map(({ currency, open, overdue }) => (
                <p key={currency}>
                  {(show === "overdue" ? t.overdueTotal : t.total)({
                    open: formatMoney(open, currency),
                    overdue: formatMoney(overdue, currency),
                  })}
                </p>
              ))}
              {debtors.count > MAX_ROWS && (
                <p class="alert alert-warning">{t.cut({ rows: MAX_ROWS })}</p>
              )}
              <PayerTable
                label={label}
                rows={toRows(debtors)}
                isPast={Boolean(date)}
                {...(debtors.items.length < Math.min(debtors.count, MAX_ROWS) && {
                  remote: buildRemoteOptions(debtors),
                })}
              />
              {debtors.items.length < Math.min(debtors.count, MAX_ROWS) && (
                <a
                  class="btn btn-secondary"
                  href={withQuery(path, { ...query, all: "1" })}
                >
                  {t.showAll}
                </a>
              )}
            </>
          )
        }
      </WhenLoaded>
    </>
  );
}
