/** The upload of the bank's statement, which is tried before it is booked. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type BankStatement } from "../../api/api.ts";
import { useApi, useList } from "../../api/hooks.ts";
import { ClosedNotice } from "../../invoices/closed-notice.tsx";
import { day, moment, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { TableImport } from "../../tables/table-import.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { Badge, Heading, Row, Rows } from "../../ui/page.tsx";
import { tell } from "../../ui/toast.tsx";
import { Frame, SetUpFirst } from "../frame.tsx";
import { t as all } from "../words.ts";
import { Differences } from "./differences.tsx";
import { Opening } from "./opening.tsx";
import { columns, explain, t } from "./words.ts";

const LONGEST_NAME = 100;

export default function Statements(): VNode {
  return (
    <Frame>
      {({ iban, currency }) =>
        iban ? <Upload currency={currency} /> : <SetUpFirst>{t.needsIban}</SetUpFirst>
      }
    </Frame>
  );
}

function Upload({ currency }: { currency: string | null }): VNode {
  const { id } = useBuilding();
  const { route } = useLocation();
  const path = { id };
  // `Opening` says that the opening balance is missing.
  const gaps =
    useApi("/buildings/{id}/bank-account", { path }).data?.differences.filter(
      ({ from }) => from,
    ) ?? [];
  return (
    <>
      <TableImport
        request={(file, query) =>
          api.post("/buildings/{id}/statements", {
            path,
            file,
            query: { ...query, name: file.name.slice(-LONGEST_NAME) },
          })
        }
        columns={columns}
        several={["text"]}
        accept=""
        help={t.fileHelp}
        submit={t.bookStatement}
        explain={explain}
        onDone={() => {
          tell(t.statementBooked);
          route("/app/money/transfers");
        }}
      >
        {(preview) => <Preview of={preview} currency={currency} />}
      </TableImport>
      {currency && <Opening currency={currency} />}
      <Heading text={t.uploaded} />
      {currency && gaps.length > 0 && (
        <div class="alert alert-warning">
          <Differences of={gaps} currency={currency} />
        </div>
      )}
      <Listed
        from={useList("/buildings/{id}/statements", { path })}
        empty={all.neverRead}
      >
        {(items) => (
          <Rows>
            {items.map((one) => (
              <Uploaded key={one.id} of={one} currency={currency} />
            ))}
          </Rows>
        )}
      </Listed>
    </>
  );
}

interface Props {
  of: BankStatement;
  currency: string | null;
}

function Span({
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

function Uploaded({ of, currency }: Props): VNode {
  const { timeZone } = useBuilding();
  const path = { id: of.id };
  const polled = useApi(
    "/statements/{id}",
    { path },
    {
      enabled: of.withdrawal?.isDone === false,
      pollWhile: (one) => !one.withdrawal?.isDone,
    },
  );
  const { withdrawal } = of;
  const isDone = withdrawal?.isDone || polled.data?.withdrawal?.isDone;
  return (
    <Row
      title={of.name}
      aside={
        withdrawal ? (
          <Badge>{isDone ? t.withdrawn : t.withdrawing}</Badge>
        ) : (
          <DialogButton
            title={t.withdraw}
            class="btn-sm"
            kind="danger"
            explain={explain}
            onSubmit={({ text }) =>
              api.post("/statements/{id}/withdraw", {
                path,
                body: { reason: text("reason") },
              })
            }
          >
            <p>{t.withdrawHelp({ name: of.name })}</p>
            <ClosedNotice on={of.from ?? of.createdAt.slice(0, 10)} />
            <TextArea name="reason" label={t.reason} rows={2} />
          </DialogButton>
        )
      }
    >
      <Span of={of} currency={currency} />
      {t.uploadedAt({ at: moment(of.createdAt, timeZone) })} ·{" "}
      {withdrawal?.reason ?? t.fresh({ credits: of.fresh, debits: of.freshDebits ?? 0 })}
      {of.uploadAgain && <div class="text-warning-emphasis">{t.uploadAgain}</div>}
    </Row>
  );
}

function Preview({ of, currency }: Props): VNode {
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
      {preview.length > 0 && (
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
      )}
    </>
  );
}
