/** Shows the result of a payment: whether it is being processed, has failed or has succeeded, and any refunds. */
import type { VNode } from "preact";
import type { Payment } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { formatDateTime, formatMoney } from "../language/format.ts";
import { failures, refunds, t } from "./words.ts";

export const isOpen = ({ status }: Payment): boolean =>
  status === "initiated" || status === "requires_action";

export function PaymentOutcome({
  payment,
  zone,
}: {
  payment: Payment;
  zone: string | undefined;
}): VNode {
  const { id, status, paidAt, failure, returnedAmount, currency } = payment;
  const refundsQuery = useAllPages(
    "/payments/{id}/refunds",
    { path: { id } },
    { enabled: status === "succeeded" },
  );
  if (status === "processing") return <p class="alert alert-info">{t.processing}</p>;
  if (status !== "succeeded")
    return (
      <p class="alert alert-warning">
        {failures[failure?.code ?? "cancelled"]} {t.notCharged}
      </p>
    );
  return (
    <>
      {returnedAmount ? (
        <p class="alert alert-warning">
          {t.returned({ sum: formatMoney(returnedAmount, currency) })}
        </p>
      ) : (
        <p class="alert alert-success">
          {t.paid({ at: formatDateTime(paidAt ?? payment.updatedAt, zone) })}
        </p>
      )}
      {refundsQuery.data?.map((refund) => (
        <p
          key={refund.id}
          class={`alert alert-${refund.status === "failed" ? "warning" : "info"}`}
        >
          {refunds[refund.status]({ sum: formatMoney(refund.amount, currency) })}
        </p>
      ))}
    </>
  );
}
