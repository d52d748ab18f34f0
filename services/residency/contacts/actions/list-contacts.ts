import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { nameKey } from "#shared/text/name-key";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { contacts } from "../../repository.ts";
import { withAccountEmails } from "../account-email.ts";
import { CONTACT_KEY_PATTERN, type ContactDoc, viewContact } from "../contacts.ts";

export const listContacts = implement(
  "residency.listContacts",
  async ({ params, actor, store, call }) => {
    const { id: buildingId, q, unitId, claimed, ...paging } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const filter = {
      buildingId,
      ...(q !== undefined && {
        _id: { $in: await findMatchingIds(store.db, call, buildingId, q) },
      }),
      ...(unitId !== undefined && { unitId }),
      ...(claimed !== undefined && { userId: claimed ? { $ne: null } : null }),
    };
    const identity = (contact: ContactDoc) => contact;
    const page = await findPage(contacts(store.db), filter, paging, identity, {
      form: CONTACT_KEY_PATTERN,
    });
    const getPlaceNames = await loadPlaceNames(store.db, page.items);
    return {
      ...page,
      items: (await withAccountEmails(call, page.items)).map((contact) =>
        viewContact(contact, getPlaceNames(contact)),
      ),
    };
  },
);

/**
 * Returns the ids of the contacts whose name or e-mail address contains the query. The filtering happens in memory,
 * because the texts are normalised first, which a MongoDB regular expression can't do.
 */
async function findMatchingIds(
  db: Db,
  call: Call,
  buildingId: string,
  q: string,
): Promise<string[]> {
  const queryKey = nameKey(q);
  const buildingContacts = await contacts(db)
    .find({ buildingId }, { projection: { name: 1, email: 1, userId: 1 } })
    .toArray();
  return (await withAccountEmails(call, buildingContacts))
    .filter((contact) =>
      [contact.name, contact.email].some((text) =>
        nameKey(text ?? "").includes(queryKey),
      ),
    )
    .map(({ _id }) => _id);
}
