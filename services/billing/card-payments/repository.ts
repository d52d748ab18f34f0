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
      // This index guarantees that nobody is charged twice for one subject.
      { key: { holds: 1 }, unique: true, sparse: true },
      { key: { payerId: 1, _id: -1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { status: 1, _id: -1 } },
      // For the reconciliation, which skips the many payments that were never begun.
      {
        key: { status: 1, _id: -1, "provider.ref": 1 },
        partialFilterExpression: { "provider.ref": { $exists: true } },
      },
      // For the check of what successful payments have bought, and for its findings.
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

/** @throws NotFoundError, also if the actor may not see it */
export async function findPayment(db: Db, id: string, actor: Actor): Promise<PaymentDoc> {
  const payment = await payments(db).findOne({ _id: id });
  if (!payment || !canSee(actor, payment)) throw new NotFoundError("The payment");
  return payment;
}

/** The query filter for what the caller may see. @throws NotFoundError if they don't manage the given building */
export function visiblePayments(
  actor: Actor,
  buildingId: string | undefined,
): Filter<PaymentDoc> {
  if (buildingId !== undefined) {
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    return { buildingId };
  }
  if (isAdmin(actor)) return {};
  const own = { payerId: actor.userId };
  const managed = actor.roles.flatMap(({ role, buildingId: id }) =>
    role === "manager" && id ? [id] : [],
  );
  return managed.length === 0 ? own : { $or: [own, { buildingId: { $in: managed } }] };
}
