/** Finds the people who were added at a resident's request, and have not left. */
import type { Db, Filter } from "mongodb";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { ResidencyDoc } from "../model.ts";
import { contacts } from "../repository.ts";

export const buildFamilyFilter = (unitId: string, now: Date): Filter<ContactDoc> => ({
  unitId,
  relation: "family",
  to: { $not: { $lt: now.toISOString().slice(0, 10) } },
});

export async function listPartners(
  db: Db,
  { unitId, userId, live }: ResidencyDoc,
  now: Date,
): Promise<{ name: string }[]> {
  if (live === undefined) return [];
  const partners = await contacts(db)
    .find({ ...buildFamilyFilter(unitId, now), broughtBy: userId })
    .toArray();
  return partners.flatMap(({ name }) => (name ? { name } : []));
}
