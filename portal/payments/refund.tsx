/** Lets a manager refund a card payment, in full or in part. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Input, type Invoice, type Payment } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { AmountField } from "../invoices/fields.tsx";
import { formatDateTime, formatMoney, toMinorUnits } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { usePollingWindow } from "./use-polling-window.ts";

const t = texts("payments/refunding");
const statuses = texts("payments/refunding/statuses");
const reasons = texts("payments/refunding/reasons");
const explain = texts("payments/refunding/explain");

/**
 * Shows the refunds that are already promised or in progress, so that the manager doesn't refund the same money again.
 * The amount may exceed the rest of the payment, because it can count towards a cancellation's pending refund. An amount
 * is proposed only if there is no such refund, because the manager may mean either. It is the rest of the payment, or
 * what is overpaid of its invoice.
 */
function RefundAmount(props: { payment: Payment; rest: number; failed: number }): VNode {
  const { id, currency, buildingId, subject } = props.payment;
  const overpaidInvoices = useApi("/invoices", {
    query: { buildingId, subjectId: subject.id, overpaid: true },
  });
  return (
    <WhenLoaded query={useApi("/payments/{id}/refund-preview", { path: { id } })}>
      {({ promised, underWay, paidOut = 0, overpaid = 0 }) => (
        <>
          {promised > 0 && (
            <p class="alert alert-warning">
              {t.promised({ sum: formatMoney(promised, currency) })}
            </p>
          )}
          {underWay > props.failed && (
            <p class="alert alert-warning">
              {t.underWay({ sum: formatMoney(underWay - props.failed, currency) })}
            </p>
          )}
          {paidOut > 0 && (
            <p class="alert alert-warning">
              {t.paidOut({ sum: formatMoney(paidOut, currency) })}{" "}
              {overpaid > 0 && t.overpaid({ sum: formatMoney(overpaid, currency) })}
            </p>
          )}
          <WhenLoaded query={overpaidInvoices}>
            {({ items: [invoice] }) => (
              <AmountField
                currency={currency}
                initial={
                  promised + underWay > 0
                    ? undefined
                    : invoice
                      ? -invoice.rest
                      : props.rest
                }
                max={props.rest + underWay - props.failed}
              />
            )}
          </WhenLoaded>
        </>
      )}
    </WhenLoaded>
  );
}

export function RefundButton({ payment }: { payment: Payment }): VNode | null {
  const { id, version, currency, refundedAmount } = payment;
  const rest = payment.amount - refundedAmount - (payment.returnedAmount ?? 0);
  const { items = [] } =
    useApi("/payments/{id}/refunds", { path: { id } }, { enabled: refundedAmount > 0 })
      .data ?? {};
  const failedRefunds = items.filter(({ status }) => status === "failed");
  const failed = failedRefunds.reduce((sum, { amount }) => sum + amount, 0);
  // The amount that the invoice would owe again, once the server has asked about it.
  const [owed, setOwed] = useState(0);
  if (payment.status !== "succeeded" || rest + failed <= 0) return null;

  const post = (body: NonNullable<Input<"post", "/payments/{id}/refunds">["body"]>) =>
    api.post("/payments/{id}/refunds", { path: { id }, version, body });

  async function refund({ text, has }: FormValues): Promise<void> {
    try {
      await post({
        amount: toMinorUnits(text("amount"), currency),
        reason: text("reason") as keyof typeof reasons,
        ...(has("isAdditional") && { resend: false }),
        ...(has("reopenInvoice") && { reopenInvoice: true }),
      });
      setOwed(0);
    } catch (error) {
      if (error instanceof ApiError && error.code === "NOT_PAID_TWICE")
        setOwed((error.problem.conflicts as [{ amount: number }])[0].amount);
      throw error;
    }
  }

  const failedSum = { sum: formatMoney(failed, currency) };
  const [firstFailed] = failedRefunds;
  return (
    <>
      {firstFailed && (
        <DialogButton
          title={t.resend}
          openerKind="primary"
          explain={explain}
          onSubmit={() =>
            post({ amount: failed, reason: firstFailed.reason, resend: true })
          }
        >
          <p>{t.failed(failedSum)}</p>
          <p>{t.failsAgain}</p>
        </DialogButton>
      )}{" "}
      {rest > 0 && (
        <DialogButton title={t.refund} kind="danger" explain={explain} onSubmit={refund}>
          <p>{t.help}</p>
          {firstFailed && (
            <div class="alert alert-warning">
              <p>{t.resendInstead(failedSum)}</p>
              <CheckField name="isAdditional" label={t.isAdditional} required />
            </div>
          )}
          <RefundAmount payment={payment} rest={rest} failed={failed} />
          <Select
            name="reason"
            label={t.reason}
            choices={[["", t.choose], ...Object.entries(reasons)]}
            onChange={() => setOwed(0)}
          />
          {owed > 0 && (
            <CheckField
              name="reopenInvoice"
              label={t.reopenInvoice({ sum: formatMoney(owed, currency) })}
            />
          )}
        </DialogButton>
      )}
    </>
  );
}

/**
 * Lists a payment's refunds. For up to 90 seconds, it polls the refunds and the invoice until the money has been sent
 * and the credit note has been issued.
 */
function Refunds({ id, invoiceId }: { id: string; invoiceId: string }): VNode {
  const shouldPoll = usePollingWindow(true);
  const { items = [] } =
    useApi(
      "/payments/{id}/refunds",
      { path: { id } },
      {
        pollWhile: (page) =>
          shouldPoll && page.items.some(({ status }) => status === "pending"),
      },
    ).data ?? {};
  useApi(
    "/invoices/{id}",
    { path: { id: invoiceId } },
    {
      pollWhile: ({ updatedAt }) =>
        shouldPoll && items.some(({ createdAt }) => createdAt > updatedAt),
    },
  );
  return (
    <>
      {items.map((refund) => (
        <div key={refund.id}>
          {statuses[refund.status]({ sum: formatMoney(refund.amount, refund.currency) })}
        </div>
      ))}
    </>
  );
}

export function CardPayments({
  invoice,
  zone,
}: {
  invoice: Invoice;
  zone: string | undefined;
}): VNode {
  return (
    <WhenLoaded
      query={useAllPages("/payments", {
        query: { subjectId: invoice.subject.id, status: "succeeded" },
      })}
    >
      {(items) =>
        items.length > 0 && (
          <>
            <h2 class="h5">{t.payments}</h2>
            <Rows>
              {items.map((payment) => (
                <Row
                  key={payment.id}
                  title={
                    <a href={`/app/payments/${payment.id}`}>
                      {formatMoney(payment.amount, payment.currency)}
                    </a>
                  }
                  aside={<RefundButton payment={payment} />}
                >
                  {formatDateTime(payment.paidAt ?? payment.createdAt, zone)}
                  {payment.refundedAmount > 0 && (
                    <Refunds
                      key={payment.refundedAmount}
                      id={payment.id}
                      invoiceId={invoice.id}
                    />
                  )}
                </Row>
              ))}
            </Rows>
          </>
        )
      }
    </WhenLoaded>
  );
}
