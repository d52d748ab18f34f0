/** What has become of a payment. */
import type { VNode } from "preact";
import type { Payment } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { moment, money } from "../language/format.ts";
import { failures, refunds, t } from "./words.ts";

export const isOpen = ({ status }: Payment): boolean =>
  status === "initiated" || status === "requires_action";

export function Outcome({ of, zone }: { of: Payment; zone: string | undefined }): VNode {
  const { id, status, paidAt, failure, returnedAmount, currency } = of;
  const paidBack = useAll(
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
          {t.returned({ sum: money(returnedAmount, currency) })}
        </p>
      ) : (
        <p class="alert alert-success">
          {t.paid({ at: moment(paidAt ?? of.updatedAt, zone) })}
        </p>
      )}
      {paidBack.data?.map((one) => (
        <p
          key={one.id}
          class={`alert alert-${one.status === "failed" ? "warning" : "info"}`}
        >
          {refunds[one.status]({ sum: money(one.amount, currency) })}
        </p>
      ))}
    </>
  );
}
