/** The buttons for what the customer, the provider or a manager can do with a job in its current status. */

import type { ComponentChildren, VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Job } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { formatDateTime, formatMoney, toMinorUnits } from "../../language/format.ts";
import { getCardFormPath } from "../../payments/card-form-path.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { ActionButton, type ButtonKind, Spinner } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { CurrencyField } from "../../ui/number-field.tsx";
import { explain } from "../error-texts.ts";
import { type Party, useBuildingById } from "../hooks.ts";
import { terms } from "../words.ts";
import { MoveJobButton } from "./move.tsx";
import { useIsJobPaid } from "./rows.tsx";
import { hints, t } from "./words.ts";

type Status = Job["status"];

/** How long after its completion a job can be disputed. */
const DISPUTE_WINDOW_MS = 2 * 86_400_000;

const hasStatus = ({ status }: Job, ...statuses: Status[]): boolean =>
  statuses.includes(status);
const hasTimeBegun = (job: Job): boolean =>
  hasStatus(job, "booked") && Date.parse(job.from) <= Date.now();
const changeStatus = (
  { id }: Job,
  to: Status,
  reason?: string,
  refundAmount?: number,
): Promise<Job> =>
  api.post("/jobs/{id}/transitions", {
    path: { id },
    body: { to, reason, refundAmount },
  });

export function JobActions({ job, party }: { job: Job; party: Party }): VNode {
  return (
    <div class="market-steps d-flex flex-wrap gap-2">
      {party === "customer" && <CustomerActions job={job} />}
      {party === "provider" && <ProviderActions job={job} />}
      <ManagerActions job={job} />
    </div>
  );
}

function CustomerActions({ job }: { job: Job }): VNode {
  const { me } = usePerson();
  const isPaid = useIsJobPaid(job);
  const isInDisputeWindow =
    hasStatus(job, "completed") &&
    !job.dispute &&
    Date.parse(job.completedAt ?? "") + DISPUTE_WINDOW_MS > Date.now();
  return (
    <>
      {hasStatus(job, "payment_pending") && !isPaid && job.customerId === me.id && (
        <PayButton paymentId={job.paymentId} />
      )}
      {hasStatus(job, "booked") && <MoveJobButton job={job} />}
      {hasStatus(job, "delivered") && (
        <>
          <ActionButton
            kind="primary"
            explain={explain}
            onClick={() => changeStatus(job, "completed")}
          >
            {t.confirm}
          </ActionButton>
          <TransitionButton
            job={job}
            to="changes_requested"
            title={t.askChanges}
            reasonLabel={t.whatIsMissing}
          />
        </>
      )}
      {(isInDisputeWindow ||
        hasTimeBegun(job) ||
        hasStatus(job, "in_progress", "delivered", "changes_requested")) && (
        <DisputeButton job={job} />
      )}
      {hasStatus(job, "payment_pending", "booked") && (
        <TransitionButton job={job} to="cancelled" title={t.cancel} kind="danger">
          {hasStatus(job, "booked") && <RefundPreview job={job} />}
          <NoShowOffer job={job} />
        </TransitionButton>
      )}
    </>
  );
}

/** Says who decides a dispute, to somebody who can't. A manager can't if she is one of its sides. */
export const WhoDecides = ({ job }: { job: Job }): VNode => (
  <>{manages(usePerson().me, job.buildingId) ? hints.ownDispute : hints.disputed}</>
);

const DisputeButton = ({ job }: { job: Job }): VNode => (
  <TransitionButton
    job={job}
    to="disputed"
    title={t.dispute}
    kind="danger"
    reasonLabel={t.whatIsWrong}
  >
    <p>
      <WhoDecides job={job} />
    </p>
  </TransitionButton>
);

/** It reads the clock when the cancel dialog opens, because the page may have been open since before the job's start. */
const NoShowOffer = ({ job }: { job: Job }): VNode | null =>
  hasTimeBegun(job) ? (
    <div class="alert alert-warning">
      <p>{hints.noShow}</p>
      <DisputeButton job={job} />
    </div>
  ) : null;

