import { implement } from "#shared/domain/implement";
import type { ResidencyStatus } from "../model.ts";
import { contacts, residencies, units } from "../repository.ts";

const OVER: readonly ResidencyStatus[] = ["ended", "revoked"];
const KNOWN: ResidencyStatus[] = ["verified", "upcoming", ...OVER];

/** People with an account by their residencies, others by the contact list. */
export const occupancy = implement(
  "residency.occupancy",
  async ({ params: { buildingId }, store: { db } }) => {
    const [found, residents, listed] = await Promise.all([
      units(db).find({ buildingId, retiredAt: null }).toArray(),
      residencies(db)
        .find({ buildingId, status: { $in: KNOWN } })
        .toArray(),
      contacts(db).find({ buildingId, userId: null }).toArray(),
    ]);
    return {
      units: found.map(({ _id: id, name, share = null }) => ({ id, name, share })),
      people: [
        ...residents.map((one) => ({
          unitId: one.unitId,
          userId: one.userId,
          name: null,
          relation: one.relation,
          from: one.from ?? null,
          to: one.to ?? null,
          since: one.createdAt.toISOString(),
          until: OVER.includes(one.status) ? one.updatedAt.toISOString() : null,
        })),
        ...listed.flatMap(({ unitId, name, relation, from = null, to = null, ...one }) =>
          name && relation
            ? {
                unitId,
                userId: null,
                name,
                relation,
                from,
                to,
                since: one.createdAt.toISOString(),
                until: null,
              }
            : [],
        ),
      ],
    };
  },
);
