/** The actions of a ticket's reporter: withdrawing the ticket, and rating the work. */
import { Star } from "lucide-preact";
import type { VNode } from "preact";
import { api, type Ticket } from "../api/api.ts";
import { useAction } from "../api/hooks.ts";
import { t as danger } from "../danger/words.ts";
import { ErrorAlert } from "../ui/problem.tsx";
import { useIsRejected } from "../ui/retired.tsx";
import { showToast } from "../ui/toast.tsx";
import { TransitionButton } from "./step.tsx";
import { t } from "./words.ts";

/**
 * Shows the reporter's buttons for the ticket's status. A reporter who is on the staff only gets the rating, because
 * the staff have their own buttons for the other steps.
 */
export function ReporterSteps({
  ticket,
  isStaff,
}: {
  ticket: Ticket;
  isStaff: boolean;
}): VNode {
  const { status } = ticket;
  return (
    <>
      {status === "open" && !isStaff && (
        <TransitionButton
          ticket={ticket}
          to="cancelled"
          title={t.withdraw}
          class="btn-sm mt-3"
          help={ticket.danger ? danger.staysOpen : undefined}
        />
      )}
      {status === "resolved" && <RatingButtons ticket={ticket} />}
    </>
  );
}

export function RatingButtons({ ticket }: { ticket: Ticket }): VNode | null {
  const { id } = ticket;
  const { run, error } = useAction();
  async function rate(rating: number): Promise<void> {
    await api.post("/tickets/{id}/rating", { path: { id }, body: { rating } });
    showToast(t.thanks);
  }
  if (useIsRejected() || ticket.rating !== null) return null;
  return (
    <fieldset class="mt-3 d-print-none">
      <legend class="fs-6">{t.rate}</legend>
      <div class="stars d-inline-flex gap-1">
        {[1, 2, 3, 4, 5].map((stars) => (
          <button
            key={stars}
            type="button"
            class="btn btn-secondary p-2 fs-5"
            aria-label={t.stars({ stars })}
            onClick={() => run(() => rate(stars))}
          >
            <Star aria-hidden="true" />
          </button>
        ))}
      </div>
      <ErrorAlert error={error} />
    </fieldset>
  );
}
