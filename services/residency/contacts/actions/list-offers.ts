import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { placesOf } from "../../buildings/places.ts";
import { contacts, openContacts } from "../../repository.ts";
import { CONTACT_KEY, type ContactDoc, stayOf } from "../contacts.ts";

export const listOffers = implement(
  "residency.listOffers",
  async ({ params, actor, call, store, now }) => {
    const { email } = await call("iam.userExists", { userId: actor.userId });
    if (email === null) return { items: [], nextCursor: null };
    const list = contacts(store.db);
    const whole = (contact: ContactDoc) => contact;
    const page = await findPage(list, openContacts(email, now), params, whole, {
      form: CONTACT_KEY,
    });
    const placeOf = await placesOf(store.db, page.items);
    const items = page.items.map((contact) => ({
      unitId: contact.unitId,
      buildingId: contact.buildingId,
      ...placeOf(contact),
      relation: contact.relation ?? ("tenant" as const),
      ...stayOf(contact),
    }));
    return { items, nextCursor: page.nextCursor };
  },
);
