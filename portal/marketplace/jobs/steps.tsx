/** What each party can do with a job now. */

import type { ComponentChildren, VNode } from "preact";
import { api, type Job } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { formatDateTime, formatMoney } from "../../language/format.ts";
import { usePerson } from "../../shell/person.ts";
import { ActionButton, type ButtonKind, Spinner } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { type Party, usePlace } from "../hooks.ts";
import { explain } from "../refusals.ts";
import { terms } from "../words.ts";
import { Move } from "./move.tsx";
import { useIsJobPaid } from "./rows.tsx";
import { hints, t } from "./words.ts";

type Status = Job["status"];

/** How long after its completion a job can be disputed. */
const DISPUTE_MS = 2 * 86_400_000;

const isIn = ({ status }: Job, ...statuses: Status[]): boolean =>
  statuses.includes(status);
const become = ({ id }: Job, to: Status, reason?: string): Promise<Job> =>
  api.post("/jobs/{id}/transitions", { path: { id }, body: { to, reason } });

export function Steps({ of, party }: { of: Job; party: Party }): VNode {
  return (
    <div class="market-steps d-flex flex-wrap gap-2">
      {party === "customer" && <Customer of={of} />}
      {party === "provider" && <Provider of={of} />}
      <Manager of={of} />
    </div>
  );
}

function Customer({ of }: { of: Job }): VNode {
  const { me } = usePerson();
  const isPaid = useIsJobPaid(of);
  const isFresh =
    isIn(of, "completed") && Date.parse(of.completedAt ?? "") + DISPUTE_MS > Date.now();
  return (
    <>
      {isIn(of, "payment_pending") && !isPaid && of.customerId === me.id && (
        <Pay paymentId={of.paymentId} />
      )}
      {isIn(of, "booked") && <Move of={of} />}
      {isIn(of, "delivered") && (
        <>
          <ActionButton
            kind="primary"
            explain={explain}
            onClick={() => become(of, "completed")}
          >
            {t.confirm}
          </ActionButton>
          <Step
            of={of}
            to="changes_requested"
            title={t.askChanges}
            reason={t.whatIsMissing}
          />
        </>
      )}
      {(isFresh || isIn(of, "in_progress", "delivered", "changes_requested")) && (
        <Step
          of={of}
          to="disputed"
          title={t.dispute}
          kind="danger"
          reason={t.whatIsWrong}
        >
          <p>{hints.disputed}</p>
        </Step>
      )}
      {isIn(of, "payment_pending", "booked") && (
        <Step of={of} to="cancelled" title={t.cancel} kind="danger">
          {isIn(of, "booked") && <Refund of={of} />}
        </Step>
      )}
    </>
  );
}

const Provider = ({ of }: { of: Job }): VNode => (
  <>
    {isIn(of, "booked") && (
      <ActionButton
        kind="primary"
        explain={explain}
        onClick={() => become(of, "in_progress")}
      >
        {t.begin}
      </ActionButton>
    )}
    {isIn(of, "booked", "in_progress", "changes_requested") && (
      <Step
        of={of}
        to="delivered"
        title={t.deliver}
        opener={isIn(of, "booked") ? "secondary" : "primary"}
      >
        <p>{hints.deliver}</p>
      </Step>
    )}
    {isIn(of, "booked") && <Move of={of} />}
    {isIn(of, "payment_pending", "booked", "in_progress") && (
      <Step of={of} to="cancelled" title={t.cancel} kind="danger" reason={terms.reason}>
        <p>{hints.nothingEarned}</p>
      </Step>
    )}
  </>
);

const Manager = ({ of }: { of: Job }): VNode | null =>
  of.canDecide ? (
    <>
      <Step of={of} to="completed" title={t.forProvider} reason={terms.reason}>
        <p>{hints.forProvider}</p>
      </Step>
      <Step of={of} to="cancelled" title={t.forCustomer} reason={terms.reason}>
        <p>{hints.nothingEarned}</p>
      </Step>
    </>
  ) : null;

interface StepProps {
  of: Job;
  to: Status;
  title: string;
  kind?: ButtonKind;
  opener?: ButtonKind;
  /** The label of the field, if the step needs a reason. */
  reason?: string;
  children?: ComponentChildren;
}

const Step = ({ of, to, reason, children, ...look }: StepProps): VNode => (
  <DialogButton
    {...look}
    draft={`job/${of.id}/${to}`}
    explain={explain}
    onSubmit={({ optional }) => become(of, to, optional("reason"))}
  >
    {children}
    {reason && <TextArea name="reason" label={reason} rows={3} maxLength={1_000} />}
  </DialogButton>
);

const Pay = ({ paymentId }: Pick<Job, "paymentId">): VNode =>
  paymentId ? (
    <a class="btn btn-primary" href={`/app/payments/${paymentId}`}>
      {t.pay}
    </a>
  ) : (
    <button type="button" class="btn btn-primary" disabled>
      <Spinner /> {t.pay}
    </button>
  );

function Refund({ of: { id, buildingId, amount, onAccount } }: { of: Job }): VNode {
  const timeZone = usePlace(buildingId)?.timeZone;
  return (
    <WhenLoaded from={useApi("/jobs/{id}/cancellation-preview", { path: { id } })}>
      {({ refundAmount, currency, until }) => (
        <p>
          {onAccount
            ? hints.owed({ sum: formatMoney(amount - refundAmount, currency) })
            : hints.refunded({
                part: formatMoney(refundAmount, currency),
                whole: formatMoney(amount, currency),
              })}{" "}
          {until && hints.holdsUntil({ time: formatDateTime(until, timeZone) })}
        </p>
      )}
    </WhenLoaded>
  );
}
