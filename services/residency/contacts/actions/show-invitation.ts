import { implement } from "#shared/domain/implement";
import { placesOf } from "../../buildings/places.ts";
import { contacts, findBuilding } from "../../repository.ts";
import { isOver } from "../../residencies/stay.ts";
import { stayOf } from "../contacts.ts";
import { isOpen } from "../invitations.ts";

/** Withdrawn, expired and unknown invitations all return null. */
export const showInvitation = implement(
  "residency.showInvitation",
  async ({ params, store, now }) => {
    const contact = await contacts(store.db).findOne({ "invitation.id": params.id });
    if (
      !contact?.invitation ||
      contact.email === null ||
      !isOpen(contact.invitation, now)
    )
      return { invitation: null };
    const { email, name = null, buildingId, unitId, userId, invitation } = contact;
    const place = (await placesOf(store.db, [contact]))(contact);
    const { timeZone } = await findBuilding(store.db, buildingId);
    if (isOver(stayOf(contact), timeZone, now)) return { invitation: null };
    const expiresAt = invitation.expiresAt.toISOString();
    return {
      invitation: {
        email,
        name,
        buildingId,
        unitId,
        ...place,
        timeZone,
        expiresAt,
        acceptedBy: userId,
      },
    };
  },
);
