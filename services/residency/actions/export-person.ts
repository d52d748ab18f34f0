import { implement } from "#shared/domain/implement";
import { loadPlaceNames } from "../buildings/place-names.ts";
import { type ContactDoc, viewContact } from "../contacts/contacts.ts";
import { formerStays } from "../contacts/former-stays.ts";
import { loadFormerContacts } from "../contacts/predecessor-details.ts";
import { viewResidency } from "../model.ts";
import { contacts, residencies, retirementSnapshots } from "../repository.ts";

export const exportPerson = implement(
  "residency.exportPerson",
  async ({ params: { userId }, call, store: { db } }) => {
    const { email } = await call("iam.userExists", { userId });
    // Also matches contacts by the user's e-mail address, to include contacts that are not linked to the account yet.
    const contactFilter = email === null ? { userId } : { $or: [{ userId }, { email }] };
    const [userResidencies, currentContacts, retiredContacts] = await Promise.all([
      residencies(db).find({ userId }).sort({ _id: 1 }).toArray(),
      contacts(db).find(contactFilter).sort({ _id: 1 }).toArray(),
      retirementSnapshots(db)
        .aggregate<ContactDoc>([
          {
            $match: {
              $or: [
                { "contacts.userId": userId },
                ...(email ? [{ "contacts.email": email }] : []),
              ],
            },
          },
          { $unwind: "$contacts" },
          { $replaceWith: "$contacts" },
          { $match: contactFilter },
        ])
        .toArray(),
    ]);
    const soldContacts = email === null ? [] : await loadFormerContacts(db, email);
    const userContacts = [...currentContacts, ...retiredContacts, ...soldContacts];
    const getPlaceNames = await loadPlaceNames(db, [...userResidencies, ...userContacts]);
    return {
      residencies: userResidencies.map((residency) =>
        viewResidency(residency, getPlaceNames(residency)),
      ),
      contacts: userContacts.map((contact) =>
        viewContact(
          { ...contact, email: email ?? contact.email },
          getPlaceNames(contact),
        ),
      ),
      formerContacts: userResidencies.flatMap(({ _id: residencyId, listedAs }) =>
        listedAs ? { residencyId, ...listedAs } : [],
      ),
      formerStays: email === null ? [] : await formerStays(db).find({ email }).toArray(),
    };
  },
);
