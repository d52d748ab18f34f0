import type { VNode } from "preact";
import { download, type ResponseBody } from "../../api/api.ts";
import { useAllPages, useList } from "../../api/hooks.ts";
import { formatDateTime, formatDay, formatMoney } from "../../language/format.ts";
import { language } from "../../language/language.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Field, Select } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { PagedList, WhenLoaded } from "../../ui/loaded.tsx";
import { Badge, Page, Row, Rows, type Tone } from "../../ui/page.tsx";
import { joinWithDots } from "../parts.tsx";
import { terms } from "../words.ts";
import { PayoutAccount } from "./account.tsx";
import { TransferSettings } from "./transfers.tsx";
import { statuses, t } from "./words.ts";

type Earning = ResponseBody<"get", "/earnings">["items"][number];

const TONES: Partial<Record<Earning["status"], Tone>> = {
  payable: "info",
  stopped: "danger",
  paid_out: "success",
};

export default function Earnings(): VNode {
  const earnings = useList("/earnings");
  return (
    <Page title={terms.earnings} actions={<StatementButton />}>
      <div class="row gx-3">
        <TotalCard status="payable" />
        <TotalCard status="held" />
      </div>
      <PayoutAccount />
      <TransferSettings />
      <PagedList query={earnings} empty={t.none}>
        {(items) => (
          <Rows>
            {items.map((earning) => (
              <EarningRow key={earning.id} earning={earning} />
            ))}
          </Rows>
        )}
      </PagedList>
      <p class="form-text">{t.onAccount}</p>
    </Page>
  );
}

function formatTotals(earnings: readonly Earning[]): string {
  const totals = new Map<string, number>();
  for (const { currency, net } of earnings)
    totals.set(currency, (totals.get(currency) ?? 0) + net);
  return (
    joinWithDots(...[...totals].map(([currency, net]) => formatMoney(net, currency))) ||
    "–"
  );
}

const TotalCard = ({ status }: { status: Earning["status"] }): VNode => (
  <div class="col-6 d-flex">
    <div class="card card-body mb-3">
      <div class="small text-body-secondary">{statuses[status]}</div>
      <WhenLoaded query={useAllPages("/earnings", { query: { status } })}>
        {(items) => <div class="fs-4 fw-semibold">{formatTotals(items)}</div>}
      </WhenLoaded>
    </div>
  </div>
);

const EarningRow = ({ earning }: { earning: Earning }): VNode => (
  <Row
    href={`/app/jobs/${earning.id}`}
    title={earning.title}
    aside={
      <>
        <span class="fw-semibold">{formatMoney(earning.net, earning.currency)}</span>
        <Badge tone={TONES[earning.status]}>{statuses[earning.status]}</Badge>
      </>
    }
  >
    {joinWithDots(
      earning.startsAt ? formatDateTime(earning.startsAt) : formatDay(earning.createdAt),
      earning.commission > 0 &&
        t.less({
          price: formatMoney(earning.amount, earning.currency),
          commission: formatMoney(earning.commission, earning.currency),
        }),
      earning.status === "payable" &&
        earning.dueAt &&
        t.due({ day: formatDay(earning.dueAt) }),
    )}
    {earning.overpaid ? (
      <div class="text-warning-emphasis">
        {t.overpaid({ sum: formatMoney(earning.overpaid, earning.currency) })}
      </div>
    ) : null}
  </Row>
);

function StatementButton(): VNode {
  function save({ text, optional }: FormValues): Promise<void> {
    const toTimestamp = (name: string, time: string) =>
      optional(name) && new Date(`${text(name)}T${time}`).toISOString();
    const period = { from: toTimestamp("from", "00:00"), to: toTimestamp("to", "24:00") };
    return text("format") === "pdf"
      ? download("earnings.pdf", "get", "/earnings.pdf", {
          query: { ...period, language: language() },
        })
      : download("earnings.csv", "get", "/earnings.csv", {
          query: { ...period, acceptLanguage: language() },
        });
  }
  return (
    <DialogButton title={t.statement} submit={t.download} onSubmit={save}>
      <Field name="from" label={terms.from} type="date" optional />
      <Field name="to" label={terms.to} type="date" optional />
      <Select
        name="format"
        label={t.format}
        choices={[
          ["pdf", "PDF"],
          ["csv", t.csv],
        ]}
      />
    </DialogButton>
  );
}
