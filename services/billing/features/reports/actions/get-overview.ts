import { implement } from "#shared/domain/implement";
import { countByBuilding } from "#shared/mongo/count-by-building";
import { transfers } from "../../../documents/bank-files/repository.ts";
import type { MoneyOverview } from "../contract.ts";
import { loadOverviews } from "../overview.ts";

export const listOverviews = implement(
  "billing.listOverviews",
  async ({ params: { buildingIds }, store: { db }, now }) => ({
    items: await loadOverviews(db, buildingIds, now),
  }),
);

export const getOverview = implement(
  "billing.getOverview",
  async ({ params: { buildingId }, store: { db }, now }) =>
    (await loadOverviews(db, [buildingId], now))[0] as MoneyOverview,
);

export const countOpenTransfers = implement(
  "billing.countOpenTransfers",
  async ({ params: { buildingIds }, store: { db } }) => ({
    counts: buildingIds.map(
      await countByBuilding(transfers(db), buildingIds, { status: "open" }),
    ),
  }),
);
