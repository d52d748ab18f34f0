import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { buildJoinableContactsFilter, contacts } from "../../repository.ts";
import { CONTACT_KEY_PATTERN, type ContactDoc, toStay } from "../contacts.ts";

export const listOffers = implement(
  "residency.listOffers",
  async ({ params, actor, call, store, now }) => {
    const { email } = await call("iam.userExists", { userId: actor.userId });
    if (email === null) return { items: [], nextCursor: null };
    const collection = contacts(store.db);
    const identity = (contact: ContactDoc) => contact;
    const page = await findPage(
      collection,
      buildJoinableContactsFilter(email, now),
      params,
      identity,
      {
        form: CONTACT_KEY_PATTERN,
      },
    );
    const getPlaceNames = await loadPlaceNames(store.db, page.items);
    const items = page.items.map((contact) => ({
      unitId: contact.unitId,
      buildingId: contact.buildingId,
      ...getPlaceNames(contact),
      relation: contact.relation ?? ("tenant" as const),
      ...toStay(contact),
    }));
    return { items, nextCursor: page.nextCursor };
  },
);
