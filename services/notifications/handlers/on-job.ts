import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { findBuilding, findManagers } from "../directory/directory.ts";
import { type AddressedNotice, notify } from "../planning/notify.ts";
import { findCustomers } from "../planning/order-recipients.ts";
import { loadNameLookup } from "../repository.ts";
import type { WorkTime } from "../templates/market/market.ts";
import { scheduleAccessChecks } from "../withdrawal/withdraw.ts";

const toSubject = (jobId: string) => ({ type: "job", id: jobId }) as const;

/** Returns a job's title and times for a template, with the building's time zone, in which the times are shown. */
export async function loadWorkTime(
  tx: Tx<"notifications">,
  { buildingId, title }: { buildingId: string; title: string },
  startsAt: string,
  endsAt: string,
): Promise<WorkTime> {
  const building = await findBuilding(tx, buildingId);
  return { title, startsAt, endsAt, timeZone: building?.timeZone ?? "UTC" };
}

/** Returns the start of the work for a template, which tells a provider's jobs with the same title apart. */
const loadStart = async (
  tx: Tx<"notifications">,
  buildingId: string,
  from: string | undefined,
) =>
  from ? { from, timeZone: (await findBuilding(tx, buildingId))?.timeZone ?? "UTC" } : {};

/**
 * Returns the notices about a job's new status for its provider and its customers. Whoever made the change is not
 * notified, except for a customer who cancels and gets a refund.
 * @param otherCustomerIds the other managers, if a building ordered the job. They have paid nothing, so their notice
 * mentions no refund.
 */
function buildStatusNotices(
  { payload }: IncomingEvent<"job.status_changed">,
  time: WorkTime,
  otherCustomerIds: readonly string[],
): AddressedNotice[] {
  const { jobId, customerId, providerUserId, actorId, to: status, reason } = payload;
  const { from, amount, currency, refundAmount, acceptBy, onAccount } = payload;
  const refundedAmount = onAccount ? 0 : (refundAmount ?? 0);
  const isInvoiced =
    !onAccount &&
    (status === "completed" || (status === "cancelled" && refundedAmount < amount));
  const reduction = status === "completed" &&
    refundAmount && { amount: refundAmount, currency };
  const variables = { ...time, status, reason, ...(reduction && { reduction }) };
  const notice = {
    template: "job_status_changed",
    subject: toSubject(jobId),
    reasonBy: actorId,
  } as const;
  return [
    { ...notice, to: [providerUserId], except: actorId, variables },
    {
      ...notice,
      to: otherCustomerIds,
      except: actorId,
      variables: { ...variables, ...(acceptBy !== undefined && { acceptBy }) },
    },
    {
      ...notice,
      to: [customerId === providerUserId ? null : customerId],
      except: refundedAmount > 0 ? null : actorId,
      // `coveredBy` suppresses this e-mail if the customer gets an invoice e-mail for the same change: when the job was
      // completed, or when the customer cancelled it. After a dispute or somebody else's cancellation, this e-mail is
      // still sent, because it gives the reason.
      coveredBy:
        isInvoiced &&
        from !== "disputed" &&
        (status === "completed" || actorId === customerId) &&
        "invoice_issued",
      variables: {
        ...variables,
        ...(refundedAmount > 0 && { refund: { amount: refundedAmount, currency } }),
        ...(acceptBy !== undefined && { acceptBy }),
      },
    },
  ];
}

/**
 * Returns a check whether a user may decide a dispute about the job. The job's customer, its provider and the person
 * who opened the dispute may not.
 */
export const isImpartial =
  ({ customerId, providerUserId, actorId }: PayloadOf<"job.status_changed">) =>
  (userId: string): boolean =>
    ![customerId, providerUserId, actorId].includes(userId);

/** Asks these users to decide a dispute, and names the person who has opened it. */
export async function askForDecision(
  tx: Tx<"notifications">,
  event: IncomingEvent<"job.status_changed">,
  to: string[],
): Promise<void> {
  const { jobId, startsAt, endsAt, reason, actorId } = event.payload;
  const name = (await loadNameLookup(tx, [actorId]))(actorId);
  await notify(tx, event, {
    to,
    template: "job_to_decide",
    variables: {
      ...(await loadWorkTime(tx, event.payload, startsAt, endsAt)),
      reason,
      name,
    },
    reasonBy: actorId,
    ...(name && { namedId: actorId }),
    subject: toSubject(jobId),
  });
}

