import type { VNode } from "preact";
import { download, type Invoice } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDay, formatMoney } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { getSubjectPath } from "../notifications/subjects.ts";
import { FailedRefunds } from "../payments/failed-refunds.tsx";
import { CardPayments } from "../payments/refund.tsx";
import { useManagedJob } from "../payments/use-managed-job.ts";
import { subjectLinkLabels } from "../payments/words.ts";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { HowToPay } from "./how-to-pay.tsx";
import { ManagerActions } from "./manager-actions.tsx";
import { InvoiceStatus, isOwed, useZones } from "./parts.tsx";
import { lineKinds, t } from "./words.ts";

/** The API gives quantities in thousandths, so 1,000 means a quantity of 1. */
const QUANTITY_SCALE = 1_000;

export default function InvoicePage({ id }: { id: string }): VNode {
  const invoiceQuery = useApi("/invoices/{id}", { path: { id } });
  const { me } = usePerson();
  const findZone = useZones();
  const { kind, number, payerId, buildingId, accountId, providerId } =
    invoiceQuery.data ?? {};
  const isManaged = buildingId !== undefined && manages(me, buildingId);

  function getBackPath(): string {
    if (payerId === me.id) return "/app/invoices";
    if (isManaged)
      return accountId ? `/app/money/payers/${accountId}` : "/app/money/invoices";
    return providerId === me.id ? "/app/jobs" : "/app/invoices";
  }

  return (
    <Page
      title={`${kind === "credit_note" ? t.creditNote : t.invoice} ${number ?? ""}`.trim()}
      back={getBackPath()}
      actions={
        number && (
          <ActionButton
            onClick={() =>
              download(`${number}.pdf`, "get", "/invoices/{id}.pdf", { path: { id } })
            }
          >
            {t.pdf}
          </ActionButton>
        )
      }
    >
      <WhenLoaded query={invoiceQuery}>
        {(invoice) => (
          <>
            {isOwed(invoice) && invoice.payerId === me.id && (
              <HowToPay invoice={invoice} />
            )}
            <FailedRefunds subjectId={invoice.subject.id} />
            <Card>
              <MarkAsRead type="invoice" ids={[id]} />
              <InvoiceLines invoice={invoice} />
              <InvoiceFacts invoice={invoice} isManaged={isManaged} />
              {isManaged && <ManagerActions invoice={invoice} />}
            </Card>
            {isManaged && invoice.kind === "invoice" && invoice.number && (
              <CardPayments invoice={invoice} zone={findZone(invoice.buildingId)} />
            )}
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function InvoiceFacts({
  invoice,
  isManaged,
}: {
  invoice: Invoice;
  isManaged: boolean;
}): VNode {
  const { seller, buyer, issuedAt, dueAt, period, corrects, subject, note } = invoice;
  const zone = useZones()(invoice.buildingId);
  const job = useManagedJob(invoice);
  return (
    <FactList
      facts={[
        [t.status, <InvoiceStatus key="status" invoice={invoice} />],
        [t.due, isOwed(invoice) && dueAt && formatDay(dueAt, zone)],
        [t.date, issuedAt && formatDay(issuedAt, zone)],
        [t.period, period && `${formatDay(period.from)} – ${formatDay(period.to)}`],
        [t.seller, seller.name],
        [
          t.buyer,
          <>
            {isManaged && invoice.accountId ? (
              <a href={`/app/money/payers/${invoice.accountId}`}>{buyer.name}</a>
            ) : (
              buyer.name
            )}
            , {buyer.address}
          </>,
        ],
        [
          t.corrects,
          corrects && <a href={`/app/invoices/${corrects.id}`}>{corrects.number}</a>,
        ],
        [
          t.subject,
          subject.type !== "invoice" && (
            <a href={job ? `/app/jobs/${job.id}` : (getSubjectPath(subject) ?? "")}>
              {subjectLinkLabels[subject.type]}
            </a>
          ),
        ],
        [t.note, note && <span class="prose">{note}</span>],
      ]}
    />
  );
}

function InvoiceLines({ invoice }: { invoice: Invoice }): VNode {
  const renderLine = (text: string, amount: number, className = ""): VNode => (
    <tr class={className}>
      <td>{text}</td>
      <td class="figure-cell">{formatMoney(amount, invoice.currency)}</td>
    </tr>
  );
  const formatPercent = (rate: number): string =>
    (rate / 10_000).toLocaleString(locale(), {
      style: "percent",
      maximumFractionDigits: 2,
    });
  const hasDeductions = invoice.kind === "invoice" && invoice.paid + invoice.credited > 0;
  return (
    <table class="table figures">
      <thead>
        <tr>
          <th>{t.entry}</th>
          <th class="figure-cell">{t.amount}</th>
        </tr>
      </thead>
      <tbody>
        {invoice.lines.map(({ text, quantity, gross }) =>
          renderLine(
            quantity === QUANTITY_SCALE
              ? text
              : `${(quantity / QUANTITY_SCALE).toLocaleString(locale())} × ${text}`,
            gross,
          ),
        )}
        {renderLine(t.total, invoice.total, "fw-semibold")}
        {invoice.taxes.map(
          ({ rate, tax }) =>
            tax > 0 && renderLine(t.tax({ rate: formatPercent(rate) }), tax, "small"),
        )}
        {hasDeductions &&
          invoice.paid > invoice.writtenOff &&
          renderLine(t.paid, invoice.writtenOff - invoice.paid)}
        {invoice.writtenOff > 0 && renderLine(lineKinds.write_off, -invoice.writtenOff)}
        {hasDeductions &&
          invoice.credited > 0 &&
          renderLine(t.credited, -invoice.credited)}
        {invoice.rest < 0 && renderLine(t.overpaid, -invoice.rest, "fw-semibold")}
        {hasDeductions &&
          isOwed(invoice) &&
          renderLine(t.rest, invoice.rest, "fw-semibold")}
      </tbody>
    </table>
  );
}
