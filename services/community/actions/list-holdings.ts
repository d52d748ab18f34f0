import { createHoldingsLister } from "#shared/access/holdings";
import { implement } from "#shared/domain/implement";
import { holdings } from "../people/holdings.ts";

export const listHoldings = implement(
  "community.listHoldings",
  createHoldingsLister(holdings),
);
