/**
 * The page of one charge run, which holds the invoices of one period or import. A manager can review, issue, print or
 * cancel them.
 */

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { api, type ChargeRun, download, type Invoice } from "../../api/api.ts";
import { refetchAll, useAllPages, useApi } from "../../api/hooks.ts";
import { UNPAID_STATUSES, useZones } from "../../invoices/parts.tsx";
import { formatMoney } from "../../language/format.ts";
import { toLocalDay } from "../../language/period.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { PagedList, WhenLoaded } from "../../ui/loaded.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { InvoiceTable } from "../invoices/table.tsx";
import { BlockedNotice, findBlocker } from "./blocked.tsx";
import { Corrections } from "./corrections.tsx";
import { formatRunName, MissingPayerWarning } from "./parts.tsx";
import { UndoRun } from "./undo-run.tsx";
import { explain, t } from "./words.ts";

export default function Run({ id }: { id: string }): VNode {
  const runQuery = useApi(
    "/charge-runs/{id}",
    { path: { id } },
    { pollWhile: ({ status }) => status === "issuing" || status === "crediting" },
  );
  const run = runQuery.data;
  const plan = useApi(
    "/charge-plans/{id}",
    { path: { id: run?.planId ?? "" } },
    { enabled: run?.imported === false },
  );
  // Void invoices are listed only for a cancelled run. In other runs, they would make the valid invoices hard to find.
  const invoices = useAllPages("/invoices", {
    query: {
      runId: id,
      status:
        run?.status === "cancelled" ? ["void"] : ["draft", ...UNPAID_STATUSES, "paid"],
    },
  });
  // The invoices are issued or cancelled in the background, so the page's data are reloaded when that has finished.
  useEffect(() => {
    if (run?.status === "issued" || run?.status === "cancelled") void refetchAll();
  }, [run?.status]);
  return (
    <Page
      title={run ? formatRunName(run, plan.data) : t.runs}
      back="/app/money/fees"
      wide
    >
      <WhenLoaded query={runQuery}>
        {(loadedRun) => (
          <>
            <MissingPayerWarning units={loadedRun.open} />
            {(loadedRun.drafts + loadedRun.issued > 0 ||
              loadedRun.status === "cancelled") && (
              <Progress run={loadedRun} invoices={invoices.data ?? []} />
            )}
            {!loadedRun.imported && invoices.data?.[0] && (
              <Corrections currency={invoices.data[0].currency} runId={id} />
            )}
            <PagedList
              query={invoices}
              empty={loadedRun.status === "crediting" ? t.crediting : t.nobodyOwes}
            >
              {(items) => <InvoiceTable invoices={items} initialSort="flat" />}
            </PagedList>
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function describeRun({ status, drafts, issued, credited }: ChargeRun): string {
  const activeCount = issued - credited;
  if (status === "issuing")
    return t.progress({ done: activeCount, all: drafts + activeCount });
  if (status === "crediting")
    return `${t.crediting}: ${t.invoices({ count: activeCount })}`;
  if (drafts > 0) return t.review({ some: t.invoices({ count: drafts }) });
  return activeCount > 0
    ? t.allIssued({ some: t.invoices({ count: activeCount }) })
    : t.allCancelled;
}

function Progress({
  run,
  invoices,
}: {
  run: ChargeRun;
  invoices: readonly Invoice[];
}): VNode {
  const { id, version, planId, status, drafts, draftTotal, period } = run;
  const path = { id };
  const currency = invoices[0]?.currency;
  const zone = useZones()(run.buildingId);
  const [firstIssuedAt] = invoices.flatMap(({ issuedAt }) => issuedAt ?? []).sort();
  const activeCount = run.issued - run.credited;
  const canIssue = status === "draft" && drafts > 0;
  const preview = useApi(
    "/charge-plans/{id}/preview",
    { path: { id: planId }, query: { period } },
    { enabled: canIssue && !run.imported },
  );
  const isDueDayPast = invoices.some(
    ({ status, dueAt }) => status === "draft" && dueAt && Date.parse(dueAt) <= Date.now(),
  );
  const blocker = findBlocker(preview.error);
  const isOutdated = canIssue && Boolean(preview.data?.outdated);
  return (
    <Card>
      <p role="status">{describeRun(run)}</p>
      {isOutdated && <p class="alert alert-warning">{explain.RUN_OUTDATED}</p>}
      {canIssue && blocker && <BlockedNotice {...blocker} buildingId={run.buildingId} />}
      {status === "issuing" && (
        <progress
          class="w-100 mb-3"
          aria-label={t.issuing}
          value={activeCount}
          max={drafts + activeCount}
        />
      )}
      {status === "crediting" ? (
        <progress class="w-100" aria-label={t.crediting} />
      ) : (
        <div class="d-flex flex-wrap gap-2">
          {canIssue && !isOutdated && (
            <DialogButton
              title={t.issueAll}
              openerKind="primary"
              explain={explain}
              onSubmit={() => api.post("/charge-runs/{id}/issue", { path, version })}
            >
              {currency && (
                <p class="fw-semibold">
                  {t.missing({
                    some: t.invoices({ count: drafts }),
                    sum: formatMoney(draftTotal, currency),
                  })}
                </p>
              )}
              <p>{t.issueHelp}</p>
              {isDueDayPast && <p>{t.dueDayPassed}</p>}
            </DialogButton>
          )}
          {activeCount > 0 && status !== "issuing" && (
            <ActionButton
              explain={{ ...explain, NOT_FOUND: t.noLetters }}
              onClick={() =>
                download(
                  `${t.letters} ${period}.pdf`,
                  "get",
                  "/charge-runs/{id}/letters.pdf",
                  { path },
                )
              }
            >
              {t.letters}
            </ActionButton>
          )}
          {!run.imported && (
            <a
              class="btn btn-secondary"
              href={`/app/money/plans/${planId}?period=${period}`}
            >
              {t.toPlan}
            </a>
          )}
          <UndoRun
            run={run}
            isOutdated={isOutdated}
            issuedOn={firstIssuedAt && toLocalDay(firstIssuedAt, zone)}
          />
        </div>
      )}
    </Card>
  );
}
