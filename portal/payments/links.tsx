import type { VNode } from "preact";
import { useAllPages } from "../api/hooks.ts";
import { installed } from "../shell/services.ts";
import { t } from "./words.ts";

/**
 * Links to the successful payments, invoices and credit notes of a booking or job, as far as the user may see them.
 * @param subjectId the id of the booking, or of the job's quote
 */
export function PaymentLinks({ subjectId }: { subjectId: string }): VNode {
  const options = { enabled: installed.billing };
  const payments = useAllPages(
    "/payments",
    { query: { subjectId, status: "succeeded" } },
    options,
  ).data;
  const invoices = useAllPages("/invoices", { query: { subjectId } }, options).data;
  return (
    <>
      {payments?.map(({ id }) => (
        <a key={id} href={`/app/payments/${id}`}>
          {t.payment}
        </a>
      ))}
      {invoices?.map(({ id, kind, number }) => (
        <a key={id} href={`/app/invoices/${id}`}>
          {kind === "invoice" ? t.invoice : t.creditNote} {number}
        </a>
      ))}
    </>
  );
}
