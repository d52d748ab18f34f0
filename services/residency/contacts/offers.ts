/**
 * Tells users that they can join a unit, because their verified e-mail address is on its contact list. The offer is
 * made when the contact is added, or when the user verifies the address.
 */
import { type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { loadPlaceNames } from "../buildings/place-names.ts";
import { buildActiveResidencyKey } from "../model.ts";
import { buildJoinableContactsFilter, contacts, residencies } from "../repository.ts";
import type { ContactDoc } from "./contacts.ts";
import { isUnexpired } from "./invitations.ts";

const JOB_KIND = "offer";
/** The maximum number of e-mail addresses in one call to the iam service. */
const BATCH_SIZE = 500;

interface OfferJobData {
  buildingId: string;
  /** The job considers only the contacts that were added at or after this time. */
  since: Date;
}
interface Offer {
  userId: string;
  contact: ContactDoc;
}

export const buildOfferJob = (buildingId: string, since: Date): NewJob<OfferJobData> => ({
  kind: JOB_KIND,
  key: `${buildingId}/${since.getTime()}`,
  data: { buildingId, since },
});

export const offerUnitsJob: JobKind<"residency", OfferJobData> = {
  kind: JOB_KIND,
  async run({ data: { buildingId, since } }, { store, call }) {
    const newContactsFilter = {
      buildingId,
      createdAt: { $gte: since },
      userId: null,
      email: { $ne: null },
    };
    const contactDocs = await contacts(store.db)
      .find(newContactsFilter)
      .sort({ _id: 1 })
      .batchSize(BATCH_SIZE)
      .toArray();
    const offers: Offer[] = [];
    for (let offset = 0; offset < contactDocs.length; offset += BATCH_SIZE) {
      const batch = contactDocs.slice(offset, offset + BATCH_SIZE);
      const { accounts } = await call("iam.verifiedAccounts", {
        emails: [...new Set(batch.flatMap(toEmailList))],
      });
      const userIdsByEmail = new Map(
        accounts.map(({ email, userId }) => [email, userId]),
      );
      for (const contact of batch) {
        const userId = userIdsByEmail.get(contact.email ?? "");
        if (userId) offers.push({ userId, contact });
      }
    }
    return (tx) => publishOffers(tx, offers);
  },
  ...untilDone,
};

const toEmailList = ({ email }: ContactDoc): string[] => (email === null ? [] : [email]);

/**
 * Offers the user the units that they can join through the contact list, with the e-mail address that they have just
 * verified.
 */
export async function offerUnitsToUser(
  tx: Tx<"residency">,
  userId: string,
  email: string,
): Promise<void> {
  const contactDocs = await contacts(tx)
    .find(buildJoinableContactsFilter(email, tx.now))
    .toArray();
  await publishOffers(
    tx,
    contactDocs.map((contact) => ({ userId, contact })),
  );
}

/**
 * Publishes `residency.offered` for each offer, unless the user already lives in that unit, has asked to join it, or
 * has an invitation, which says the same.
 */
async function publishOffers(
  tx: Tx<"residency">,
  offers: readonly Offer[],
): Promise<void> {
  if (offers.length === 0) return;
  const keys = offers.map(({ userId, contact }) =>
    buildActiveResidencyKey(userId, contact.unitId),
  );
  const liveResidencies = await residencies(tx)
    .find({ live: { $in: keys } }, { projection: { live: 1 } })
    .toArray();
  const liveKeys = new Set(liveResidencies.map(({ live }) => live));
  const getPlaceNames = await loadPlaceNames(
    tx,
    offers.map(({ contact }) => contact),
  );
  for (const { userId, contact } of offers) {
    const { unitId, buildingId } = contact;
    const { unitName } = getPlaceNames(contact);
    const isInvited = contact.invitation && isUnexpired(contact.invitation, tx.now);
    if (!isInvited && !liveKeys.has(buildActiveResidencyKey(userId, unitId)))
      tx.publish(
        "residency.offered",
        { userId, unitId, unitName, buildingId },
        { aggregateId: userId },
      );
  }
}
