import { implement } from "#shared/domain/implement";
import { loadStatistics } from "../ops/statistics.ts";

export const marketplaceState = implement(
  "marketplace.marketplaceState",
  ({ store, now }) => loadStatistics(store.db, now),
);
