/**
 * Offers a flat to people whose verified address is on a contact list. This happens when the contact is added, or when
 * the address is verified.
 */
import { type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { placesOf } from "../buildings/places.ts";
import { liveKey } from "../model.ts";
import { contacts, openContacts, residencies } from "../repository.ts";
import type { ContactDoc } from "./contacts.ts";

const OFFER = "offer";
/** Maximum number of addresses per request to iam. */
const PORTION = 500;

interface OfferData {
  buildingId: string;
  /** Only contacts added since then. */
  since: Date;
}
interface Offer {
  userId: string;
  contact: ContactDoc;
}

export const offerJob = (buildingId: string, since: Date): NewJob<OfferData> => ({
  kind: OFFER,
  key: `${buildingId}/${since.getTime()}`,
  data: { buildingId, since },
});

export const offer: JobKind<"residency", OfferData> = {
  kind: OFFER,
  async run({ data: { buildingId, since } }, { store, call }) {
    const entries = {
      buildingId,
      createdAt: { $gte: since },
      userId: null,
      email: { $ne: null },
    };
    const found = await contacts(store.db)
      .find(entries)
      .sort({ _id: 1 })
      .batchSize(PORTION)
      .toArray();
    const offers: Offer[] = [];
    for (let at = 0; at < found.length; at += PORTION) {
      const some = found.slice(at, at + PORTION);
      const { accounts } = await call("iam.verifiedAccounts", {
        emails: [...new Set(some.flatMap(emailOf))],
      });
      const owners = new Map(accounts.map(({ email, userId }) => [email, userId]));
      for (const contact of some) {
        const userId = owners.get(contact.email ?? "");
        if (userId) offers.push({ userId, contact });
      }
    }
    return (tx) => publishOffers(tx, offers);
  },
  ...untilDone,
};

const emailOf = ({ email }: ContactDoc): string[] => (email === null ? [] : [email]);

/** Offers everything that matches a newly verified address. */
export async function offerAll(
  tx: Tx<"residency">,
  userId: string,
  email: string,
): Promise<void> {
  const found = await contacts(tx).find(openContacts(email, tx.now)).toArray();
  await publishOffers(
    tx,
    found.map((contact) => ({ userId, contact })),
  );
}

/** Skips units that the person already lives in or has claimed. */
async function publishOffers(
  tx: Tx<"residency">,
  offers: readonly Offer[],
): Promise<void> {
  if (offers.length === 0) return;
  const keys = offers.map(({ userId, contact }) => liveKey(userId, contact.unitId));
  const living = await residencies(tx)
    .find({ live: { $in: keys } }, { projection: { live: 1 } })
    .toArray();
  const taken = new Set(living.map(({ live }) => live));
  const placeOf = await placesOf(
    tx,
    offers.map(({ contact }) => contact),
  );
  for (const { userId, contact } of offers) {
    const { unitId, buildingId } = contact;
    const { unitName } = placeOf(contact);
    if (!taken.has(liveKey(userId, unitId)))
      tx.publish(
        "residency.offered",
        { userId, unitId, unitName, buildingId },
        { aggregateId: userId },
      );
  }
}
