import type { VNode } from "preact";
import type { Input } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { formatMoney } from "../language/format.ts";
import { installed } from "../shell/services.ts";
import { refunds } from "./words.ts";

/** Warns of each failed refund that matches the filter, with a link to its payment. */
export function FailedRefunds(
  query: NonNullable<Input<"get", "/failed-refunds">["query"]>,
): VNode {
  const { data = [] } = useAllPages(
    "/failed-refunds",
    { query },
    { enabled: installed.billing },
  );
  return (
    <>
      {data.map(({ id, paymentId, amount, currency }) => (
        <p key={id} class="alert alert-warning">
          <a class="alert-link" href={`/app/payments/${paymentId}`}>
            {refunds.failed({ sum: formatMoney(amount, currency) })}
          </a>
        </p>
      ))}
    </>
  );
}
