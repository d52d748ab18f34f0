/** Loads the contact details that the customer, the provider and the managers see on a booked job. */

import type { Call, Store } from "#backbone";
import { can, RIGHTS } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { providers, quotes } from "../repository.ts";
import { type Contact, ENDED_STATUSES, type JobDoc, listActorParties } from "./model.ts";

interface CallerContext {
  actor: Actor;
  call: Call;
  store: Store<"marketplace">;
}

/**
 * Loads the customer's contact details if the caller is the provider, and otherwise the provider's details. Returns
 * null if the job was never booked, or if the other person has left. The provider also gets null once the job has
 * ended.
 */
export async function loadContact(
  job: JobDoc,
  { actor, call, store }: CallerContext,
): Promise<Contact | null> {
  if (!(await wasBooked(job, store))) return null;
  if (job.providerUserId !== actor.userId) return loadProviderContact(job, call, store);
  const userId = ENDED_STATUSES.includes(job.status)
    ? null
    : await findCustomerContactId(job, actor, call);
  return loadCustomerContact(job, userId, call);
}

/** Loads who is on the customer's side of a job's dispute. Only the managers who may decide it get a result. */
export async function loadComplainant(
  job: JobDoc,
  { actor, call }: CallerContext,
): Promise<Contact | null> {
  const hasDispute = job.status === "disputed" || job.decidedAt !== undefined;
  if (!hasDispute || !listActorParties(job, actor).includes("manager")) return null;
  return loadCustomerContact(job, job.disputedById ?? job.customerId, call);
}

async function loadCustomerContact(
  job: JobDoc,
  userId: string | null,
  call: Call,
): Promise<Contact | null> {
  if (userId === null) return null;
  const { buildingId } = job;
  // Work for the building doesn't take place in the home of the person who ordered it, so that person's unit is not
  // revealed.
  const unitId = job.forBuilding ? null : job.unitId;
  const { contact, unitName } = await call("residency.contactOf", {
    userId,
    buildingId,
    ...(unitId && { unitId }),
  });
  return contact && { ...contact, ...(unitName && { unitName }) };
}

/** A job can be cancelled before or after it was booked, and only its quote records which it was. */
async function wasBooked(
  { _id: jobId, quoteId, status }: JobDoc,
  { db }: Store<"marketplace">,
): Promise<boolean> {
  if (status !== "cancelled") return status !== "payment_pending";
  return (await quotes(db).countDocuments({ _id: quoteId, jobId, booked: true })) > 0;
}

/**
 * Returns the user whom the provider should contact, which is normally the person who ordered the job. If that person
 * ordered for a building and has left its staff, returns the building's `managerId` instead.
 */
async function findCustomerContactId(
  job: JobDoc,
  actor: Actor,
  call: Call,
): Promise<string | null> {
  const { customerId: userId, buildingId, forBuilding } = job;
  if (!forBuilding) return userId;
  if (!can(actor, "visit", buildingId)) return null;
  const roles = [...RIGHTS.desk];
  if (userId && (await call("iam.hasRole", { userId, buildingId, roles })).allowed)
    return userId;
  return (await call("residency.getBuilding", { id: buildingId })).managerId;
}

async function loadProviderContact(
  job: JobDoc,
  call: Call,
  { db }: Store<"marketplace">,
): Promise<Contact | null> {
  const provider = await providers(db).findOne({ _id: job.providerId });
  if (!provider?.userId) return null;
  const { name, email, phone } = provider;
  if (email !== null || phone !== null) return { name, email, phone };
  const account = await call("iam.userExists", { userId: provider.userId });
  return { name, email: account.email, phone: null };
}
