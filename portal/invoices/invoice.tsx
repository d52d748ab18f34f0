import type { VNode } from "preact";
import { download, type Invoice } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { day, money } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { pathOf } from "../notifications/subjects.ts";
import { CardPayments } from "../payments/refund.tsx";
import { toSubject } from "../payments/words.ts";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page } from "../ui/page.tsx";
import { HowToPay } from "./how-to-pay.tsx";
import { Managing } from "./managing.tsx";
import { isOwed, Status, useZones } from "./parts.tsx";
import { lineKinds, t } from "./words.ts";

/** Quantities are thousandths. */
const ONE = 1_000;

export default function OneInvoice({ id }: { id: string }): VNode {
  const found = useApi("/invoices/{id}", { path: { id } });
  const { me } = usePerson();
  const findZone = useZones();
  const { kind, number, payerId, buildingId, accountId, providerId } = found.data ?? {};
  const isManaged = buildingId !== undefined && manages(me, buildingId);

  function above(): string {
    if (payerId === me.id) return "/app/invoices";
    if (isManaged)
      return accountId ? `/app/money/payers/${accountId}` : "/app/money/invoices";
    return providerId === me.id ? "/app/jobs" : "/app/invoices";
  }

  return (
    <Page
      title={`${kind === "credit_note" ? t.creditNote : t.invoice} ${number ?? ""}`.trim()}
      back={above()}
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
      <Loaded from={found}>
        {(one) => (
          <>
            <Card>
              <Lines of={one} />
              <About of={one} isManaged={isManaged} />
              {isManaged && <Managing of={one} />}
            </Card>
            {isManaged && one.kind === "invoice" && one.number && (
              <CardPayments of={one} zone={findZone(one.buildingId)} />
            )}
            {isOwed(one) && one.payerId === me.id && <HowToPay of={one} />}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function About({ of, isManaged }: { of: Invoice; isManaged: boolean }): VNode {
  const { seller, buyer, issuedAt, dueAt, period, corrects, subject, note } = of;
  const zone = useZones()(of.buildingId);
  return (
    <Facts
      of={[
        [t.status, <Status key="status" of={of} />],
        [t.due, isOwed(of) && dueAt && day(dueAt, zone)],
        [t.date, issuedAt && day(issuedAt, zone)],
        [t.period, period && `${day(period.from)} – ${day(period.to)}`],
        [t.seller, seller.name],
        [
          t.buyer,
          <>
            {isManaged && of.accountId ? (
              <a href={`/app/money/payers/${of.accountId}`}>{buyer.name}</a>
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
            <a href={pathOf(subject) ?? ""}>{toSubject[subject.type]}</a>
          ),
        ],
        [t.note, note && <span class="prose">{note}</span>],
      ]}
    />
  );
}

function Lines({ of }: { of: Invoice }): VNode {
  const line = (text: string, amount: number, look = ""): VNode => (
    <tr class={look}>
      <td>{text}</td>
      <td class="figure-cell">{money(amount, of.currency)}</td>
    </tr>
  );
  const percent = (rate: number): string =>
    (rate / 10_000).toLocaleString(locale(), {
      style: "percent",
      maximumFractionDigits: 2,
    });
  const isBegun = of.kind === "invoice" && of.paid + of.credited > 0;
  return (
    <table class="table figures">
      <thead>
        <tr>
          <th>{t.entry}</th>
          <th class="figure-cell">{t.amount}</th>
        </tr>
      </thead>
      <tbody>
        {of.lines.map(({ text, quantity, gross }) =>
          line(
            quantity === ONE
              ? text
              : `${(quantity / ONE).toLocaleString(locale())} × ${text}`,
            gross,
          ),
        )}
        {line(t.total, of.total, "fw-semibold")}
        {of.taxes.map(
          ({ rate, tax }) =>
            tax > 0 && line(t.tax({ rate: percent(rate) }), tax, "small"),
        )}
        {isBegun && of.paid > of.writtenOff && line(t.paid, of.writtenOff - of.paid)}
        {of.writtenOff > 0 && line(lineKinds.write_off, -of.writtenOff)}
        {isBegun && of.credited > 0 && line(t.credited, -of.credited)}
        {isBegun && isOwed(of) && line(t.rest, of.rest, "fw-semibold")}
      </tbody>
    </table>
  );
}
