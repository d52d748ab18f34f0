import type { Db, Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { canSee, type PaymentDoc, type RefundDoc } from "./model.ts";

export const PAYMENTS = "payments";
export const payments = declareCollection<PaymentDoc>(PAYMENTS);
export const refunds = declareCollection<RefundDoc>("refunds");

export async function ensurePaymentIndexes(db: Db): Promise<void> {
  await Promise.all([
    payments(db).createIndexes([
      // `holds` is the key of the booking, quote or invoice that an active payment is for. The unique index allows only
      // one such payment, so nobody is charged twice.
      { key: { holds: 1 }, unique: true, sparse: true },
      { key: { payerId: 1, _id: -1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { status: 1, _id: -1 } },
      // This index serves the reconciliation, which compares billing's payments with the payment provider's records. It
      // is partial, because many payments are never started at the provider.
      {
        key: { status: 1, _id: -1, "provider.ref": 1 },
        partialFilterExpression: { "provider.ref": { $exists: true } },
      },
      // These two indexes serve the job `check-payments`, which checks successful payments. The next index finds the
      // payments that are marked as possibly stuck (`unhonoured`).
      {
        key: { status: 1, "subject.type": 1, isEarningChecked: 1, _id: -1 },
        partialFilterExpression: { status: "succeeded", "subject.type": "quote" },
      },
      {
        key: { status: 1, "subject.type": 1, isAccountedFor: 1, _id: -1 },
        partialFilterExpression: { status: "succeeded" },
      },
      { key: { "unhonoured.since": 1 }, sparse: true },
      { key: { "subject.id": 1, _id: -1 } },
      { key: { "provider.ref": 1 }, sparse: true },
      { key: { "provider.account": 1, _id: 1 } },
    ]),
    refunds(db).createIndexes([
      { key: { key: 1 }, unique: true },
      { key: { paymentId: 1, _id: -1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { status: 1, _id: -1 } },
    ]),
  ]);
}

/**
 * Loads a payment that the actor may see.
 * @throws NotFoundError if the payment doesn't exist, or the actor may not see it
 */
export async function findPayment(db: Db, id: string, actor: Actor): Promise<PaymentDoc> {
  const payment = await payments(db).findOne({ _id: id });
  if (!payment || !canSee(actor, payment)) throw new NotFoundError("The payment");
  return payment;
}

/**
 * Returns the query filter for the payments that the actor may see.
 * @throws NotFoundError if `buildingId` is given and the actor doesn't manage that building
 */
export function buildVisibilityFilter(
  actor: Actor,
  buildingId: string | undefined,
): Filter<PaymentDoc> {
  if (buildingId !== undefined) {
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    return { buildingId };
  }
  if (isAdmin(actor)) return {};
  const ownFilter = { payerId: actor.userId };
  const managedBuildingIds = actor.roles.flatMap(({ role, buildingId: id }) =>
    role === "manager" && id ? [id] : [],
  );
  return managedBuildingIds.length === 0
    ? ownFilter
    : { $or: [ownFilter, { buildingId: { $in: managedBuildingIds } }] };
}
