/** Ends what a deleted login has given access to, and erases the person except for the firm's records. */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { later, MINUTE_MS, newId } from "#backbone/basics";
import { blankAnswersWith } from "#backbone/support";
import { placesOf } from "../buildings/places.ts";
import { publishUnverified } from "../events.ts";
import { ACCOUNT_DELETED, type ResidencyDoc, step } from "../model.ts";
import { contacts, removals, residencies, saveResidency } from "../repository.ts";
import { type Account, findEntry } from "../residencies/occupants.ts";
import { type ContactDoc, idOfKey } from "./contacts.ts";
import { continueResidency, hasContract, keepEntry } from "./records.ts";

type ResidencyTx = Tx<"residency">;

const KIND = "erase-login";
/** Only iam knows the person's name, and sends it within seconds. A node of release 1.1.0 never does. */
const NAME_AWAITED_MS = 10 * MINUTE_MS;

async function saveRecord(tx: ResidencyTx, record: ContactDoc): Promise<void> {
  const { buildingId, unitId, id: contactId = idOfKey(record._id), formerLogin } = record;
  const hasNamesake = await contacts(tx).findOne({ _id: record._id });
  await contacts(tx).insertOne(
    hasNamesake ? { ...record, _id: `${record._id} ${contactId}` } : record,
  );
  const { unitName } = (await placesOf(tx, [record]))(record);
  const residencyId = formerLogin?.residency?.id ?? null;
  tx.publish(
    "contact.login_deleted",
    { contactId, buildingId, unitId, unitName, residencyId },
    { aggregateId: contactId },
  );
}

async function endResidency(tx: ResidencyTx, old: ResidencyDoc): Promise<void> {
  const to = old.status === "pending" ? "rejected" : "ended";
  const next = {
    ...step(old, to, { actorId: old.userId, reason: ACCOUNT_DELETED }, tx.now),
    ...(hasContract(old) && { isContinued: true }),
  };
  await saveResidency(tx, next, old);
  await publishUnverified(tx, next, to);
}

/** It may run again, and in any order with `eraseLoginSoon`. */
export async function eraseLogin(
  tx: ResidencyTx,
  userId: string,
  account?: Account,
): Promise<void> {
  const all = await residencies(tx)
    .find({ userId }, { sort: { _id: -1 } })
    .toArray();
  const erased = await contacts(tx).find({ userId }).toArray();
  for (const residency of all) {
    const listed = await contacts(tx).find({ unitId: residency.unitId }).toArray();
    // Neither a claim nor a record that this function has made is the person's entry.
    const isOwn = residency.method !== null && residency.isContinued === undefined;
    const others = listed.filter(
      ({ formerLogin }) => formerLogin?.residency?.userId !== userId,
    );
    const entry = isOwn ? findEntry(others, residency, account) : undefined;
    if (entry) {
      erased.push(entry);
      await contacts(tx).deleteOne({ _id: entry._id });
    }
    if (hasContract(residency))
      await saveRecord(tx, continueResidency(residency, entry, account, tx.now));
    if (residency.live !== undefined) await endResidency(tx, residency);
  }
  await contacts(tx).deleteMany({ userId });
  await removals(tx).updateMany(
    { "residents.userId": userId },
    { $pull: { residents: { userId }, contacts: { userId } } },
  );
  await blankAnswersWith(tx, userId, [...new Set(erased.flatMap(({ id }) => id ?? []))]);
  await tx.unschedule({ kind: KIND, key: userId });
}

/** Removes the address from the entries that have it. */
export async function eraseAddress(tx: ResidencyTx, email: string): Promise<void> {
  const found = await contacts(tx).find({ email }).toArray();
  await contacts(tx).deleteMany({ email });
  await removals(tx).updateMany(
    { "contacts.email": email },
    { $pull: { contacts: { email } } },
  );
  for (const entry of found) {
    const record = keepEntry(entry, tx.now);
    if (record) await saveRecord(tx, record);
  }
}

/** A manager has deleted the entry. Its days go back to the residency, which has no name, so past fees stay right. */
export async function eraseRecord(
  tx: ResidencyTx,
  { id, userId, formerLogin, from = null, to = null, relation }: ContactDoc,
): Promise<void> {
  const { residency } = formerLogin ?? {};
  await blankAnswersWith(tx, residency?.userId ?? newId(), id ? [id] : []);
  // With a new login, the person has a new residency.
  if (!residency || userId !== null) return;
  await residencies(tx).updateOne(
    { _id: residency.id },
    {
      $set: {
        isContinued: false,
        from,
        to,
        ...(relation && { relation }),
        updatedAt: tx.now,
      },
      $inc: { version: 1 },
    },
  );
}

/** For the event, which has no name. An owner's or tenant's residency waits for it, so that no fee is charged to nobody. */
export async function eraseLoginSoon(tx: ResidencyTx, userId: string): Promise<void> {
  const live = { userId, live: { $exists: true } };
  const found = await residencies(tx).find(live).toArray();
  if (!found.some(hasContract)) return eraseLogin(tx, userId);
  const dueAt = later(tx.now, NAME_AWAITED_MS);
  await tx.schedule({ kind: KIND, key: userId, data: { userId }, dueAt });
}

export const eraseLoginUnnamed: JobKind<"residency", { userId: string }> = {
  kind: KIND,
  run:
    async ({ data: { userId } }) =>
    (tx) =>
      eraseLogin(tx, userId),
  ...untilDone,
};
