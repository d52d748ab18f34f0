/** Lets a manager refund a card payment, in full or in part. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import {
  api,
  type Input,
  type Invoice,
  type Payment,
  type ResponseBody,
} from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { AmountField } from "../invoices/fields.tsx";
import { formatDateTime, formatMoney, toMinorUnits } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { usePollingWindow } from "./use-polling-window.ts";

const t = texts("payments/refunding");
const statuses = texts("payments/refunding/statuses");
const reasons = texts("payments/refunding/reasons");
const explain = texts("payments/refunding/explain");

type Reason = keyof typeof reasons;
type Effect = NonNullable<ResponseBody<"get", "/payments/{id}/refund-preview">["effect"]>;

const toSignature = (effect: Effect | undefined): string =>
  effect?.reopened.map(({ id, rest }) => `${id}:${rest}`).join() ?? "";

/** Asks for the amount and the reason, and shows what the refund would do to the payer's invoices. */
function RefundFields(props: {
  payment: Payment;
  initial: number | undefined;
  max: number;
}): VNode {
  const { id, currency } = props.payment;
  const [amount, setAmount] = useState(props.initial ?? 0);
  const [reason, setReason] = useState<Reason>();
  const isComplete = amount > 0 && amount <= props.max;
  const { effect } =
    useApi(
      "/payments/{id}/refund-preview",
      { path: { id }, query: { amount, reason } },
      { enabled: isComplete },
    ).data ?? {};
  const format = (sum: number) => ({ sum: formatMoney(sum, currency) });
  // The field has its parsed value only after it is rendered again.
  const readAmount = ({ target }: Event) =>
    setTimeout(() =>
      setAmount(toMinorUnits((target as HTMLElement).dataset.number || "0", currency)),
    );
  return (
    <>
      <div onInput={readAmount}>
        <AmountField currency={currency} initial={props.initial} max={props.max} />
      </div>
      <Select
        name="reason"
        label={t.reason}
        choices={[["", t.choose], ...Object.entries(reasons)]}
        onChange={(value) => setReason((value as Reason) || undefined)}
      />
      <div role="status">
        {effect && reason && (
          <p>
            {effect.creditNote > 0
              ? t.creditNote(format(effect.creditNote))
              : t.noCreditNote}
          </p>
        )}
        {effect?.reopened[0] && (
          <div class="alert alert-warning pb-1">
            {effect.reopened.map(({ id, number, rest }) => (
              <p key={id} class="mb-2">
                {number
                  ? t.reopens({ number, ...format(rest) })
                  : t.reopensDebt(format(rest))}
              </p>
            ))}
            <CheckField
              key={toSignature(effect)}
              name="reopenInvoice"
              value={toSignature(effect)}
              label={t.reopenInvoice}
              required
            />
          </div>
        )}
      </div>
    </>
  );
}

/**
 * Shows the refunds that are already promised or in progress, so that the manager doesn't refund the same money again.
 * The amount may exceed the rest of the payment, because it can count towards a cancellation's pending refund. An amount
 * is proposed only if there is no such refund, because the manager may mean either. It is what is overpaid of the
 * invoice, or the payer's credit, or else the rest of the payment.
 */
function RefundAmount(props: { payment: Payment; rest: number; failed: number }): VNode {
  const { id, currency, buildingId, subject } = props.payment;
  const overpaidInvoices = useApi("/invoices", {
    query: { buildingId, subjectId: subject.id, overpaid: true },
  });
  return (
    <WhenLoaded query={useApi("/payments/{id}/refund-preview", { path: { id } })}>
      {({ promised, underWay, paidOut = 0, overpaid = 0, credit }) => (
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
          {credit && <p>{t.credit({ sum: formatMoney(credit, currency) })}</p>}
          {paidOut > 0 && (
            <p class="alert alert-warning">
              {t.paidOut({ sum: formatMoney(paidOut, currency) })}{" "}
              {overpaid > 0 && t.overpaid({ sum: formatMoney(overpaid, currency) })}
            </p>
          )}
          <WhenLoaded query={overpaidInvoices}>
            {({ items: [invoice] }) => (
              <RefundFields
                payment={props.payment}
                initial={
                  promised + underWay > 0
                    ? undefined
                    : Math.min(
                        props.rest,
                        invoice ? -invoice.rest : (credit ?? props.rest),
                      )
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
  if (payment.status !== "succeeded" || rest + failed <= 0) return null;

  const post = (body: NonNullable<Input<"post", "/payments/{id}/refunds">["body"]>) =>
    api.post("/payments/{id}/refunds", { path: { id }, version, body });

  async function refund({ text, has }: FormValues): Promise<void> {
    const query = {
      amount: toMinorUnits(text("amount"), currency),
      reason: text("reason") as Reason,
    };
    // The preview is repeated, because the one in the dialog may be outdated or still loading.
    const { effect } = await api.get("/payments/{id}/refund-preview", {
      path: { id },
      query,
    });
    if (toSignature(effect) !== text("reopenInvoice")) throw new InputError(t.lookFirst);
    await post({
      ...query,
      ...(has("isAdditional") && { resend: false }),
      ...(has("reopenInvoice") && { reopenInvoice: true }),
    });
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
