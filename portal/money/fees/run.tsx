/** The invoices of one period or import: review, issue, print. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { api, type ChargeRun, download } from "../../api/api.ts";
import { readAgain, useApi, useList } from "../../api/hooks.ts";
import { InvoiceRows } from "../../invoices/parts.tsx";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Listed, Loaded } from "../../ui/loaded.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { runName, WithoutPayer } from "./parts.tsx";
import { t } from "./words.ts";

export default function Run({ id }: { id: string }): VNode {
  const found = useApi(
    "/charge-runs/{id}",
    { path: { id } },
    { pollWhile: ({ status }) => status === "issuing" },
  );
  const run = found.data;
  const plan = useApi(
    "/charge-plans/{id}",
    { path: { id: run?.planId ?? "" } },
    { enabled: run?.imported === false },
  );
  const invoices = useList("/invoices", { query: { runId: id, limit: 100 } });
  // The invoices get their numbers in the background.
  useEffect(() => {
    if (run?.status === "issued") void readAgain();
  }, [run?.status]);
  return (
    <Page title={run ? runName(run, plan.data) : t.runs} back="/app/money/fees">
      <Loaded from={found}>
        {(one) => (
          <>
            <WithoutPayer of={one.open} />
            {one.drafts + one.issued > 0 && <Progress of={one} />}
            <Listed from={invoices} empty={t.nobodyOwes}>
              {(items) => <InvoiceRows of={items} byPayer />}
            </Listed>
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Progress({
  of: { id, status, drafts, issued, period },
}: {
  of: ChargeRun;
}): VNode {
  const path = { id };
  const isIssuing = status === "issuing";
  return (
    <Card>
      <p role="status">
        {isIssuing
          ? t.progress(issued, drafts + issued)
          : drafts > 0
            ? t.review(t.invoices(drafts))
            : t.allIssued(t.invoices(issued))}
      </p>
      {isIssuing ? (
        <progress
          class="w-100"
          aria-label={t.issuing}
          value={issued}
          max={drafts + issued}
        />
      ) : (
        <div class="d-flex flex-wrap gap-2">
          {drafts > 0 && (
            <DialogButton
              title={t.issueAll}
              opener="primary"
              onSubmit={() => api.post("/charge-runs/{id}/issue", { path })}
            >
              <p>{t.issueHelp}</p>
            </DialogButton>
          )}
          {issued > 0 && (
            <ActionButton
              explain={{ NOT_FOUND: t.noLetters }}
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
        </div>
      )}
    </Card>
  );
}
