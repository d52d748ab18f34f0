/** Lets a manager pay out to providers the money that residents have paid for their jobs. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { api, download, type PayoutRun, type ResponseBody } from "../../api/api.ts";
import { refetchAll, useApi, useList } from "../../api/hooks.ts";
import { groupInFours } from "../../invoices/parts.tsx";
import { formatDateTime, formatMoney } from "../../language/format.ts";
import { toLocalDay } from "../../language/period.ts";
import { usePollingWindow } from "../../payments/use-polling-window.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Badge, Heading, Row, Rows } from "../../ui/page.tsx";
import { Debts } from "./debts.tsx";
import { JobRow } from "./job-row.tsx";
import { explain, payoutMethods, t } from "./words.ts";

const formatSum = (jobs: readonly { net: number; currency: string }[]): string =>
  formatMoney(
    jobs.reduce((sum, { net }) => sum + net, 0),
    jobs[0]?.currency ?? "",
  );

const isPending = ({ unsentTransfers = [] }: PayoutRun): boolean =>
  unsentTransfers.some(({ status }) => status === "pending");

/**
 * Polls a payout run for up to 90 seconds, and reloads the page's data once Stripe has accepted or rejected its
 * transfers. The live update stream doesn't report this.
 */
function RunWatcher({ id }: { id: string }): null {
  const shouldPoll = usePollingWindow(id);
  const run = useApi(
    "/payout-runs/{id}",
    { path: { id } },
    { pollWhile: (run) => shouldPoll && isPending(run) },
  ).data;
  const hasEnded = run !== undefined && !isPending(run);
  useEffect(() => {
    if (hasEnded) void refetchAll();
  }, [hasEnded]);
  return null;
}

type Preview = ResponseBody<"get", "/buildings/{id}/payout-preview">;

/** Warns of the exceptions to a payout of these jobs, before the manager confirms it. */
function PayoutWarnings(props: {
  preview: Preview | undefined;
  jobs: Preview["items"];
  bankJobs: Preview["items"];
}): VNode {
  const { debts = [], lacksAddress } = props.preview ?? {};
  const byHandJobs = props.bankJobs.filter(({ isByHand }) => isByHand);
  const owed = debts
    .filter((debt) => props.jobs.some(({ providerId }) => providerId === debt.providerId))
    .map(({ overpaid = 0, currency }) => ({ net: overpaid, currency }));
  const warnings = [
    byHandJobs.length > 0 && t.byHandHelp({ sum: formatSum(byHandJobs) }),
    lacksAddress && props.bankJobs.length > byHandJobs.length && t.lacksAddress,
    owed.length > 0 && t.debtWarning({ sum: formatSum(owed) }),
  ];
  return (
    <>
      {warnings.map(
        (text) =>
          text && (
            <p key={text} class="alert alert-warning">
              {text}
            </p>
          ),
      )}
    </>
  );
}

/**
 * The content of a payout's dialog. It keeps the preview with which the dialog was opened, and submits its jobs, so that
 * the server rejects the payout if they have changed.
 */
function PayoutSummary(props: {
  preview: Preview | undefined;
  jobs: Preview["items"];
  isByBank?: boolean;
}): VNode {
  const [{ preview, jobs, isByBank }] = useState(props);
  return (
    <>
      <p>{(isByBank ? t.payByBankHelp : t.payOutHelp)({ sum: formatSum(jobs) })}</p>
      <PayoutWarnings
        preview={preview}
        jobs={jobs}
        bankJobs={jobs.filter(({ way }) => isByBank || way === "bank")}
      />
      <input
        type="hidden"
        name="jobs"
        value={JSON.stringify(jobs.map(({ id, net }) => ({ id, net })))}
      />
    </>
  );
}

