/** Contact details for both sides of a booked job. */

import type { Call, Store } from "#backbone";
import type { Actor } from "#shared/actor";
import type { ProviderDoc } from "../providers/provider.ts";
import { PROVIDERS } from "../repository.ts";
import { type Contact, isOn, type JobDoc } from "./model.ts";

interface Asker {
  actor: Actor;
  call: Call;
  store: Store<"marketplace">;
}

/** The other side's details. null: there is no job yet, or they have left. */
export async function contactFor(
  job: JobDoc,
  { actor, call, store }: Asker,
): Promise<Contact | null> {
  if (!isOn(job)) return null;
  if (job.providerUserId !== actor.userId) return contactOfProvider(job, call, store);
  if (job.customerId === null) return null;
  const { customerId: userId, buildingId } = job;
  // Work for the building is not in the home of whoever has ordered it.
  const unitId = job.ticketId === null && !job.onAccount ? job.unitId : null;
  const { contact, unitName } = await call("residency.contactOf", {
    userId,
    buildingId,
    ...(unitId && { unitId }),
  });
  return contact && { ...contact, ...(unitName && { unitName }) };
}

async function contactOfProvider(
  job: JobDoc,
  call: Call,
  { db }: Store<"marketplace">,
): Promise<Contact | null> {
  const provider = await db
    .collection<ProviderDoc>(PROVIDERS)
    .findOne({ _id: job.providerId });
  if (!provider?.userId) return null;
  const { name, email, phone } = provider;
  if (email !== null || phone !== null) return { name, email, phone };
  const account = await call("iam.userExists", { userId: provider.userId });
  return { name, email: account.email, phone: null };
}
