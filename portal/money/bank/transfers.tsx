/** The entries of the bank account: those that wait, one at a time, and those that were decided. */

import { useInfiniteQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type BankTransfer } from "../../api/api.ts";
import { useAll } from "../../api/hooks.ts";
import { ClosedNotice } from "../../invoices/closed-notice.tsx";
import { grouped } from "../../invoices/parts.tsx";
import { day, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { InBuilding, useBuildingNames, useScope } from "../../shell/scope.tsx";
import { ActionButton, Spinner } from "../../ui/button.tsx";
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
  return (
    <Frame
      everywhere={
        <div class="page">
          <List />
        </div>
      }
    >
      {() => <List />}
    </Frame>
  );
}

function List(): VNode {
  const { path: address, query, route } = useLocation();
  const status = Object.hasOwn(statuses, query.status ?? "")
    ? (query.status as Status)
    : "open";
  const { isEverywhere, link } = useScope();
  const { id } = useBuilding();
  const asked = {
    status,
    direction: "both" as const,
    buildingIds: isEverywhere ? undefined : [id],
  };
  const { data, hasNextPage, fetchNextPage, ...state } = useInfiniteQuery({
    queryKey: ["/transfers", asked],
    queryFn: ({ pageParam: cursor }) =>
      api.get("/transfers", { query: { ...asked, cursor } }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor,
    // A statement is matched in the background, which the stream does not announce.
    refetchInterval: ({ state }) => (state.data?.pages[0]?.isMatching ? 1_000 : false),
  });
  const list = {
    error: state.error,
    refetch: state.refetch,
    data: data?.pages.flatMap(({ items }) => items),
    more: hasNextPage ? fetchNextPage : undefined,
  };
  return (
    <>
      <Doubtful buildingIds={asked.buildingIds} exist={data?.pages[0]?.hasDoubtful} />
      <div class="d-flex mb-3">
        <Choice
          label={t.show}
          value={status}
          choices={Object.entries(statuses)}
          onChange={(next) => route(link(address, { status: next }), true)}
        />
      </div>
      {data?.pages[0]?.isMatching ? (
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

/** What an earlier release may have booked in the wrong building of a shared account. */
function Doubtful({
  buildingIds,
  exist,
}: {
  buildingIds: string[] | undefined;
  /** undefined: not known yet. */
  exist: boolean | undefined;
}): VNode | null {
  const { data = [] } = useAll(
    "/transfers",
    {
      query: { buildingIds, direction: "both", doubtful: true },
    },
    { enabled: exist === true },
  );
  if (exist === false || data.length === 0) return null;
  return (
    <section class="mb-4">
      <h2 class="h5">{t.doubtTitle}</h2>
      <p class="text-body-secondary">{t.doubtHelp}</p>
      <Decided of={data} />
    </section>
  );
}

function Doubt({ of: { id, doubt } }: { of: BankTransfer }): VNode | null {
  if (!doubt) return null;
  const isTwice = doubt.reason === "booked_twice";
  return (
    <div class="d-flex flex-wrap align-items-baseline gap-2 mt-1 text-body">
      <strong>{(isTwice ? t.bookedTwice : t.fitsOther)(doubt)}</strong>
      {!isTwice && (
        <ActionButton
          class="btn-sm"
          onClick={() => api.post("/transfers/{id}/keep", { path: { id } })}
        >
          {t.keep}
        </ActionButton>
      )}
    </div>
  );
}

const Amount = ({ of }: { of: BankTransfer }): VNode => (
  <strong>{money(of.amount, of.currency)}</strong>
);

/** With all buildings, the view opens with the list. */
function Waiting({ of }: { of: readonly BankTransfer[] }): VNode {
  const { path, query } = useLocation();
  const { isEverywhere, link } = useScope();
  const nameBuilding = useBuildingNames();
  const next = isEverywhere && !query.transfer ? undefined : of[0];
  const current = of.find(({ id }) => id === query.transfer) ?? next;
  const others = of.filter((one) => one !== current);
  return (
    <>
      {current && (
        <InBuilding id={current.buildingId}>
          <Card
            title={`${current.name ?? t.noName}: ${money(current.amount, current.currency)}`}
          >
            <Facts
              of={[
                [all.building, isEverywhere && nameBuilding(current.buildingId)],
                [columns.day, day(current.day)],
                [columns.text, current.text],
                ["IBAN", current.iban && grouped(current.iban)],
              ]}
            />
            {current.held && (
              <p class="alert alert-info mt-3 mb-0">{holds[current.held]}</p>
            )}
            <ClosedNotice on={current.day} />
            <Decision key={current.id} of={current} />
          </Card>
        </InBuilding>
      )}
      {current && others.length > 0 && <h2 class="h5">{t.next}</h2>}
      {others.length > 0 && (
        <Rows>
          {others.map((one) => (
            <Row
              key={one.id}
              title={one.name ?? t.noName}
              href={link(path, { transfer: one.id })}
              onOpen={() => scrollTo(0, 0)}
              aside={<Amount of={one} />}
            >
              <Caption of={one} />
            </Row>
          ))}
        </Rows>
      )}
    </>
  );
}

function Caption({ of }: { of: BankTransfer }): VNode {
  const building = useBuildingNames()(of.buildingId);
  return (
    <>
      {[useScope().isEverywhere && building, day(of.day), of.text]
        .filter(Boolean)
        .join(" · ")}
    </>
  );
}

function PayerLink({ id, buildingId }: { id: string; buildingId: string }): VNode {
  const accounts = useAll("/buildings/{id}/payer-accounts", { path: { id: buildingId } });
  return (
    <a href={`/app/money/payers/${id}`}>
      {accounts.data?.find((one) => one.id === id)?.name ?? t.payer}
    </a>
  );
}

function Decided({ of }: { of: readonly BankTransfer[] }): VNode {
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
                  <InBuilding id={one.buildingId}>
                    <ClosedNotice on={one.day} />
                  </InBuilding>
                </DialogButton>
              )}
            </>
          }
        >
          <Caption of={one} />
          {one.status === "ignored" && one.held === "elsewhere" && (
            <div>{holds.elsewhere}</div>
          )}
          {one.payoutId && <div>{t.payout}</div>}
          {one.isCash && <div>{one.amount > 0 ? t.cashIn : t.cashOut}</div>}
          {one.fee ? <div>{t.fee({ sum: money(one.fee, one.currency) })}</div> : null}
          {one.parts?.map(({ accountId, amount }) => (
            <div key={accountId}>
              {t.bookedFor} <PayerLink id={accountId} buildingId={one.buildingId} />:{" "}
              {money(amount, one.currency)}
            </div>
          ))}
          <Doubt of={one} />
        </Row>
      ))}
    </Rows>
  );
}
