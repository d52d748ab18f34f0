/** The statements of a payer's accounts. They cover the year in the URL, or all time if the URL has no year. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { type AccountStatement, download, type PayerAccount } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { appendPeriod, formatDay, formatMoney } from "../language/format.ts";
import { language } from "../language/language.ts";
import { ActionButton } from "../ui/button.tsx";
import { ControlledSelect } from "../ui/choice.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { describeBalance } from "./parts.tsx";
import { explain, lineKinds, t } from "./words.ts";

/** The number of years that the user can choose from. Invoices are usually kept for this long. */
const SELECTABLE_YEARS = 10;

export function Statements({ accounts }: { accounts: readonly PayerAccount[] }): VNode {
  const statements = accounts.flatMap((account) =>
    (account.balances.length > 1 ? account.balances : [account.balances[0]]).map(
      (balance) => ({ account, currency: balance?.currency, prepaid: balance?.prepaid }),
    ),
  );
  return (
    <>
      {statements.map(({ account, currency, prepaid = 0 }) => (
        <Card
          key={account.id + currency}
          title={
            statements.length > 1
              ? [account.address, currency].filter(Boolean).join(" · ")
              : t.statement
          }
        >
          <Statement id={account.id} currency={currency} />
          {currency && prepaid > 0 && (
            <p class="text-end mt-2 mb-0">
              {t.prepaid}: {formatMoney(prepaid, currency)}
            </p>
          )}
        </Card>
      ))}
    </>
  );
}

function Statement({
  id,
  currency,
}: {
  id: string;
  currency: string | undefined;
}): VNode {
  const {
    path,
    query: { year = "" },
    route,
  } = useLocation();
  const query = { currency, ...(year && { from: `${year}-01-01`, to: `${year}-12-31` }) };
  const statementQuery = useApi("/payer-accounts/{id}/statement", {
    path: { id },
    query,
  });
  const years = Array.from({ length: SELECTABLE_YEARS }, (_, yearsAgo) =>
    String(new Date().getFullYear() - yearsAgo),
  );
  return (
    <>
      <div class="d-flex flex-wrap align-items-end justify-content-between gap-2 mb-3">
        <ControlledSelect
          label={t.period}
          value={year}
          choices={[["", t.allTime], ...years.map((choice) => [choice, choice] as const)]}
          onChange={(next) => route(next ? `${path}?year=${next}` : path, true)}
        />
        <ActionButton
          explain={explain}
          onClick={() =>
            download(
              `${t.statement}${year && ` ${year}`}.pdf`,
              "get",
              "/payer-accounts/{id}/statement.pdf",
              {
                path: { id },
                query: { ...query, language: language() },
              },
            )
          }
        >
          {t.pdf}
        </ActionButton>
      </div>
      <WhenLoaded query={statementQuery}>
        {(statement) =>
          statement.lines.length === 0 && statement.closing === 0 ? (
            <p class="mb-0">{t.noLines}</p>
          ) : (
            <StatementLines statement={statement} />
          )
        }
      </WhenLoaded>
    </>
  );
}

const StatementLines = ({
  statement: { from, opening, lines, closing, reserved = 0, currency },
}: {
  statement: AccountStatement;
}): VNode => (
  <table class="table figures mb-0">
    <thead>
      <tr>
        <th>{t.entry}</th>
        <th class="figure-cell">{t.amount}</th>
        <th class="figure-cell d-none d-sm-table-cell">{t.balance}</th>
      </tr>
    </thead>
    <tbody>
      {from && (
        <tr>
          <td>{t.broughtForward}</td>
          <td class="figure-cell">{formatMoney(opening, currency)}</td>
          <td class="figure-cell d-none d-sm-table-cell">
            {formatMoney(opening, currency)}
          </td>
        </tr>
      )}
      {lines.map((line, index) => (
        <tr key={index}>
          <td>
            {line.corrects
              ? t.undone({ what: lineKinds[line.corrects] })
              : lineKinds[line.kind]}{" "}
            {line.number && <a href={`/app/invoices/${line.invoiceId}`}>{line.number}</a>}
            <div class="small text-body-secondary">
              {[
                formatDay(line.day),
                line.movedOn && t.movedOn({ day: formatDay(line.movedOn) }),
                appendPeriod(line.text, line.period),
                line.note,
              ]
                .filter(Boolean)
                .join(" · ")}
            </div>
            {line.failedAmount && (
              <strong class="small">
                {t.refundFailed({ sum: formatMoney(line.failedAmount, currency) })}
              </strong>
            )}
          </td>
          <td class="figure-cell">{formatMoney(line.amount, currency)}</td>
          <td class="figure-cell d-none d-sm-table-cell">
            {formatMoney(line.balance, currency)}
          </td>
        </tr>
      ))}
    </tbody>
    <tfoot>
      <tr>
        <td colSpan={3} class="text-end fw-semibold border-0">
          {reserved > 0 && (
            <div class="fw-normal">
              {t.reserved({ sum: formatMoney(reserved, currency) })}
            </div>
          )}
          {describeBalance(closing + reserved, currency)}
        </td>
      </tr>
    </tfoot>
  </table>
);
