import { implement } from "#shared/domain/implement";
import { placesOf } from "../buildings/places.ts";
import { type ContactDoc, viewContact } from "../contacts/contacts.ts";
import { viewResidency } from "../model.ts";
import { contacts, removals, residencies } from "../repository.ts";

export const exportPerson = implement(
  "residency.exportPerson",
  async ({ params: { userId }, call, store: { db } }) => {
    const { email } = await call("iam.userExists", { userId });
    // Includes list entries with the person's address that were not used for a claim.
    const listed = email === null ? { userId } : { $or: [{ userId }, { email }] };
    const [lived, current, removed] = await Promise.all([
      residencies(db).find({ userId }).sort({ _id: 1 }).toArray(),
      contacts(db).find(listed).sort({ _id: 1 }).toArray(),
      removals(db)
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
          { $match: listed },
        ])
        .toArray(),
    ]);
    const named = [...current, ...removed];
    const placeOf = await placesOf(db, [...lived, ...named]);
    return {
      residencies: lived.map((one) => viewResidency(one, placeOf(one))),
      contacts: named.map((one) => viewContact(one, placeOf(one))),
    };
  },
);
