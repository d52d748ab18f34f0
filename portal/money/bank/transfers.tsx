/** The entries of the bank account: those that wait, one at a time, and those that were decided. */

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type BankTransfer } from "../../api/api.ts";
import { useAll, useApi, useList } from "../../api/hooks.ts";
import { ClosedNotice } from "../../invoices/closed-notice.tsx";
import { grouped } from "../../invoices/parts.tsx";
import { day, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { Spinner } from "../../ui/button.tsx";
import { Choice } from "../../ui/choice.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { Card, Facts, Row, Rows } from "../../ui/page.tsx";
import { Frame } from "../frame.tsx";
import { t as all } from "../words.ts";
import { Decision } from "./decision.tsx";
import { columns, explain, holds, statuses, t } from "./words.ts";

type Status = keyof typeof statuses;

export default function Transfers(): VNode {
  return <Frame>{() => <List />}</Frame>;
}

function List(): VNode {
  const { path: address, query, route } = useLocation();
  const status = Object.hasOwn(statuses, query.status ?? "")
    ? (query.status as Status)
    : "open";
  const path = { id: useBuilding().id };
  const list = useList("/buildings/{id}/transfers", {
    path,
    query: { status, direction: "both" },
  });
  const unbooked = useApi(
    "/buildings/{id}/transfers",
    { path, query: { status: "new", direction: "both", limit: 1 } },
    { pollWhile: ({ items }) => items.length > 0 },
  );
  // A statement is matched in the background, and the list must be read after its end.
  useEffect(() => {
    if (unbooked.dataUpdatedAt) list.refetch();
  }, [unbooked.dataUpdatedAt]);
  return (
    <>
      <div class="d-flex mb-3">
        <Choice
          label={t.show}
          value={status}
          choices={Object.entries(statuses)}
          onChange={(next) => route(`${address}?status=${next}`, true)}
        />
      </div>
      {unbooked.data?.items.length ? (
        <p class="alert alert-info" role="status">
          <Spinner /> {t.matching}
        </p>
      ) : null}
      <Listed from={list} empty={status === "open" ? all.noneWaits : t.noTransfers}>
        {(items) => (status === "open" ? <Waiting of={items} /> : <Decided of={items} />)}
      </Listed>
    </>
  );
}

const Amount = ({ of }: { of: BankTransfer }): VNode => (
  <strong>{money(of.amount, of.currency)}</strong>
);

function Waiting({ of }: { of: readonly BankTransfer[] }): VNode | null {
  const { path, query } = useLocation();
  const current = of.find(({ id }) => id === query.transfer) ?? of[0];
  if (!current) return null;
  const others = of.filter((one) => one !== current);
  return (
    <>
      <Card
        title={`${current.name ?? t.noName}: ${money(current.amount, current.currency)}`}
      >
        <Facts
          of={[
            [columns.day, day(current.day)],
            [columns.text, current.text],
            ["IBAN", current.iban && grouped(current.iban)],
          ]}
        />
        {current.held && <p class="alert alert-info mt-3 mb-0">{holds[current.held]}</p>}
        <ClosedNotice on={current.day} />
        <Decision key={current.id} of={current} />
      </Card>
      {others.length > 0 && (
        <>
          <h2 class="h5">{t.next}</h2>
          <Rows>
            {others.map((one) => (
              <Row
                key={one.id}
                title={one.name ?? t.noName}
                href={`${path}?transfer=${one.id}`}
                onOpen={() => scrollTo(0, 0)}
                aside={<Amount of={one} />}
              >
                {day(one.day)} · {one.text}
              </Row>
            ))}
          </Rows>
        </>
      )}
    </>
  );
}

function Decided({ of }: { of: readonly BankTransfer[] }): VNode {
  const accounts = useAll(
    "/buildings/{id}/payer-accounts",
    { path: { id: useBuilding().id } },
    { enabled: of.some(({ parts }) => parts?.length) },
  );
  const nameOf = (accountId: string): string =>
    accounts.data?.find(({ id }) => id === accountId)?.name ?? t.payer;
  return (
    <Rows>
      {of.map((one) => (
        <Row
          key={one.id}
          title={one.name ?? t.noName}
          aside={
            <>
              <Amount of={one} />
              {!one.payoutId && (
                <DialogButton
                  title={t.release}
                  class="btn-sm"
                  explain={explain}
                  onSubmit={() =>
                    api.post("/transfers/{id}/release", { path: { id: one.id } })
                  }
                >
                  <p class="fw-semibold">
                    {[
                      one.name ?? t.noName,
                      day(one.day),
                      money(one.amount, one.currency),
                    ].join(" · ")}
                  </p>
                  <p>{t.releaseHelp}</p>
                  <ClosedNotice on={one.day} />
                </DialogButton>
              )}
            </>
          }
        >
          {day(one.day)} · {one.text}
          {one.payoutId && <div>{t.payout}</div>}
          {one.isCash && <div>{one.amount > 0 ? t.cashIn : t.cashOut}</div>}
          {one.fee ? <div>{t.fee({ sum: money(one.fee, one.currency) })}</div> : null}
          {one.parts?.map(({ accountId, amount }) => (
            <div key={accountId}>
              {t.bookedFor}{" "}
              <a href={`/app/money/payers/${accountId}`}>{nameOf(accountId)}</a>:{" "}
              {money(amount, one.currency)}
            </div>
          ))}
        </Row>
      ))}
    </Rows>
  );
}
