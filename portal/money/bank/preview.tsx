/** Shows the period, the balances and the entries of a bank statement. */
import type { VNode } from "preact";
import type { BankStatement } from "../../api/api.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import { formatDay, formatMoney } from "../../language/format.ts";
import { Differences } from "./differences.tsx";
import { columns, t } from "./words.ts";

/** The maximum length of a file name that the API accepts. */
export const MAX_FILE_NAME_LENGTH = 100;

export interface Props {
  statement: BankStatement;
  currency: string | null;
}

export function StatementPeriod({
  statement: { from, to, openingBalance, closingBalance },
  currency,
}: Props): VNode | null {
  if (!from || !to) return null;
  const balances = currency
    ? [
        openingBalance !== undefined &&
          t.opens({ sum: formatMoney(openingBalance, currency) }),
        closingBalance !== undefined &&
          t.closes({ sum: formatMoney(closingBalance, currency) }),
      ]
    : [];
  return (
    <div class="text-body">
      {[
        from === to ? formatDay(to) : `${formatDay(from)} – ${formatDay(to)}`,
        ...balances,
      ]
        .filter(Boolean)
        .join(" · ")}
    </div>
  );
}

/**
 * Shows what importing a bank statement would book, with any warnings.
 * @param isBrief whether the list of entries starts collapsed
 */
export function Preview({
  statement,
  currency,
  isBrief,
}: Props & { isBrief?: boolean }): VNode {
  const { transfers, debits, fresh, freshDebits = 0, reading, preview = [] } = statement;
  const { beforeFirstDay = 0, warnings } = statement;
  const alreadyImportedCount = transfers + debits - fresh - freshDebits - beforeFirstDay;
  const skippedNames = [
    ...(reading?.otherAccounts ?? []),
    ...(reading?.otherFiles ?? []),
  ];
  return (
    <>
      <StatementPeriod statement={statement} currency={currency} />
      <p>
        {t.fresh({ credits: fresh, debits: freshDebits })}{" "}
        {alreadyImportedCount > 0 && t.known({ count: alreadyImportedCount })}{" "}
        {beforeFirstDay > 0 && t.beforeFirstDay({ count: beforeFirstDay })}{" "}
        {reading?.pending ? t.pending({ count: reading.pending }) : null}
      </p>
      <ClosedPeriodNotice
        date={
          preview.length < fresh + freshDebits
            ? statement.from
            : preview.map((entry) => entry.day).sort()[0]
        }
      />
      {reading?.balanced === false && <p class="alert alert-warning">{t.unbalanced}</p>}
      {warnings && currency && (
        <div class="alert alert-warning">
          <Differences warnings={warnings} currency={currency} />
        </div>
      )}
      {skippedNames.length > 0 && (
        <p class="alert alert-warning">{t.skipped({ names: skippedNames.join(", ") })}</p>
      )}
      {preview.length > 0 &&
        (isBrief ? (
          <details>
            <summary>{t.entries}</summary>
            <Entries statement={statement} />
          </details>
        ) : (
          <Entries statement={statement} />
        ))}
    </>
  );
}

function Entries({
  statement: { preview = [], fresh, freshDebits = 0 },
}: Omit<Props, "currency">): VNode {
  return (
    <table class="table figures mb-0">
      <thead>
        <tr>
          <th>{preview.length < fresh + freshDebits ? t.firstEntries : t.entries}</th>
          <th class="figure-cell">{columns.amount}</th>
        </tr>
      </thead>
      <tbody>
        {preview.map((entry, index) => (
          <tr key={index}>
            <td>
              {entry.name}
              <div class="small text-body-secondary">
                {formatDay(entry.day)} · {entry.text}
              </div>
            </td>
            <td class="figure-cell">{formatMoney(entry.amount, entry.currency)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
