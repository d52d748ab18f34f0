/** What the views of payers and of managers share. */
import type { VNode } from "preact";
import type { Invoice, PayerAccount } from "../api/api.ts";
import { day, money, withPeriod } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { Badge, Facts, Row, Rows, Tabs, type Tone } from "../ui/page.tsx";
import { lineKinds, statuses, t } from "./words.ts";

export const UNPAID: Invoice["status"][] = ["issued", "partly_paid", "overdue"];

export const isOwed = ({ kind, status, rest }: Invoice): boolean =>
  kind === "invoice" && UNPAID.includes(status) && rest > 0;

export const getSignedTotal = ({ kind, total }: Invoice): number =>
  kind === "credit_note" ? -total : total;

export function useZones(): (buildingId: string) => string | undefined {
  const { buildings } = usePerson();
  return (buildingId) => buildings.find(({ id }) => id === buildingId)?.timeZone;
}

/** In fours, as IBANs and references are printed. */
export const grouped = (text: string): string =>
  [...text].map((sign, at) => (at > 0 && at % 4 === 0 ? ` ${sign}` : sign)).join("");

export const InvoiceTabs = (): VNode => (
  <Tabs
    label={t.invoices}
    of={[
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

export function Status({ of }: { of: Invoice }): VNode {
  const tone = of.status === "paid" && of.writtenOff > 0 ? undefined : TONES[of.status];
  return (
    <Badge tone={of.kind === "credit_note" ? "info" : tone}>{describeStatus(of)}</Badge>
  );
}

export function InvoiceRows(props: { of: readonly Invoice[] }): VNode {
  const zoneOf = useZones();
  const when = (one: Invoice): string | null =>
    isOwed(one) && one.dueAt
      ? t.dueOn({ day: day(one.dueAt, zoneOf(one.buildingId)) })
      : one.issuedAt && day(one.issuedAt, zoneOf(one.buildingId));
  return (
    <Rows>
      {props.of.map((one) => (
        <Row
          key={one.id}
          href={`/app/invoices/${one.id}`}
          title={withPeriod(one.lines[0]?.text, one.period)}
          aside={
            <>
              <Status of={one} />
              <strong>
                {money(isOwed(one) ? one.rest : getSignedTotal(one), one.currency)}
              </strong>
            </>
          }
        >
          {[
            one.number,
            when(one),
            isOwed(one) &&
              one.rest < one.total &&
              t.restOf({ sum: money(one.total, one.currency) }),
          ]
            .filter(Boolean)
            .join(" · ")}
        </Row>
      ))}
    </Rows>
  );
}

/** The balance in words, because a sign doesn't say who owes whom. */
export const standing = (balance: number, currency: string): string =>
  balance === 0
    ? t.settled
    : (balance > 0 ? t.toPay : t.inCredit)({ sum: money(Math.abs(balance), currency) });

export function Balance({ of: { balances } }: { of: PayerAccount }): VNode {
  if (balances.length === 0) return <p class="fs-3 fw-semibold mb-0">{t.settled}</p>;
  return (
    <>
      {balances.map(({ currency, balance, prepaid, overdue }) => (
        <div key={currency}>
          {/* What is prepaid is the price of a job, and can't pay anything else. */}
          <p class="fs-3 fw-semibold mb-0">{standing(balance + prepaid, currency)}</p>
          <Facts
            of={[
              [t.overdue, overdue > 0 && money(overdue, currency)],
              [t.prepaid, prepaid > 0 && money(prepaid, currency)],
            ]}
          />
        </div>
      ))}
    </>
  );
}
