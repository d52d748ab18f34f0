import { implement } from "#shared/domain/implement";
import { figuresOf } from "../ops/figures.ts";

export const marketplaceState = implement(
  "marketplace.marketplaceState",
  ({ store, now }) => figuresOf(store.db, now),
);
