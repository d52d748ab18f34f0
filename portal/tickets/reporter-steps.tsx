/** What the reporter can do now: withdraw, accept or reopen, and rate. */
import { Star } from "lucide-preact";
import type { VNode } from "preact";
import { api, type Ticket } from "../api/api.ts";
import { useAction } from "../api/hooks.ts";
import { t as danger } from "../danger/words.ts";
import { ActionButton } from "../ui/button.tsx";
import { Problem } from "../ui/problem.tsx";
import { tell } from "../ui/toast.tsx";
import { startReopening } from "./composer.tsx";
import { StepWithReason, takeStep } from "./step.tsx";
import { explain, t } from "./words.ts";

/** Staff close and reopen tickets with their own buttons. */
export function ReporterSteps({
  ticket,
  isStaff,
}: {
  ticket: Ticket;
  isStaff: boolean;
}): VNode {
  const { status, rating } = ticket;
  return (
    <>
      {status === "open" && !isStaff && (
        <StepWithReason
          ticket={ticket}
          to="cancelled"
          title={t.withdraw}
          class="btn-sm mt-3"
          help={ticket.danger ? danger.staysOpen : undefined}
        />
      )}
      {status === "resolved" && !isStaff && (
        <div class="d-grid d-sm-flex flex-wrap gap-2 mt-3">
          <ActionButton
            kind="primary"
            explain={explain}
            onClick={() => takeStep(ticket, { to: "closed" })}
          >
            {t.accept}
          </ActionButton>
          <button type="button" class="btn btn-secondary" onClick={startReopening}>
            {t.reopen}
          </button>
        </div>
      )}
      {(status === "resolved" || status === "closed") && rating === null && (
        <Rate id={ticket.id} />
      )}
    </>
  );
}

function Rate({ id }: { id: string }): VNode {
  const { run, error } = useAction();
  async function rate(rating: number): Promise<void> {
    await api.post("/tickets/{id}/rating", { path: { id }, body: { rating } });
    tell(t.thanks);
  }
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
      <Problem error={error} />
    </fieldset>
  );
}