export function Payouts(): VNode {
  const path = { id: useBuilding().id };
  const preview = useApi("/buildings/{id}/payout-preview", { path });
  const dueJobs = preview.data?.items;
  const payableJobs =
    dueJobs?.filter(({ way }) => way === "bank" || way === "provider") ?? [];
  const rejectedJobs = dueJobs?.filter(({ canPayByBank }) => canPayByBank) ?? [];
  const runs = useList("/buildings/{id}/payout-runs", { path });
  const pendingRun = runs.data?.find(isPending);
  function payOut({ text }: FormValues, isByBank: boolean): Promise<PayoutRun> {
    const previewed: { id: string; net: number }[] = JSON.parse(text("jobs"));
    const body = {
      previewed,
      ...(isByBank && { bankJobIds: previewed.map(({ id }) => id) }),
    };
    return api.post("/buildings/{id}/payout-runs", { path, body });
  }
  return (
    <>
      {pendingRun && <RunWatcher key={pendingRun.id} id={pendingRun.id} />}
      <Heading text={t.payouts}>
        {rejectedJobs[0] && (
          <DialogButton
            title={t.payByBank}
            explain={explain}
            onSubmit={(values) => payOut(values, true)}
          >
            <PayoutSummary preview={preview.data} jobs={rejectedJobs} isByBank />
          </DialogButton>
        )}
        {payableJobs[0] && (
          <DialogButton
            title={t.payOut}
            openerKind="primary"
            explain={explain}
            onSubmit={(values) => payOut(values, false)}
          >
            <PayoutSummary preview={preview.data} jobs={payableJobs} />
          </DialogButton>
        )}
      </Heading>
      <PagedList query={{ ...preview, data: dueJobs }} empty={t.nothingDue}>
        {(items) => (
          <Rows>
            {items.map((job) => (
              <JobRow
                key={job.id}
                job={job}
                aside={<strong>{formatMoney(job.net, job.currency)}</strong>}
              >
                {payoutMethods[job.way]}
                {job.way === "bank" && job.isByHand && (
                  <div class="text-warning-emphasis">
                    {t.byHandHelp({ sum: formatSum([job]) })}
                  </div>
                )}
                {job.transferFailure !== undefined && (
                  <div class="text-danger-emphasis">
                    {t.rejected} {!job.canPayByBank && t.noBankPayment}
                  </div>
                )}
              </JobRow>
            ))}
          </Rows>
        )}
      </PagedList>
      {preview.data?.debts && <Debts debts={preview.data.debts} />}
      <Heading text={t.runs} />
      <PagedList query={runs} empty={t.noRuns}>
        {(items) => (
          <Rows>
            {items.map((run) => (
              <PayoutRunRow key={run.id} run={run} />
            ))}
          </Rows>
        )}
      </PagedList>
    </>
  );
}

function PayoutRunRow({ run }: { run: PayoutRun }): VNode {
  const {
    id,
    createdAt,
    amount,
    transferred = 0,
    currency,
    payouts,
    unsentTransfers = [],
  } = run;
  const { timeZone } = useBuilding();
  const downloadFile = (type: "xml" | "csv"): Promise<void> =>
    download(
      `payouts-${toLocalDay(createdAt, timeZone)}.${type}`,
      "get",
      `/payout-runs/{id}.${type}`,
      { path: { id } },
    );
  return (
    <Row
      title={`${formatDateTime(createdAt, timeZone)}: ${formatMoney(amount + transferred, currency)}`}
      aside={
        payouts.length > 0 && (
          <>
            {currency === "EUR" && payouts.some(({ isByHand }) => !isByHand) && (
              <ActionButton class="btn-sm" onClick={() => downloadFile("xml")}>
                {t.bankFile}
              </ActionButton>
            )}
            <ActionButton class="btn-sm" onClick={() => downloadFile("csv")}>
              {t.list}
            </ActionButton>
          </>
        )
      }
    >
      {payouts.map((payout) => (
        <div key={payout.providerId}>
          <a href={`/app/providers/${payout.providerId}`}>{payout.holder}</a> ·{" "}
          {groupInFours(payout.iban)} · {formatMoney(payout.amount, currency)}
          {payout.isByHand && <div class="text-warning-emphasis">{t.payByHand}</div>}
        </div>
      ))}
      {transferred > 0 && (
        <div>
          {payoutMethods.provider} · {formatMoney(transferred, currency)}
        </div>
      )}
      {unsentTransfers.map(({ id, jobId, amount, status, failure }) => (
        <div key={id}>
          <Badge tone={status === "failed" ? "danger" : "warning"}>
            {status === "failed" ? t.transferFailed : t.transferPending}
          </Badge>{" "}
          <a href={`/app/jobs/${jobId}`}>{formatMoney(amount, currency)}</a>
          {failure && <span lang="en"> · {failure}</span>}
        </div>
      ))}
    </Row>
  );
}
