/**
 * The page with a bank account's transfers. The manager decides open transfers one at a time, and can review decided
 * ones.
 */

import { useInfiniteQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type BankTransfer } from "../../api/api.ts";
import { useAllPages } from "../../api/hooks.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import { groupInFours } from "../../invoices/parts.tsx";
import { formatDay, formatMoney } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { InBuilding, useBuildingNames, useScope } from "../../shell/scope.tsx";
import { ActionButton, Spinner } from "../../ui/button.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Card, FactList, Row, Rows } from "../../ui/page.tsx";
import { MoneyPage } from "../money-page.tsx";
import { t as moneyTexts } from "../words.ts";
import { DecisionForm, LinkButton } from "./decision.tsx";
import { columns, explain, holdReasons, statuses, t } from "./words.ts";

type Status = keyof typeof statuses;

export default function Transfers(): VNode {
  return (
    <MoneyPage
      allBuildingsView={
        <div class="page">
          <TransferList />
        </div>
      }
    >
      {() => <TransferList />}
    </MoneyPage>
  );
}

function TransferList(): VNode {
  const { path: currentPath, query, route } = useLocation();
  const status = Object.hasOwn(statuses, query.status ?? "")
    ? (query.status as Status)
    : "open";
  const { isEverywhere, link } = useScope();
  const { id } = useBuilding();
  const filter = {
    status,
    direction: "both" as const,
    buildingIds: isEverywhere ? undefined : [id],
  };
  const { data, hasNextPage, fetchNextPage, ...state } = useInfiniteQuery({
    queryKey: ["/transfers", filter],
    queryFn: ({ pageParam: cursor }) =>
      api.get("/transfers", { query: { ...filter, cursor } }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor,
    // Polls while a statement is being matched in the background, because the live update stream doesn't report the
    // result.
    refetchInterval: ({ state }) => (state.data?.pages[0]?.isMatching ? 1_000 : false),
  });
  const list = {
    error: state.error,
    refetch: state.refetch,
    data: data?.pages.flatMap(({ items }) => items),
    loadMore: hasNextPage ? fetchNextPage : undefined,
  };
  return (
    <>
      <DoubtfulTransfers
        buildingIds={filter.buildingIds}
        hasDoubtful={data?.pages[0]?.hasDoubtful}
      />
      <div class="d-flex mb-3">
        <ControlledSelect
          label={t.show}
          value={status}
          choices={Object.entries(statuses)}
          onChange={(next) => route(link(currentPath, { status: next }), true)}
        />
      </div>
      {data?.pages[0]?.isMatching ? (
        <p class="alert alert-info" role="status">
          <Spinner /> {t.matching}
        </p>
      ) : null}
      <PagedList
        query={list}
        empty={status === "open" ? moneyTexts.noneWaits : t.noTransfers}
      >
        {(items) =>
          status === "open" ? (
            <OpenTransfers transfers={items} />
          ) : (
            <DecidedTransfers transfers={items} />
          )
        }
      </PagedList>
    </>
  );
}

/** Lists the transfers that may be booked in the wrong building, where several buildings share a bank account. */
function DoubtfulTransfers({
  buildingIds,
  hasDoubtful,
}: {
  buildingIds: string[] | undefined;
  /** Whether there are transfers to list. It is undefined until the main list has loaded. */
  hasDoubtful: boolean | undefined;
}): VNode | null {
  const { data = [] } = useAllPages(
    "/transfers",
    {
      query: { buildingIds, direction: "both", doubtful: true },
    },
    { enabled: hasDoubtful === true },
  );
  if (hasDoubtful === false || data.length === 0) return null;
  return (
    <section class="mb-4">
      <h2 class="h5">{t.doubtTitle}</h2>
      <p class="text-body-secondary">{t.doubtHelp}</p>
      <DecidedTransfers transfers={data} />
    </section>
  );
}

function DoubtNotice({
  transfer: { id, doubt },
}: {
  transfer: BankTransfer;
}): VNode | null {
  if (!doubt) return null;
  const isBookedTwice = doubt.reason === "booked_twice";
  return (
    <div class="d-flex flex-wrap align-items-baseline gap-2 mt-1 text-body">
      <strong>{(isBookedTwice ? t.bookedTwice : t.fitsOther)(doubt)}</strong>
      {!isBookedTwice && (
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

const Amount = ({ transfer }: { transfer: BankTransfer }): VNode => (
  <strong>{formatMoney(transfer.amount, transfer.currency)}</strong>
);

/**
 * Shows the decision form for one open transfer, and lists the others below it. In the view of all buildings, the form
 * appears only after the user has clicked a transfer.
 */
function OpenTransfers({ transfers }: { transfers: readonly BankTransfer[] }): VNode {
  const { path, query } = useLocation();
  const { isEverywhere, link } = useScope();
  const nameBuilding = useBuildingNames();
  const defaultTransfer = isEverywhere && !query.transfer ? undefined : transfers[0];
  const current = transfers.find(({ id }) => id === query.transfer) ?? defaultTransfer;
  const otherTransfers = transfers.filter((transfer) => transfer !== current);
  return (
    <>
      {current && (
        <InBuilding id={current.buildingId}>
          <Card
            title={`${current.name ?? t.noName}: ${formatMoney(current.amount, current.currency)}`}
          >
            <FactList
              facts={[
                [moneyTexts.building, isEverywhere && nameBuilding(current.buildingId)],
                [columns.day, formatDay(current.day)],
                [columns.text, current.text],
                ["IBAN", current.iban && groupInFours(current.iban)],
              ]}
            />
            {current.held && (
              <p class="alert alert-info mt-3 mb-0">{holdReasons[current.held]}</p>
            )}
            <ClosedPeriodNotice date={current.day} />
            <DecisionForm key={current.id} transfer={current} />
          </Card>
        </InBuilding>
      )}
      {current && otherTransfers.length > 0 && <h2 class="h5">{t.next}</h2>}
      {otherTransfers.length > 0 && (
        <Rows>
          {otherTransfers.map((transfer) => (
            <Row
              key={transfer.id}
              title={transfer.name ?? t.noName}
              href={link(path, { transfer: transfer.id })}
              onOpen={() => scrollTo(0, 0)}
              aside={<Amount transfer={transfer} />}
            >
              <Caption transfer={transfer} />
            </Row>
          ))}
        </Rows>
      )}
    </>
  );
}

function Caption({ transfer }: { transfer: BankTransfer }): VNode {
  const building = useBuildingNames()(transfer.buildingId);
  return (
    <>
      {[useScope().isEverywhere && building, formatDay(transfer.day), transfer.text]
        .filter(Boolean)
        .join(" · ")}
    </>
  );
}

function PayerLink({ id, buildingId }: { id: string; buildingId: string }): VNode {
  const accounts = useAllPages("/buildings/{id}/payer-accounts", {
    path: { id: buildingId },
  });
  return (
    <a href={`/app/money/payers/${id}`}>
      {accounts.data?.find((account) => account.id === id)?.name ?? t.payer}
    </a>
  );
}

function DecidedTransfers({ transfers }: { transfers: readonly BankTransfer[] }): VNode {
  return (
    <Rows>
      {transfers.map((transfer) => (
        <Row
          key={transfer.id}
          title={transfer.name ?? t.noName}
          aside={
            <>
              <Amount transfer={transfer} />
              {!transfer.payoutId && !transfer.pairId && !transfer.confirms?.length && (
                <InBuilding id={transfer.buildingId}>
                  <LinkButton transfer={transfer} />
                </InBuilding>
              )}
              {!transfer.payoutId && (
                <DialogButton
                  title={t.release}
                  class="btn-sm"
                  explain={explain}
                  onSubmit={() =>
                    api.post("/transfers/{id}/release", { path: { id: transfer.id } })
                  }
                >
                  <p class="fw-semibold">
                    {[
                      transfer.name ?? t.noName,
                      formatDay(transfer.day),
                      formatMoney(transfer.amount, transfer.currency),
                    ].join(" · ")}
                  </p>
                  <p>{t.releaseHelp}</p>
                  <InBuilding id={transfer.buildingId}>
                    <ClosedPeriodNotice date={transfer.day} />
                  </InBuilding>
                </DialogButton>
              )}
            </>
          }
        >
          <Caption transfer={transfer} />
          {transfer.status === "ignored" && transfer.held === "elsewhere" && (
            <div>{holdReasons.elsewhere}</div>
          )}
          {transfer.confirms?.length ? <div>{t.recorded}</div> : null}
          {transfer.payoutId && <div>{t.payout}</div>}
          {transfer.isCash && <div>{transfer.amount > 0 ? t.cashIn : t.cashOut}</div>}
          {transfer.fee ? (
            <div>{t.fee({ sum: formatMoney(transfer.fee, transfer.currency) })}</div>
          ) : null}
          {transfer.parts?.map(({ accountId, amount }) => (
            <div key={accountId}>
              {t.bookedFor} <PayerLink id={accountId} buildingId={transfer.buildingId} />:{" "}
              {formatMoney(amount, transfer.currency)}
            </div>
          ))}
          <DoubtNotice transfer={transfer} />
        </Row>
      ))}
    </Rows>
  );
}
