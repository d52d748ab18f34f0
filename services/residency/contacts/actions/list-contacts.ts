import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { nameKey } from "#shared/text/name-key";
import { placesOf } from "../../buildings/places.ts";
import { contacts } from "../../repository.ts";
import { CONTACT_KEY, type ContactDoc, viewContact } from "../contacts.ts";

export const listContacts = implement(
  "residency.listContacts",
  async ({ params, actor, store }) => {
    const { id: buildingId, q, unitId, claimed, ...paging } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const filter = {
      buildingId,
      ...(q !== undefined && { _id: { $in: await matching(store.db, buildingId, q) } }),
      ...(unitId !== undefined && { unitId }),
      ...(claimed !== undefined && { userId: claimed ? { $ne: null } : null }),
    };
    const whole = (contact: ContactDoc) => contact;
    const page = await findPage(contacts(store.db), filter, paging, whole, {
      form: CONTACT_KEY,
    });
    const placeOf = await placesOf(store.db, page.items);
    return {
      ...page,
      items: page.items.map((contact) => viewContact(contact, placeOf(contact))),
    };
  },
);

/**
 * Finds contacts by a part of their name or address. Names are compared by key, which a regular expression can't do.
 */
async function matching(db: Db, buildingId: string, q: string): Promise<string[]> {
  const asked = nameKey(q);
  const all = await contacts(db)
    .find({ buildingId }, { projection: { name: 1, email: 1 } })
    .toArray();
  return all
    .filter((contact) =>
      [contact.name, contact.email].some((text) => nameKey(text ?? "").includes(asked)),
    )
    .map(({ _id }) => _id);
}
