/** A manager sends a card payment back, whole or in part. */

import type { VNode } from "preact";
import { api, type Invoice, type Payment } from "../api/api.ts";
import { useAll, useApi } from "../api/hooks.ts";
import { AmountField } from "../invoices/fields.tsx";
import { minorUnits, moment, money } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { usePatience } from "./patience.ts";

const t = texts("payments/refunding");
const statuses = texts("payments/refunding/statuses");
const reasons = texts("payments/refunding/reasons");
const explain = texts("payments/refunding/explain");

/** Warns the manager not to pay by hand what the payer gets anyway. */
function RefundsToCome({ of: { id, currency } }: { of: Payment }): VNode {
  return (
    <Loaded from={useApi("/payments/{id}/refund-preview", { path: { id } })}>
      {({ promised, underWay }) => (
        <>
          {promised > 0 && (
            <p class="alert alert-warning">
              {t.promised({ sum: money(promised, currency) })}
            </p>
          )}
          {underWay > 0 && (
            <p class="alert alert-warning">
              {t.underWay({ sum: money(underWay, currency) })}
            </p>
          )}
        </>
      )}
    </Loaded>
  );
}

export function RefundButton({ of }: { of: Payment }): VNode | null {
  const { id, version, currency } = of;
  const rest = of.amount - of.refundedAmount - (of.returnedAmount ?? 0);
  if (of.status !== "succeeded" || rest <= 0) return null;
  return (
    <DialogButton
      title={t.refund}
      kind="danger"
      explain={explain}
      onSubmit={({ text }) =>
        api.post("/payments/{id}/refunds", {
          path: { id },
          version,
          body: {
            amount: minorUnits(text("amount"), currency),
            reason: text("reason") as keyof typeof reasons,
          },
        })
      }
    >
      <p>{t.help}</p>
      <RefundsToCome of={of} />
      <AmountField currency={currency} initial={rest} most={rest} />
      <Select
        name="reason"
        label={t.reason}
        choices={[["", t.choose], ...Object.entries(reasons)]}
      />
    </DialogButton>
  );
}

/** Reads the refunds and the invoice again until the money is sent and the credit note is issued. */
function Refunds({ id, invoiceId }: { id: string; invoiceId: string }): VNode {
  const isPatient = usePatience(true);
  const { items = [] } =
    useApi(
      "/payments/{id}/refunds",
      { path: { id } },
      {
        pollWhile: (page) =>
          isPatient && page.items.some(({ status }) => status === "pending"),
      },
    ).data ?? {};
  useApi(
    "/invoices/{id}",
    { path: { id: invoiceId } },
    {
      pollWhile: ({ updatedAt }) =>
        isPatient && items.some(({ createdAt }) => createdAt > updatedAt),
    },
  );
  return (
    <>
      {items.map((one) => (
        <div key={one.id}>
          {statuses[one.status]({ sum: money(one.amount, one.currency) })}
        </div>
      ))}
    </>
  );
}

export function CardPayments({
  of,
  zone,
}: {
  of: Invoice;
  zone: string | undefined;
}): VNode {
  return (
    <Loaded
      from={useAll("/payments", {
        query: { subjectId: of.subject.id, status: "succeeded" },
      })}
    >
      {(items) =>
        items.length > 0 && (
          <>
            <h2 class="h5">{t.payments}</h2>
            <Rows>
              {items.map((one) => (
                <Row
                  key={one.id}
                  title={
                    <a href={`/app/payments/${one.id}`}>
                      {money(one.amount, one.currency)}
                    </a>
                  }
                  aside={<RefundButton of={one} />}
                >
                  {moment(one.paidAt ?? one.createdAt, zone)}
                  {one.refundedAmount > 0 && (
                    <Refunds key={one.refundedAmount} id={one.id} invoiceId={of.id} />
                  )}
                </Row>
              ))}
            </Rows>
          </>
        )
      }
    </Loaded>
  );
}
