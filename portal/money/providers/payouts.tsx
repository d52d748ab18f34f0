/** Passes on to providers what residents have paid for their jobs. */
import type { VNode } from "preact";
import { api, download, type PayoutRun } from "../../api/api.ts";
import { useApi, useList } from "../../api/hooks.ts";
import { localDay } from "../../invoices/fields.tsx";
import { grouped } from "../../invoices/parts.tsx";
import { moment, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { Heading, Row, Rows } from "../../ui/page.tsx";
import { JobRow } from "./job-row.tsx";
import { explain, t, ways } from "./words.ts";

export function Payouts(): VNode {
  const path = { id: useBuilding().id };
  const preview = useApi("/buildings/{id}/payout-preview", { path });
  const due = preview.data?.items;
  const payable = due?.filter(({ way }) => way === "bank" || way === "provider") ?? [];
  return (
    <>
      <Heading text={t.payouts}>
        {payable[0] && (
          <DialogButton
            title={t.payOut}
            opener="primary"
            explain={explain}
            onSubmit={() => api.post("/buildings/{id}/payout-runs", { path })}
          >
            <p>
              {t.payOutHelp({
                sum: money(
                  payable.reduce((sum, { net }) => sum + net, 0),
                  payable[0].currency,
                ),
              })}
            </p>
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
              </JobRow>
            ))}
          </Rows>
        )}
      </Listed>
      <Heading text={t.runs} />
      <Listed from={useList("/buildings/{id}/payout-runs", { path })} empty={t.noRuns}>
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
  const { id, createdAt, amount, transferred = 0, currency, payouts } = of;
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
    </Row>
  );
}
