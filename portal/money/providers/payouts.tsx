/** Passes on to providers what residents have paid for their jobs. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { api, download, type PayoutRun } from "../../api/api.ts";
import { readAgain, useApi, useList } from "../../api/hooks.ts";
import { localDay } from "../../invoices/fields.tsx";
import { grouped } from "../../invoices/parts.tsx";
import { moment, money } from "../../language/format.ts";
import { usePatience } from "../../payments/patience.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { Badge, Heading, Row, Rows } from "../../ui/page.tsx";
import { JobRow } from "./job-row.tsx";
import { explain, t, ways } from "./words.ts";

const formatSum = (jobs: readonly { net: number; currency: string }[]): string =>
  money(
    jobs.reduce((sum, { net }) => sum + net, 0),
    jobs[0]?.currency ?? "",
  );

const isPending = ({ unsentTransfers = [] }: PayoutRun): boolean =>
  unsentTransfers.some(({ status }) => status === "pending");

/** Reads the page again when Stripe has accepted or rejected a run's transfers, which the stream does not announce. */
function RunWatcher({ id }: { id: string }): null {
  const isPatient = usePatience(id);
  const run = useApi(
    "/payout-runs/{id}",
    { path: { id } },
    { pollWhile: (run) => isPatient && isPending(run) },
  ).data;
  const hasEnded = run !== undefined && !isPending(run);
  useEffect(() => {
    if (hasEnded) void readAgain();
  }, [hasEnded]);
  return null;
}

export function Payouts(): VNode {
  const path = { id: useBuilding().id };
  const preview = useApi("/buildings/{id}/payout-preview", { path });
  const due = preview.data?.items;
  const payable = due?.filter(({ way }) => way === "bank" || way === "provider") ?? [];
  const rejected = due?.filter(({ canPayByBank }) => canPayByBank) ?? [];
  const runs = useList("/buildings/{id}/payout-runs", { path });
  const pendingRun = runs.data?.find(isPending);
  return (
    <>
      {pendingRun && <RunWatcher key={pendingRun.id} id={pendingRun.id} />}
      <Heading text={t.payouts}>
        {rejected[0] && (
          <DialogButton
            title={t.payByBank}
            explain={explain}
            onSubmit={() =>
              api.post("/buildings/{id}/payout-runs", {
                path,
                body: { bankJobIds: rejected.map(({ id }) => id) },
              })
            }
          >
            <p>{t.payByBankHelp({ sum: formatSum(rejected) })}</p>
          </DialogButton>
        )}
        {payable[0] && (
          <DialogButton
            title={t.payOut}
            opener="primary"
            explain={explain}
            onSubmit={() => api.post("/buildings/{id}/payout-runs", { path })}
          >
            <p>{t.payOutHelp({ sum: formatSum(payable) })}</p>
          </DialogButton>
        )}
      </Heading>
      <Listed from={{ ...preview, data: due }} empty={t.nothingDue}>
        {(items) => (
          <Rows>
            {items.map((one) => (
              <JobRow
                key={one.id}
                of={one}
                aside={<strong>{money(one.net, one.currency)}</strong>}
              >
                {ways[one.way]}
                {one.transferFailure !== undefined && (
                  <div class="text-danger-emphasis">
                    {t.rejected} {!one.canPayByBank && t.noBankPayment}
                  </div>
                )}
              </JobRow>
            ))}
          </Rows>
        )}
      </Listed>
      <Heading text={t.runs} />
      <Listed from={runs} empty={t.noRuns}>
        {(items) => (
          <Rows>
            {items.map((one) => (
              <Run key={one.id} of={one} />
            ))}
          </Rows>
        )}
      </Listed>
    </>
  );
}

function Run({ of }: { of: PayoutRun }): VNode {
  const {
    id,
    createdAt,
    amount,
    transferred = 0,
    currency,
    payouts,
    unsentTransfers = [],
  } = of;
  const { timeZone } = useBuilding();
  const save = (type: "xml" | "csv"): Promise<void> =>
    download(
      `payouts-${localDay(createdAt, timeZone)}.${type}`,
      "get",
      `/payout-runs/{id}.${type}`,
      { path: { id } },
    );
  return (
    <Row
      title={`${moment(createdAt, timeZone)}: ${money(amount + transferred, currency)}`}
      aside={
        payouts.length > 0 && (
          <>
            {currency === "EUR" && (
              <ActionButton class="btn-sm" onClick={() => save("xml")}>
                {t.bankFile}
              </ActionButton>
            )}
            <ActionButton class="btn-sm" onClick={() => save("csv")}>
              {t.list}
            </ActionButton>
          </>
        )
      }
    >
      {payouts.map((one) => (
        <div key={one.providerId}>
          <a href={`/app/providers/${one.providerId}`}>{one.holder}</a> ·{" "}
          {grouped(one.iban)} · {money(one.amount, currency)}
        </div>
      ))}
      {transferred > 0 && (
        <div>
          {ways.provider} · {money(transferred, currency)}
        </div>
      )}
      {unsentTransfers.map(({ id, jobId, amount, status, failure }) => (
        <div key={id}>
          <Badge tone={status === "failed" ? "danger" : "warning"}>
            {status === "failed" ? t.transferFailed : t.transferPending}
          </Badge>{" "}
          <a href={`/app/jobs/${jobId}`}>{money(amount, currency)}</a>
          {failure && <span lang="en"> · {failure}</span>}
        </div>
      ))}
    </Row>
  );
}
