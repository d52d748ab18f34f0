import { implement } from "#shared/domain/implement";
import { nameKey } from "#shared/text/name-key";
import { type ContactDoc, VOUCHED } from "../contacts.ts";
import { contacts } from "../repository.ts";

/** People choose their own names, so a name counts only in their own unit, and never for somebody who has left it. */
export const listedAs = implement(
  "residency.listedAs",
  async ({ params, store: { db }, now }) => {
    const { buildingId, unitId, userId, email, displayName } = params;
    const unclaimed = { userId: null, ...VOUCHED };
    const found = await contacts(db)
      .find({
        buildingId,
        $or: [
          { userId },
          { ...unclaimed, unitId, email: null },
          ...(email === null ? [] : [{ ...unclaimed, email }]),
        ],
      })
      .toArray();
    const isTheirs = ({ name, to, ...entry }: ContactDoc): boolean =>
      entry.userId !== null ||
      entry.email !== null ||
      (nameKey(name ?? "") === nameKey(displayName) && (!to || new Date(to) > now));
    return {
      entries: found
        .filter(isTheirs)
        .flatMap((one) => (one.name ? { unitId: one.unitId, name: one.name } : [])),
    };
  },
);
