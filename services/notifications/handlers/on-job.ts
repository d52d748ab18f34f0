import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { findBuilding, managersOf } from "../directory/directory.ts";
import { type AddressedNotice, notify } from "../planning/notify.ts";
import { findCustomers } from "../planning/order-recipients.ts";
import type { WorkTime } from "../templates/market/market.ts";
import { rightsEnded } from "../withdrawal/withdraw.ts";

const about = (jobId: string) => ({ type: "job", id: jobId }) as const;

/** In the building's time zone. */
export async function workOf(
  tx: Tx<"notifications">,
  { buildingId, title }: { buildingId: string; title: string },
  startsAt: string,
  endsAt: string,
): Promise<WorkTime> {
  const building = await findBuilding(tx, buildingId);
  return { title, startsAt, endsAt, timeZone: building?.timeZone ?? "UTC" };
}

/**
 * The customer also hears of their own cancellation if money comes back.
 * @param others act for the same building, and have paid nothing
 */
function toBothSides(
  { payload }: IncomingEvent<"job.status_changed">,
  time: WorkTime,
  others: readonly string[],
): AddressedNotice[] {
  const { jobId, customerId, providerUserId, actorId, to: status, reason } = payload;
  const { from, amount, currency, refundAmount, acceptBy, onAccount } = payload;
  const back = status === "cancelled" && !onAccount ? (refundAmount ?? 0) : 0;
  const isInvoiced =
    !onAccount && (status === "completed" || (status === "cancelled" && back < amount));
  const variables = { ...time, status, reason };
  const notice = { template: "job_status_changed", subject: about(jobId) } as const;
  return [
    { ...notice, to: [providerUserId], except: actorId, variables },
    {
      ...notice,
      to: others,
      except: actorId,
      variables: { ...variables, ...(acceptBy !== undefined && { acceptBy }) },
    },
    {
      ...notice,
      to: [customerId === providerUserId ? null : customerId],
      except: back > 0 ? null : actorId,
      // The reason for a decision or a cancellation by others is worth an e-mail of its own.
      coveredBy:
        isInvoiced &&
        from !== "disputed" &&
        (status === "completed" || actorId === customerId) &&
        "invoice_issued",
      variables: {
        ...variables,
        ...(back > 0 && { refund: { amount: back, currency } }),
        ...(acceptBy !== undefined && { acceptBy }),
      },
    },
  ];
}

/** Nobody decides a dispute that they have opened, or about a job that they have ordered or done. */
export const isNeutral =
  ({ customerId, providerUserId, actorId }: PayloadOf<"job.status_changed">) =>
  (userId: string): boolean =>
    ![customerId, providerUserId, actorId].includes(userId);

type Move = IncomingEvent<"job.moved"> | IncomingEvent<"job.move_proposed">;

/** Tells the other side. */
async function tellMove(
  tx: Tx<"notifications">,
  event: Move,
  template: "job_moved" | "job_move_proposed",
): Promise<void> {
  const { jobId, providerUserId, actorId, startsAt, endsAt } = event.payload;
  const variables = await workOf(tx, event.payload, startsAt, endsAt);
  await notify(tx, event, {
    to: [...(await findCustomers(tx, event.payload)), providerUserId],
    except: actorId,
    template,
    variables,
    subject: about(jobId),
  });
}

export const onJob = {
  "job.booked": async (event, tx) => {
    const { jobId, providerUserId, from, to, amount, currency } = event.payload;
    const variables = {
      ...(await workOf(tx, event.payload, from, to)),
      price: { amount, currency },
    };
    await notify(tx, event, {
      to: [...(await findCustomers(tx, event.payload)), providerUserId],
      template: "job_booked",
      variables,
      subject: about(jobId),
    });
  },
  "job.move_proposed": (event, tx) => tellMove(tx, event, "job_move_proposed"),
  "job.moved": (event, tx) => tellMove(tx, event, "job_moved"),
  /** Notifies the side that did not make the change. Bookings and unpaid jobs have other notifications. */
  "job.status_changed": async (event, tx) => {
    const {
      jobId,
      buildingId,
      customerId,
      providerUserId,
      from,
      to: status,
      reason,
    } = event.payload;
    const { onAccount, amount, currency, ticketId } = event.payload;
    if (ticketId && providerUserId && (status === "completed" || status === "cancelled"))
      await rightsEnded(tx, {
        userId: providerUserId,
        subject: { type: "ticket", id: ticketId },
      });
    if (!onAccount && (status === "booked" || from === "payment_pending")) return;
    const time = await workOf(
      tx,
      event.payload,
      event.payload.startsAt,
      event.payload.endsAt,
    );
    const subject = about(jobId);
    if (status === "booked") {
      const variables = { ...time, price: { amount, currency }, onAccount: true };
      const to = [...(await findCustomers(tx, event.payload)), providerUserId];
      await notify(tx, event, { to, template: "job_booked", variables, subject });
      return;
    }
    const managers =
      status === "disputed"
        ? (await managersOf(tx, buildingId)).filter(isNeutral(event.payload))
        : [];
    const others = (await findCustomers(tx, event.payload)).filter(
      (one) => one !== customerId && !managers.includes(one),
    );
    await notify(tx, event, ...toBothSides(event, time, others));
    await notify(tx, event, {
      to: managers,
      template: "job_to_decide",
      variables: { ...time, reason },
      subject,
    });
  },
  "payout.created": async (event, tx) => {
    const { userId, amount, currency, jobs } = event.payload;
    const variables = { paid: { amount, currency }, jobs };
    await notify(tx, event, { to: [userId], template: "payout_created", variables });
  },
  "review.created": async (event, tx) => {
    const { jobId, otherId, title } = event.payload;
    await notify(tx, event, {
      to: [otherId],
      template: "review_waiting",
      variables: { title },
      subject: about(jobId),
    });
  },
} satisfies HandlersOf<"notifications">;