type MoveEvent = IncomingEvent<"job.moved"> | IncomingEvent<"job.move_proposed">;

/** Notifies the job's customers and provider of a new or proposed time, except for the person who chose that time. */
async function notifyOfMove(
  tx: Tx<"notifications">,
  event: MoveEvent,
  template: "job_moved" | "job_move_proposed",
): Promise<void> {
  const { jobId, providerUserId, actorId, startsAt, endsAt } = event.payload;
  const variables = await loadWorkTime(tx, event.payload, startsAt, endsAt);
  await notify(tx, event, {
    to: [...(await findCustomers(tx, event.payload)), providerUserId],
    except: actorId,
    template,
    variables,
    subject: toSubject(jobId),
  });
}

export const onJob = {
  "job.booked": async (event, tx) => {
    const { jobId, providerUserId, from, to, amount, currency } = event.payload;
    const variables = {
      ...(await loadWorkTime(tx, event.payload, from, to)),
      price: { amount, currency },
    };
    await notify(tx, event, {
      to: [...(await findCustomers(tx, event.payload)), providerUserId],
      template: "job_booked",
      variables,
      subject: toSubject(jobId),
    });
  },
  "job.move_proposed": (event, tx) => notifyOfMove(tx, event, "job_move_proposed"),
  "job.moved": (event, tx) => notifyOfMove(tx, event, "job_moved"),
  /**
   * Notifies the job's customers and provider, except for whoever made the change. For a job that is paid in advance
   * (not `onAccount`), changes to `booked` or from `payment_pending` are skipped, because other events cause those
   * notifications.
   */
  "job.status_changed": async (event, tx) => {
    const {
      jobId,
      buildingId,
      customerId,
      providerUserId,
      from,
      to: status,
    } = event.payload;
    const { onAccount, amount, currency, ticketId } = event.payload;
    if (ticketId && providerUserId && (status === "completed" || status === "cancelled"))
      await scheduleAccessChecks(tx, {
        userId: providerUserId,
        subject: { type: "ticket", id: ticketId },
      });
    if (!onAccount && (status === "booked" || from === "payment_pending")) return;
    const time = await loadWorkTime(
      tx,
      event.payload,
      event.payload.startsAt,
      event.payload.endsAt,
    );
    const subject = toSubject(jobId);
    if (status === "booked") {
      const variables = { ...time, price: { amount, currency }, onAccount: true };
      const to = [...(await findCustomers(tx, event.payload)), providerUserId];
      await notify(tx, event, { to, template: "job_booked", variables, subject });
      return;
    }
    const managers =
      status === "disputed"
        ? (await findManagers(tx, buildingId)).filter(isImpartial(event.payload))
        : [];
    const otherCustomerIds = (await findCustomers(tx, event.payload)).filter(
      (userId) => userId !== customerId && !managers.includes(userId),
    );
    await notify(tx, event, ...buildStatusNotices(event, time, otherCustomerIds));
    if (managers.length > 0) await askForDecision(tx, event, managers);
  },
  "earning.reduced": async (event, tx) => {
    const { jobId, userId, buildingId, title, amount, net, overpaid, currency } =
      event.payload;
    const { startsAt, isDecided } = event.payload;
    const variables = {
      title,
      ...(await loadStart(tx, buildingId, startsAt)),
      ...(!isDecided && { reduction: { amount, currency } }),
      net: { amount: net, currency },
      ...(overpaid && { debt: { amount: overpaid, currency } }),
    };
    await notify(tx, event, {
      to: [userId],
      template: "earning_reduced",
      // The e-mail about the decision has named the reduction, so a second one is sent only to ask for money back.
      coveredBy: isDecided === true && !overpaid && "job_status_changed",
      variables,
      subject: toSubject(jobId),
    });
  },
  "payout.created": async (event, tx) => {
    const { userId, amount, currency, jobs, isByHand = false } = event.payload;
    const variables = { paid: { amount, currency }, jobs, isByHand };
    await notify(tx, event, { to: [userId], template: "payout_created", variables });
  },
  "review.created": async (event, tx) => {
    const { jobId, buildingId, otherId, title, startsAt } = event.payload;
    await notify(tx, event, {
      to: [otherId],
      template: "review_waiting",
      variables: { title, ...(await loadStart(tx, buildingId, startsAt)) },
      subject: toSubject(jobId),
    });
  },
} satisfies HandlersOf<"notifications">;
