/** A manager sends a card payment back, whole or in part. */
import type { VNode } from "preact";
import { api, type Payment } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { AmountField } from "../invoices/fields.tsx";
import { minorUnits, moment, money } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";

const t = texts("payments/refunding");
const reasons = texts("payments/refunding/reasons");
const explain = texts("payments/refunding/explain");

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
      <AmountField currency={currency} initial={rest} most={rest} />
      <Select name="reason" label={t.reason} choices={Object.entries(reasons)} />
    </DialogButton>
  );
}

export function CardPayments({
  subjectId,
  zone,
}: {
  subjectId: string;
  zone: string | undefined;
}): VNode {
  return (
    <Loaded from={useAll("/payments", { query: { subjectId, status: "succeeded" } })}>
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
                  {one.refundedAmount > 0 &&
                    ` · ${t.refunded({ sum: money(one.refundedAmount, one.currency) })}`}
                </Row>
              ))}
            </Rows>
          </>
        )
      }
    </Loaded>
  );
}
