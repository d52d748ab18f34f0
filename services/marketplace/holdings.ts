/** What a person holds in the marketplace: their private orders. A building's orders continue without them. */
import type { Filter } from "mongodb";
import type { HeldItem, Holding } from "#shared/access/holdings";
import type { DbOrTx } from "#shared/mongo/collection";
import { REASONS } from "#shared/reasons";
import type { JobDoc } from "./jobs/model.ts";
import {
  cancelOpenOrders,
  NOT_STARTED_JOBS,
  PRIVATE_ORDERS,
  UNDECIDED_QUOTES,
} from "./leaving.ts";
import type { QuoteDoc } from "./quotes/model.ts";
import { jobs, quotes } from "./repository.ts";

type OrderFilter = Filter<QuoteDoc> & Filter<JobDoc>;

const toItem = ({ _id: id, customerId, buildingId }: QuoteDoc | JobDoc): HeldItem => ({
  id,
  userId: customerId ?? "",
  buildingId,
});

async function listOrders(
  source: DbOrTx,
  userIds: string[],
  quoteFilter: object,
  jobFilter: object,
): Promise<HeldItem[]> {
  const own = { customerId: { $in: userIds }, ...PRIVATE_ORDERS };
  return [
    ...(await quotes(source)
      .find({ ...own, ...quoteFilter })
      .toArray()),
    ...(await jobs(source)
      .find({ ...own, ...jobFilter })
      .toArray()),
  ].map(toItem);
}

const openOrders = (
  need: "home" | "community",
  where: OrderFilter,
  reason: string,
): Holding<"marketplace"> => ({
  kind: "order",
  need,
  list: (source, userIds) =>
    listOrders(
      source,
      userIds,
      { ...where, ...UNDECIDED_QUOTES },
      { ...where, ...NOT_STARTED_JOBS },
    ),
  end: (tx, { userId: customerId, buildingId }) =>
    cancelOpenOrders(
      tx,
      "customer",
      { ...where, customerId, buildingId, ...PRIVATE_ORDERS },
      reason,
    ),
});

export const holdings: Holding<"marketplace">[] = [
  openOrders("home", { unitId: { $ne: null } }, REASONS.customerMovedOut),
  // Staff who don't live in the building order without a unit.
  openOrders("community", { unitId: null }, REASONS.roleEnded),
  {
    kind: null,
    need: "home",
    list: (source, userIds) => listOrders(source, userIds, {}, {}),
    /** Moves the orders of a unit that the person has left to the one in which they live now. */
    async keep(tx, { userId: customerId, unitIds, leftUnitId }) {
      if (!leftUnitId || unitIds.includes(leftUnitId)) return;
      const filter = { customerId, unitId: leftUnitId, ...PRIVATE_ORDERS };
      const change = { $set: { unitId: unitIds[0] ?? null } };
      await quotes(tx).updateMany(filter, change);
      await jobs(tx).updateMany(filter, change);
    },
  },
];
