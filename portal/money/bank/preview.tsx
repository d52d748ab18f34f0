/** What a statement holds. */
import type { VNode } from "preact";
import type { BankStatement } from "../../api/api.ts";
import { ClosedNotice } from "../../invoices/closed-notice.tsx";
import { day, money } from "../../language/format.ts";
import { Differences } from "./differences.tsx";
import { columns, t } from "./words.ts";

/** The API takes no longer name of a file. */
export const LONGEST_NAME = 100;

export interface Props {
  of: BankStatement;
  currency: string | null;
}

export function Span({
  of: { from, to, openingBalance, closingBalance },
  currency,
}: Props): VNode | null {
  if (!from || !to) return null;
  const balances = currency
    ? [
        openingBalance !== undefined && t.opens({ sum: money(openingBalance, currency) }),
        closingBalance !== undefined &&
          t.closes({ sum: money(closingBalance, currency) }),
      ]
    : [];
  return (
    <div class="text-body">
      {[from === to ? day(to) : `${day(from)} – ${day(to)}`, ...balances]
        .filter(Boolean)
        .join(" · ")}
    </div>
  );
}

/** @param isBrief the entries are folded away */
export function Preview({ of, currency, isBrief }: Props & { isBrief?: boolean }): VNode {
  const { transfers, debits, fresh, freshDebits = 0, reading, preview = [] } = of;
  const { beforeFirstDay = 0, warnings } = of;
  const known = transfers + debits - fresh - freshDebits - beforeFirstDay;
  const skipped = [...(reading?.otherAccounts ?? []), ...(reading?.otherFiles ?? [])];
  return (
    <>
      <Span of={of} currency={currency} />
      <p>
        {t.fresh({ credits: fresh, debits: freshDebits })}{" "}
        {known > 0 && t.known({ count: known })}{" "}
        {beforeFirstDay > 0 && t.beforeFirstDay({ count: beforeFirstDay })}{" "}
        {reading?.pending ? t.pending({ count: reading.pending }) : null}
      </p>
      <ClosedNotice
        on={
          preview.length < fresh + freshDebits
            ? of.from
            : preview.map((one) => one.day).sort()[0]
        }
      />
      {reading?.balanced === false && <p class="alert alert-warning">{t.unbalanced}</p>}
      {warnings && currency && (
        <div class="alert alert-warning">
          <Differences of={warnings} currency={currency} />
        </div>
      )}
      {skipped.length > 0 && (
        <p class="alert alert-warning">{t.skipped({ names: skipped.join(", ") })}</p>
      )}
      {preview.length > 0 &&
        (isBrief ? (
          <details>
            <summary>{t.entries}</summary>
            <Entries of={of} />
          </details>
        ) : (
          <Entries of={of} />
        ))}
    </>
  );
}

function Entries({
  of: { preview = [], fresh, freshDebits = 0 },
}: Pick<Props, "of">): VNode {
  return (
    <table class="table figures mb-0">
      <thead>
        <tr>
          <th>{preview.length < fresh + freshDebits ? t.firstEntries : t.entries}</th>
          <th class="figure-cell">{columns.amount}</th>
        </tr>
      </thead>
      <tbody>
        {preview.map((one, at) => (
          <tr key={at}>
            <td>
              {one.name}
              <div class="small text-body-secondary">
                {day(one.day)} · {one.text}
              </div>
            </td>
            <td class="figure-cell">{money(one.amount, one.currency)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
