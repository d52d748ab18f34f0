/** Contact details for both sides of a booked job. */

import type { Call, Store } from "#backbone";
import { can, RIGHTS } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { providers } from "../repository.ts";
import { type Contact, ENDED, isOn, type JobDoc } from "./model.ts";

interface Asker {
  actor: Actor;
  call: Call;
  store: Store<"marketplace">;
}

/** The other side's details. null: there is no job yet, or they have left. The provider has them until the job ends. */
export async function contactFor(
  job: JobDoc,
  { actor, call, store }: Asker,
): Promise<Contact | null> {
  if (!isOn(job)) return null;
  if (job.providerUserId !== actor.userId) return contactOfProvider(job, call, store);
  const userId = ENDED.includes(job.status)
    ? null
    : await findContactId(job, actor, call);
  if (userId === null) return null;
  const { buildingId } = job;
  // Work for the building is not in the home of whoever has ordered it.
  const unitId = job.forBuilding ? null : job.unitId;
  const { contact, unitName } = await call("residency.contactOf", {
    userId,
    buildingId,
    ...(unitId && { unitId }),
  });
  return contact && { ...contact, ...(unitName && { unitName }) };
}

/** If whoever ordered for a building no longer works there, it is the manager that the building names. */
async function findContactId(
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

async function contactOfProvider(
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