const ProviderActions = ({ job }: { job: Job }): VNode => (
  <>
    {hasStatus(job, "booked") && (
      <ActionButton
        kind="primary"
        explain={explain}
        onClick={() => changeStatus(job, "in_progress")}
      >
        {t.begin}
      </ActionButton>
    )}
    {hasStatus(job, "booked", "in_progress", "changes_requested") && (
      <TransitionButton
        job={job}
        to="delivered"
        title={t.deliver}
        openerKind={hasStatus(job, "booked") ? "secondary" : "primary"}
      >
        <p>{hints.deliver}</p>
      </TransitionButton>
    )}
    {hasStatus(job, "booked") && <MoveJobButton job={job} />}
    {hasStatus(job, "disputed") && (
      <DialogButton
        title={t.answer}
        openerKind="primary"
        draft={`job/${job.id}/answer`}
        explain={explain}
        onSubmit={({ text }) =>
          api.post("/jobs/{id}/answer", {
            path: { id: job.id },
            body: { text: text("text") },
          })
        }
      >
        <p>{hints.answer}</p>
        <TextArea
          name="text"
          label={t.providerAnswer}
          initial={job.dispute?.answer ?? ""}
          rows={3}
          maxLength={1_000}
        />
      </DialogButton>
    )}
    {hasStatus(job, "payment_pending", "booked", "in_progress") && (
      <TransitionButton
        job={job}
        to="cancelled"
        title={t.cancel}
        kind="danger"
        reasonLabel={terms.reason}
      >
        <p>{hints.nothingEarned}</p>
      </TransitionButton>
    )}
  </>
);

const ManagerActions = ({ job }: { job: Job }): VNode | null =>
  job.canDecide ? (
    <>
      <TransitionButton
        job={job}
        to="completed"
        title={t.forProvider}
        reasonLabel={terms.reason}
      >
        <p>{hints.forProvider}</p>
      </TransitionButton>
      <DialogButton
        title={t.inPart}
        draft={`job/${job.id}/part`}
        explain={explain}
        onSubmit={({ text }) =>
          changeStatus(
            job,
            "completed",
            text("reason"),
            toMinorUnits(text("refundAmount"), job.currency),
          )
        }
      >
        <p>
          {hints.inPart({
            price: formatMoney(job.amount - job.refundedAmount, job.currency),
          })}
        </p>
        <CurrencyField
          name="refundAmount"
          label={job.onAccount ? t.notOwed : t.refund}
          currency={job.currency}
          max={job.amount - job.refundedAmount - 1}
        />
        <TextArea name="reason" label={terms.reason} rows={3} maxLength={1_000} />
      </DialogButton>
      <TransitionButton
        job={job}
        to="cancelled"
        title={t.forCustomer}
        reasonLabel={terms.reason}
      >
        <p>{hints.nothingEarned}</p>
      </TransitionButton>
    </>
  ) : null;

interface TransitionProps {
  job: Job;
  to: Status;
  title: string;
  kind?: ButtonKind;
  openerKind?: ButtonKind;
  /** The label of the text field for a reason. Without a label, the dialog asks for no reason. */
  reasonLabel?: string;
  children?: ComponentChildren;
}

const TransitionButton = ({
  job,
  to,
  reasonLabel,
  children,
  ...buttonProps
}: TransitionProps): VNode => (
  <DialogButton
    {...buttonProps}
    draft={`job/${job.id}/${to}`}
    explain={explain}
    onSubmit={({ optional }) => changeStatus(job, to, optional("reason"))}
  >
    {children}
    {reasonLabel && (
      <TextArea name="reason" label={reasonLabel} rows={3} maxLength={1_000} />
    )}
  </DialogButton>
);

/** With `?pay` in the address, it goes on to the card form as soon as the job has its payment. */
function PayButton({ paymentId }: Pick<Job, "paymentId">): VNode {
  const { query, path, route } = useLocation();
  useEffect(() => {
    if (!query.pay || !paymentId) return;
    route(path, true);
    route(getCardFormPath(paymentId));
  }, [paymentId]);
  return paymentId ? (
    <a class="btn btn-primary" href={getCardFormPath(paymentId)}>
      {t.pay}
    </a>
  ) : (
    <button type="button" class="btn btn-primary" disabled>
      <Spinner /> {t.pay}
    </button>
  );
}

function RefundPreview({
  job: { id, buildingId, amount, onAccount },
}: {
  job: Job;
}): VNode {
  const timeZone = useBuildingById(buildingId)?.timeZone;
  return (
    <WhenLoaded query={useApi("/jobs/{id}/cancellation-preview", { path: { id } })}>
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
