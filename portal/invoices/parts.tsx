/** The components and helpers for invoices that the payers' and the managers' views share. */
import type { VNode } from "preact";
import type { Invoice, PayerAccount } from "../api/api.ts";
import { appendPeriod, formatDay, formatMoney } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { Badge, FactList, Row, Rows, Tabs, type Tone } from "../ui/page.tsx";
import { lineKinds, statuses, t } from "./words.ts";

export const UNPAID_STATUSES: Invoice["status"][] = ["issued", "partly_paid", "overdue"];

export const isOwed = ({ kind, status, rest }: Invoice): boolean =>
  kind === "invoice" && UNPAID_STATUSES.includes(status) && rest > 0;

export const getSignedTotal = ({ kind, total }: Invoice): number =>
  kind === "credit_note" ? -total : total;

export function useZones(): (buildingId: string) => string | undefined {
  const { buildings } = usePerson();
  return (buildingId) => buildings.find(({ id }) => id === buildingId)?.timeZone;
}

/** Inserts a space after every fourth character, as in a printed IBAN or payment reference: "DE89 3704 0044". */
export const groupInFours = (text: string): string =>
  [...text]
    .map((character, index) =>
      index > 0 && index % 4 === 0 ? ` ${character}` : character,
    )
    .join("");

export const InvoiceTabs = (): VNode => (
  <Tabs
    label={t.invoices}
    tabs={[
      ["/app/invoices", t.invoices],
      ["/app/invoices/statement", t.statement],
    ]}
  />
);

const TONES: Partial<Record<Invoice["status"], Tone>> = {
  issued: "warning",
  partly_paid: "warning",
  overdue: "danger",
  paid: "success",
};

export function describeStatus({
  kind,
  status,
  number,
  paid,
  writtenOff,
  rest,
}: Invoice): string {
  if (kind === "credit_note" && status === "issued") return t.creditNote;
  if (status === "void" && number === null) return t.discarded;
  if (writtenOff === 0 || status === "overdue") return statuses[status];
  return rest === 0 && paid === writtenOff ? lineKinds.write_off : t.partlyWrittenOff;
}

export function InvoiceStatus({ invoice }: { invoice: Invoice }): VNode {
  const tone =
    invoice.status === "paid" && invoice.writtenOff > 0
      ? undefined
      : TONES[invoice.status];
  return (
    <Badge tone={invoice.kind === "credit_note" ? "info" : tone}>
      {describeStatus(invoice)}
    </Badge>
  );
}

export function InvoiceRows(props: { invoices: readonly Invoice[] }): VNode {
  const findZone = useZones();
  const describeDate = (invoice: Invoice): string | null =>
    isOwed(invoice) && invoice.dueAt
      ? t.dueOn({ day: formatDay(invoice.dueAt, findZone(invoice.buildingId)) })
      : invoice.issuedAt && formatDay(invoice.issuedAt, findZone(invoice.buildingId));
  return (
    <Rows>
      {props.invoices.map((invoice) => (
        <Row
          key={invoice.id}
          href={`/app/invoices/${invoice.id}`}
          title={appendPeriod(invoice.lines[0]?.text, invoice.period)}
          aside={
            <>
              <InvoiceStatus invoice={invoice} />
              <strong>
                {formatMoney(
                  isOwed(invoice) ? invoice.rest : getSignedTotal(invoice),
                  invoice.currency,
                )}
              </strong>
            </>
          }
        >
          {[
            invoice.number,
            describeDate(invoice),
            isOwed(invoice) &&
              invoice.rest < invoice.total &&
              t.restOf({ sum: formatMoney(invoice.total, invoice.currency) }),
          ]
            .filter(Boolean)
            .join(" · ")}
        </Row>
      ))}
    </Rows>
  );
}

/**
 * Describes a balance as an amount to pay, as credit or as settled, because a plus or minus sign would not tell the
 * reader who owes whom.
 */
export const describeBalance = (balance: number, currency: string): string =>
  balance === 0
    ? t.settled
    : (balance > 0 ? t.toPay : t.inCredit)({
        sum: formatMoney(Math.abs(balance), currency),
      });

export function Balance({ account: { balances } }: { account: PayerAccount }): VNode {
  if (balances.length === 0) return <p class="fs-3 fw-semibold mb-0">{t.settled}</p>;
  return (
    <>
      {balances.map(({ currency, balance, prepaid, overdue }) => (
        <div key={currency}>
          {/* The prepaid amount is added back, because it is reserved for a marketplace job and can't pay other debts. */}
          <p class="fs-3 fw-semibold mb-0">
            {describeBalance(balance + prepaid, currency)}
          </p>
          <FactList
            facts={[
              [t.overdue, overdue > 0 && formatMoney(overdue, currency)],
              [t.prepaid, prepaid > 0 && formatMoney(prepaid, currency)],
            ]}
          />
        </div>
      ))}
    </>
  );
}
