import type { VNode } from "preact";
import type { Booking } from "../api/api.ts";
import { formatDateTime } from "../language/format.ts";
import { t } from "./words.ts";

/**
 * Lists the cancellation deadlines of a booking that begins at `from`, each with the percentage that is refunded.
 * Deadlines that have passed are left out.
 */
export function RefundTerms(
  props: Pick<Booking, "cancellation" | "from"> & { timeZone: string | undefined },
): VNode {
  const deadlines = props.cancellation
    .map(({ hoursBefore, refundPercent }) => ({
      percent: refundPercent,
      at: Date.parse(props.from) - hoursBefore * 3_600_000,
    }))
    .filter(({ at, percent }) => at > Date.now() && percent > 0)
    .sort((a, b) => a.at - b.at);
  return (
    <div class="small text-body-secondary mt-2">
      {deadlines.map(({ at, percent }) => (
        <div key={at}>
          {t.refundUntil({
            percent: String(percent),
            at: formatDateTime(new Date(at).toISOString(), props.timeZone),
          })}
        </div>
      ))}
      {deadlines.length > 0 ? t.noLaterRefund : t.noRefund}
    </div>
  );
}
