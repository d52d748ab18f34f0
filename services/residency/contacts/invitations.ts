/**
 * Invites contacts by e-mail to join their unit. An invitation is stored in its contact, so deleting the contact
 * withdraws it. Sending it again extends its validity, and earlier links keep working. The link's token is not stored,
 * because the iam service derives it from the invitation's id.
 */

import type { Tx } from "#backbone";
import { DAY_MS, later, newId } from "#backbone/basics";
import { ContactClaimedError, InvitationTooSoonError } from "../errors.ts";
import { contacts } from "../repository.ts";
import type { ContactDoc, Invitation } from "./contacts.ts";

const INVITATION_TTL_MS = 30 * DAY_MS;
/** The minimum time between two invitations to the same contact. */
export const MIN_RESEND_INTERVAL_MS = DAY_MS;

export interface InviteOptions {
  actorId: string;
  /** The language of the e-mail, or null to use the manager's language. */
  locale: string | null;
}

/** Returns the milliseconds until the contact can be invited again, or 0 if that is possible now. */
const computeResendWaitMs = (
  { invitation }: Pick<ContactDoc, "invitation">,
  now: Date,
): number =>
  invitation
    ? Math.max(0, invitation.sentAt.getTime() + MIN_RESEND_INTERVAL_MS - now.getTime())
    : 0;

/** Builds a filter for a building's contacts who have not joined with an account, and whose last day has not passed. */
export const buildNotJoinedFilter = (buildingId: string, today: string) => ({
  buildingId,
  userId: null,
  to: { $not: { $lt: today } },
});

/**
 * Matches the contacts whom a manager can invite all at once. A revoked resident's partner needs a decision of their
 * own, which a single invitation makes.
 */
export const BULK_INVITABLE_FILTER = {
  email: { $ne: null },
  $nor: [{ isBringerRevoked: true as const, vouchedBy: null }],
};

export const isUnexpired = ({ expiresAt }: Invitation, now: Date): boolean =>
  expiresAt > now;

/**
 * Checks that the contact has not joined yet, and was not invited too recently.
 * @throws ContactClaimedError, InvitationTooSoonError
 */
function checkInvitable(contact: ContactDoc, now: Date): void {
  if (contact.userId !== null) throw new ContactClaimedError();
  const waitMs = computeResendWaitMs(contact, now);
  if (waitMs > 0) throw new InvitationTooSoonError(Math.ceil(waitMs / 1000));
}

/**
 * Invites the contacts, and saves their invitations with one bulk write. The caller must pass only contacts that have
 * an e-mail address and may be invited.
 * @returns the updated contacts
 */
export async function inviteEach(
  tx: Tx<"residency">,
  recipients: readonly ContactDoc[],
  options: InviteOptions,
): Promise<ContactDoc[]> {
  const expiresAt = later(tx.now, INVITATION_TTL_MS);
  const invitedContacts = recipients.map((contact) => {
    const invitation: Invitation = {
      id: contact.invitation?.id ?? newId(),
      sentBy: options.actorId,
      sentAt: tx.now,
      expiresAt,
    };
    const { buildingId, unitId } = contact;
    const payload = { invitationId: invitation.id, buildingId, unitId, ...options };
    tx.publish("invitation.created", payload, { aggregateId: invitation.id });
    return {
      ...contact,
      invitation,
      ...(contact.vouchedBy === null && { vouchedBy: options.actorId }),
    };
  });
  if (invitedContacts.length > 0)
    await contacts(tx).bulkWrite(
      invitedContacts.map(({ _id, invitation, vouchedBy }) => ({
        updateOne: {
          filter: { _id },
          update: { $set: { invitation, ...(vouchedBy && { vouchedBy }) } },
        },
      })),
    );
  return invitedContacts;
}

/**
 * Invites one contact, and returns the updated contact.
 * @throws ContactClaimedError if the contact has already joined
 * @throws InvitationTooSoonError if the last invitation is less than a day old
 */
export async function invite(
  tx: Tx<"residency">,
  contact: ContactDoc,
  options: InviteOptions,
): Promise<ContactDoc> {
  checkInvitable(contact, tx.now);
  const [invitedContact = contact] = await inviteEach(tx, [contact], options);
  return invitedContact;
}
