import { implement } from "#shared/domain/implement";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { contacts, findBuilding } from "../../repository.ts";
import { hasEnded } from "../../residencies/stay.ts";
import { toStay } from "../contacts.ts";
import { isUnexpired } from "../invitations.ts";

/**
 * Returns an invitation's details, or null if the invitation is unknown, withdrawn or expired, or if the person's last
 * day in the unit has passed.
 */
export const showInvitation = implement(
  "residency.showInvitation",
  async ({ params, store, now }) => {
    const contact = await contacts(store.db).findOne({ "invitation.id": params.id });
    if (
      !contact?.invitation ||
      contact.email === null ||
      !isUnexpired(contact.invitation, now)
    )
      return { invitation: null };
    const { email, name = null, buildingId, unitId, userId, invitation } = contact;
    const placeNames = (await loadPlaceNames(store.db, [contact]))(contact);
    const { timeZone } = await findBuilding(store.db, buildingId);
    if (hasEnded(toStay(contact), timeZone, now)) return { invitation: null };
    const expiresAt = invitation.expiresAt.toISOString();
    return {
      invitation: {
        email,
        name,
        buildingId,
        unitId,
        ...placeNames,
        timeZone,
        expiresAt,
        acceptedBy: userId,
      },
    };
  },
);
