/**
 * An invitation is part of its contact, and is withdrawn with it. Repeating it extends its validity; earlier links
 * remain valid. iam derives the proof in the link, so it is not stored.
 */

import type { Tx } from "#backbone";
import { DAY_MS, later, newId } from "#backbone/basics";
import { ContactClaimedError, InvitationTooSoonError } from "../errors.ts";
import { contacts } from "../repository.ts";
import type { ContactDoc, Invitation } from "./contacts.ts";

const LIFE_MS = 30 * DAY_MS;
/** Minimum interval between e-mails to the same person. */
export const AGAIN_AFTER_MS = DAY_MS;

export interface Invite {
  actorId: string;
  /** Language of the e-mail. null: the manager's. */
  locale: string | null;
}

/** @returns milliseconds until the invitation can be repeated; 0: now */
const pauseLeft = ({ invitation }: Pick<ContactDoc, "invitation">, now: Date): number =>
  invitation
    ? Math.max(0, invitation.sentAt.getTime() + AGAIN_AFTER_MS - now.getTime())
    : 0;

/** A filter for the people on a building's list who have neither joined nor moved out. */
export const awaitedIn = (buildingId: string, today: string) => ({
  buildingId,
  userId: null,
  to: { $not: { $lt: today } },
});

export const isOpen = ({ expiresAt }: Invitation, now: Date): boolean => expiresAt > now;

/** @throws ContactClaimedError, InvitationTooSoonError */
function checkInvitable(contact: ContactDoc, now: Date): void {
  if (contact.userId !== null) throw new ContactClaimedError();
  const left = pauseLeft(contact, now);
  if (left > 0) throw new InvitationTooSoonError(Math.ceil(left / 1000));
}

/** Updates all contacts that have an address and can be invited with one write. @returns their new state */
export async function inviteEach(
  tx: Tx<"residency">,
  some: readonly ContactDoc[],
  how: Invite,
): Promise<ContactDoc[]> {
  const expiresAt = later(tx.now, LIFE_MS);
  const invited = some.map((contact) => {
    const invitation: Invitation = {
      id: contact.invitation?.id ?? newId(),
      sentBy: how.actorId,
      sentAt: tx.now,
      expiresAt,
    };
    const { buildingId, unitId } = contact;
    const payload = { invitationId: invitation.id, buildingId, unitId, ...how };
    tx.publish("invitation.created", payload, { aggregateId: invitation.id });
    return {
      ...contact,
      invitation,
      ...(contact.vouchedBy === null && { vouchedBy: how.actorId }),
    };
  });
  if (invited.length > 0)
    await contacts(tx).bulkWrite(
      invited.map(({ _id, invitation, vouchedBy }) => ({
        updateOne: {
          filter: { _id },
          update: { $set: { invitation, ...(vouchedBy && { vouchedBy }) } },
        },
      })),
    );
  return invited;
}

/** @throws the errors of `checkInvitable` */
export async function invite(
  tx: Tx<"residency">,
  contact: ContactDoc,
  how: Invite,
): Promise<ContactDoc> {
  checkInvitable(contact, tx.now);
  const [invited = contact] = await inviteEach(tx, [contact], how);
  return invited;
}
