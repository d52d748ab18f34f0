/** The invoices of one period or import: review, issue, print, take back. */

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { api, type ChargeRun, download, type Invoice } from "../../api/api.ts";
import { readAgain, useAll, useApi } from "../../api/hooks.ts";
import { localDay } from "../../invoices/fields.tsx";
import { UNPAID, useZones } from "../../invoices/parts.tsx";
import { money } from "../../language/format.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Listed, Loaded } from "../../ui/loaded.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { InvoiceTable } from "../invoices/table.tsx";
import { Blocked, findObstacle } from "./blocked.tsx";
import { Corrections } from "./corrections.tsx";
import { runName, WithoutPayer } from "./parts.tsx";
import { UndoRun } from "./undo-run.tsx";
import { explain, t } from "./words.ts";

export default function Run({ id }: { id: string }): VNode {
  const found = useApi(
    "/charge-runs/{id}",
    { path: { id } },
    { pollWhile: ({ status }) => status === "issuing" || status === "crediting" },
  );
  const run = found.data;
  const plan = useApi(
    "/charge-plans/{id}",
    { path: { id: run?.planId ?? "" } },
    { enabled: run?.imported === false },
  );
  // What was replaced would hide what counts.
  const invoices = useAll("/invoices", {
    query: {
      runId: id,
      status: run?.status === "cancelled" ? ["void"] : ["draft", ...UNPAID, "paid"],
    },
  });
  // The invoices get their numbers in the background.
  useEffect(() => {
    if (run?.status === "issued" || run?.status === "cancelled") void readAgain();
  }, [run?.status]);
  return (
    <Page title={run ? runName(run, plan.data) : t.runs} back="/app/money/fees" wide>
      <Loaded from={found}>
        {(one) => (
          <>
            <WithoutPayer of={one.open} />
            {(one.drafts + one.issued > 0 || one.status === "cancelled") && (
              <Progress of={one} invoices={invoices.data ?? []} />
            )}
            {!one.imported && invoices.data?.[0] && (
              <Corrections currency={invoices.data[0].currency} runId={id} />
            )}
            <Listed
              from={invoices}
              empty={one.status === "crediting" ? t.crediting : t.nobodyOwes}
            >
              {(items) => <InvoiceTable of={items} initialSort="flat" />}
            </Listed>
          </>
        )}
      </Loaded>
    </Page>
  );
}

function describe({ status, drafts, issued, credited }: ChargeRun): string {
  const standing = issued - credited;
  if (status === "issuing") return t.progress({ done: standing, all: drafts + standing });
  if (status === "crediting") return `${t.crediting}: ${t.invoices({ count: standing })}`;
  if (drafts > 0) return t.review({ some: t.invoices({ count: drafts }) });
  return standing > 0
    ? t.allIssued({ some: t.invoices({ count: standing }) })
    : t.allCancelled;
}

function Progress({
  of,
  invoices,
}: {
  of: ChargeRun;
  invoices: readonly Invoice[];
}): VNode {
  const { id, version, planId, status, drafts, draftTotal, period } = of;
  const path = { id };
  const currency = invoices[0]?.currency;
  const zone = useZones()(of.buildingId);
  const [firstIssued] = invoices.flatMap(({ issuedAt }) => issuedAt ?? []).sort();
  const standing = of.issued - of.credited;
  const canIssue = status === "draft" && drafts > 0;
  const preview = useApi(
    "/charge-plans/{id}/preview",
    { path: { id: planId }, query: { period } },
    { enabled: canIssue && !of.imported },
  );
  const isLate = invoices.some(
    ({ status, dueAt }) => status === "draft" && dueAt && Date.parse(dueAt) <= Date.now(),
  );
  const obstacle = findObstacle(preview.error);
  const isOutdated = canIssue && Boolean(preview.data?.outdated);
  return (
    <Card>
      <p role="status">{describe(of)}</p>
      {isOutdated && <p class="alert alert-warning">{explain.RUN_OUTDATED}</p>}
      {canIssue && obstacle && <Blocked {...obstacle} buildingId={of.buildingId} />}
      {status === "issuing" && (
        <progress
          class="w-100 mb-3"
          aria-label={t.issuing}
          value={standing}
          max={drafts + standing}
        />
      )}
      {status === "crediting" ? (
        <progress class="w-100" aria-label={t.crediting} />
      ) : (
        <div class="d-flex flex-wrap gap-2">
          {canIssue && !isOutdated && (
            <DialogButton
              title={t.issueAll}
              opener="primary"
              explain={explain}
              onSubmit={() => api.post("/charge-runs/{id}/issue", { path, version })}
            >
              {currency && (
                <p class="fw-semibold">
                  {t.missing({
                    some: t.invoices({ count: drafts }),
                    sum: money(draftTotal, currency),
                  })}
                </p>
              )}
              <p>{t.issueHelp}</p>
              {isLate && <p>{t.dueDayPassed}</p>}
            </DialogButton>
          )}
          {standing > 0 && status !== "issuing" && (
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
          {!of.imported && (
            <a
              class="btn btn-secondary"
              href={`/app/money/plans/${planId}?period=${period}`}
            >
              {t.toPlan}
            </a>
          )}
          <UndoRun
            of={of}
            isOutdated={isOutdated}
            issuedOn={firstIssued && localDay(firstIssued, zone)}
          />
        </div>
      )}
    </Card>
  );
}
